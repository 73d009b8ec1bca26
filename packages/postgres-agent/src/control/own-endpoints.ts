import { setTimeout as sleep } from "node:timers/promises";
import { callApiServer } from "./cluster-api.ts";
import type { Log } from "../log.ts";

/**
 * Removes this server from the service that the application writes to. Normally the controller manages the service's EndpointSlice. But the agent detects the
 * expiry of the lease first, and the controller may be down: it can be scaled to 0, and after a power loss it starts later than the server.
 */
export interface OwnEndpoints {
  /** Resolves when the service no longer points to this server, or after one second. In the latter case it keeps retrying in the background. */
  withdraw(): Promise<void>;
  /** Stops removing the endpoints when the server becomes primary again. The controller recreates them. */
  allow(): void;
  /** True if the latest withdrawal was confirmed, until `allow`. Otherwise clients that expect the primary may still reach this server. */
  readonly isWithdrawn: boolean;
}

const WAIT_MS = 1_000;
const RETRY_MS = 500;

interface Slice {
  readonly metadata: { readonly uid: string; readonly resourceVersion: string };
  readonly endpoints?: readonly { readonly addresses: readonly string[] }[] | null;
}

/** `address`: address of this pod. Does nothing if the environment names no EndpointSlice. */
export function ownEndpoints(environment: NodeJS.ProcessEnv, address: string, log: Log): OwnEndpoints {
  const path = environment["ENDPOINT_SLICE"] ?? "";
  if (path === "") return { withdraw: () => Promise.resolve(), allow: () => undefined, isWithdrawn: true };
  let attempt = new AbortController();
  let isWithdrawn = false;

  const withdraw = async (signal: AbortSignal): Promise<void> => {
    while (!signal.aborted) {
      try {
        const slice = await callApiServer<Slice>(environment, "GET", path);
        const isHere = slice?.endpoints?.some(({ addresses }) => addresses.includes(address)) ?? false;
        if (!isHere) {
          if (signal === attempt.signal) isWithdrawn = !attempt.signal.aborted;
          return;
        }
        const { uid, resourceVersion } = slice?.metadata ?? {};
        // Delete only the version that was read, because the controller may have written another site's address since.
        await callApiServer(environment, "DELETE", path, {
          apiVersion: "v1",
          kind: "DeleteOptions",
          preconditions: { uid, resourceVersion },
        });
        log.info({ path }, "removed this server from its service");
      } catch (error) {
        log.warn({ error: String(error) }, "can't remove this server from its service yet");
        await sleep(RETRY_MS, undefined, { signal, ref: false }).catch(() => undefined);
      }
    }
  };
  return {
    withdraw: async () => {
      attempt.abort();
      attempt = new AbortController();
      isWithdrawn = false;
      await Promise.race([withdraw(attempt.signal), sleep(WAIT_MS, undefined, { ref: false })]);
    },
    allow: () => {
      attempt.abort();
      isWithdrawn = false;
    },
    get isWithdrawn() {
      return isWithdrawn;
    },
  };
}
