import type { Brand } from "./brand.ts";

/** Milliseconds on the monotonic clock of one machine. Never compare values of different machines. */
export type Instant = Brand<number, "Instant">;

export function instant(ms: number): Instant {
  return ms as Instant;
}

/** Milliseconds from `from` to `to`. */
export function elapsedMs(from: Instant, to: Instant): number {
  return to - from;
}

/** Port for time, so that the controller runs with a real clock and in the simulator. */
export interface Clock {
  /** Monotonic. */
  now(): Instant;
  /** Calendar time, only for display and logs. Decisions must not depend on it. */
  wallTime(): Date;
  /** Resolves after `ms`, or immediately when the signal aborts. Never rejects. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
}

/** Uniformly distributed in [0, 1). */
export interface Random {
  next(): number;
}
