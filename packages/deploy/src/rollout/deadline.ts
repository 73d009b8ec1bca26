import type { Clock } from "@holdfast/fleet/base";
import { ClusterError } from "@holdfast/kubernetes";

/** Returns a signal that aborts after a timeout. `clear` cancels the timeout. */
export function startDeadline(
  clock: Clock,
  ms: number,
  caller: AbortSignal,
): { readonly signal: AbortSignal; clear(): void } {
  const over = new AbortController();
  const cleared = new AbortController();
  void clock.sleep(ms, AbortSignal.any([caller, cleared.signal])).then(() => {
    if (!cleared.signal.aborted) over.abort(new ClusterError("timeout", `timed out after ${Math.round(ms / 1000)} s`));
  });
  return { signal: over.signal, clear: () => cleared.abort() };
}
