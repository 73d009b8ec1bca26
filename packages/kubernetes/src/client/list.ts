import type { KubernetesObject, ListQuery } from "../port/index.ts";
import { ClusterError } from "../port/index.ts";
import type { ApiClient } from "./api-client.ts";

const PAGE_SIZE = 500;
/** Limits restarts after an expired continue token. Tokens last minutes, so repeated expiry indicates another problem. */
const LISTS_MAX = 3;

export interface ObjectList {
  readonly objects: readonly KubernetesObject[];
  /** Resource version to start a watch from. */
  readonly resourceVersion: string;
}

interface Page {
  readonly metadata: { readonly resourceVersion: string; readonly continue?: string };
  readonly items: readonly KubernetesObject[];
}

/** Reads all pages. Restarts if the continue token has expired. */
export async function listAll(
  client: ApiClient,
  path: string,
  query: ListQuery,
  signal: AbortSignal | undefined,
): Promise<ObjectList> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await listOnce(client, path, query, signal);
    } catch (error) {
      const isExpired = error instanceof ClusterError && error.code === "conflict";
      if (!isExpired || attempt === LISTS_MAX) throw error;
    }
  }
}

async function listOnce(
  client: ApiClient,
  path: string,
  query: ListQuery,
  signal: AbortSignal | undefined,
): Promise<ObjectList> {
  const { apiVersion, kind } = query;
  const objects: KubernetesObject[] = [];
  let next: string | undefined;
  for (;;) {
    const parameters = new URLSearchParams({ limit: String(PAGE_SIZE), ...selectors(query) });
    if (next !== undefined) parameters.set("continue", next);
    const request = {
      method: "GET",
      path: `${path}?${parameters.toString()}`,
      operation: `list ${kind}s`,
      signal,
    } as const;
    const page = (await client.send(request)) as Page;
    // Items of a typed list have no apiVersion or kind.
    for (const item of page.items) objects.push({ ...item, apiVersion, kind });
    next = page.metadata.continue;
    if (next === undefined || next === "") return { objects, resourceVersion: page.metadata.resourceVersion };
  }
}

export function selectors({ labelSelector, fieldSelector }: ListQuery): Record<string, string> {
  return {
    ...(labelSelector === undefined ? {} : { labelSelector }),
    ...(fieldSelector === undefined ? {} : { fieldSelector }),
  };
}
