import { err, ok } from "../base/index.ts";
import type { Result } from "../base/index.ts";
import type { OperatorRequest, PossibleLoss } from "./operator-request.ts";

/**
 * Operators request a change of primary through a ConfigMap in a site's holdfast-system namespace. So Kubernetes RBAC controls access, and no other
 * endpoint is needed. The controller writes its response to the same object.
 */
export type StoreRequest = OperatorRequest;

export interface StoreAnswer {
  /** ID of the request. */
  readonly id: string;
  /** `waiting`: not started. `accepted`: in progress. The other states are final. */
  readonly state: "waiting" | "accepted" | "refused" | "done" | "failed";
  /** The result, or the reason for a failure. */
  readonly message: string;
  /** ISO 8601, on the site's clock. */
  readonly at: string;
  readonly loss?: PossibleLoss;
}

/** Label of a request; its value is the store. */
export const REQUEST_LABEL = "holdfast.dev/request";
export const requestKeys = { request: "request.json", answer: "answer.json" } as const;

export function requestConfigMap(store: string): { readonly namespace: string; readonly name: string } {
  return { namespace: "holdfast-system", name: `holdfast-request-${store}` };
}

/** Parses the ConfigMap's `data`. Ignores a response to an older request. */
export function parseStoreRequest(
  data: Readonly<Record<string, string>> | undefined,
): Result<{ readonly request: StoreRequest; readonly answer?: StoreAnswer }, string> {
  const request = parseObject(data?.[requestKeys.request]) as Partial<StoreRequest> | undefined;
  if (!request) return err(`${requestKeys.request} is not a JSON object`);
  const { id, kind, to, reason, acceptDataLoss, beyondRpo, force, at } = request;
  if (kind !== "switchover" && kind !== "failover") return err("`kind` is neither switchover nor failover");
  if (!isText(id) || !isText(to) || !isText(reason) || !isText(at))
    return err("`id`, `to`, `reason` and `at` must be strings");
  const parsed: StoreRequest = {
    id,
    kind,
    to,
    reason,
    at,
    // Only a literal `true` accepts data loss.
    ...(acceptDataLoss === true && { acceptDataLoss }),
    ...(beyondRpo === true && { beyondRpo }),
    ...(force === true && { force }),
  };
  const answer = parseObject(data?.[requestKeys.answer]) as StoreAnswer | undefined;
  return ok({ request: parsed, ...(answer?.id === id && { answer }) });
}

/** Length limit for user-supplied text, which is stored in the register. */
const LONGEST_TEXT = 1000;

function isText(value: unknown): value is string {
  return typeof value === "string" && value !== "" && value.length <= LONGEST_TEXT;
}

function parseObject(text: string | undefined): object | undefined {
  try {
    const value = JSON.parse(text ?? "") as unknown;
    return typeof value === "object" && value !== null ? value : undefined;
  } catch {
    return undefined;
  }
}
