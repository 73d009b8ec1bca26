import type { Clock } from "@holdfast/fleet/base";
import type { Log } from "../ports/index.ts";
import { Notifier } from "./notifier.ts";
import { ErrorLog } from "./error-log.ts";

export interface Loop {
  /** What the loop does. It prefixes the loop's errors in the log. */
  readonly name: string;
  /** Observes the state, takes the next step and returns how many milliseconds to wait until the next call. */
  readonly reconcile: (signal: AbortSignal) => Promise<number>;
  /** Delay after an error. */
  readonly retryMs: number;
  readonly notifier: Notifier;
}

/** Runs a loop until the signal aborts. Errors are logged and retried, and don't affect other loops. */
export async function repeat(loop: Loop, clock: Clock, log: Log, signal: AbortSignal): Promise<void> {
  const errors = new ErrorLog(loop.name, log);
  while (!signal.aborted) {
    let waitMs = loop.retryMs;
    try {
      waitMs = await loop.reconcile(signal);
      errors.resolve();
    } catch (error) {
      // Errors caused by our own shutdown are not failures.
      if (!isAborted(signal)) errors.report(error);
    }
    await loop.notifier.wait(clock, waitMs, signal);
  }
}

const FOLLOW_AGAIN_MS = 1000;

/** Creates a loop that watches Kubernetes objects. A watch reconnects automatically, so one call usually lasts until the controller stops. */
export function following(
  name: string,
  follow: (signal: AbortSignal, errors: ErrorLog) => Promise<void>,
  log: Log,
): Loop {
  const errors = new ErrorLog(name, log);
  const reconcile = async (signal: AbortSignal) => {
    await follow(signal, errors);
    return FOLLOW_AGAIN_MS;
  };
  return { name, reconcile, retryMs: FOLLOW_AGAIN_MS, notifier: new Notifier() };
}

/** Reads `aborted` through a function. Otherwise TypeScript assumes that it doesn't change between two checks. */
export function isAborted(signal: AbortSignal): boolean {
  return signal.aborted;
}
