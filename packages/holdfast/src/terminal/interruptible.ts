import { setMaxListeners } from "node:events";
import { RolloutConflict } from "@holdfast/deploy/rollout";
import { HoldfastError } from "@holdfast/fleet/base";

/**
 * Handles Ctrl-C while clusters are changed: releases the locks, so that the same command can continue later. `message` describes what is
 * incomplete.
 */
export async function interruptible<T>(
  message: string,
  act: (signal: AbortSignal) => Promise<T>,
  nextStep = "Run the same command again to finish.",
): Promise<T> {
  const stop = new AbortController();
  // Dozens of requests listen to this signal.
  setMaxListeners(0, stop.signal);
  const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
  const interrupt = (): void => stop.abort();
  for (const signal of signals) process.on(signal, interrupt);
  try {
    return await act(stop.signal);
  } catch (error) {
    if (stop.signal.aborted) throw new HoldfastError([{ code: "interrupted", message, hint: nextStep }]);
    if (!(error instanceof RolloutConflict)) throw error;
    const hint = "Wait until it has finished, then run `holdfast plan` again.";
    throw new HoldfastError([{ code: "rollout-conflict", message: error.message, hint }], { cause: error });
  } finally {
    for (const signal of signals) process.off(signal, interrupt);
  }
}
