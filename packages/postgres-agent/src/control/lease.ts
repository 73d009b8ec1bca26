import { randomUUID } from "node:crypto";
import type { WritableUntil } from "../contract.ts";

/** Reason that the agent reports for a primary that it fenced itself. */
export const LEASE_EXPIRED = "the lease expired because the controller didn't renew it";

/** Maximum delay of a Node.js timer. A longer one fires immediately. */
const TIMER_MS_MAX = 2 ** 31 - 1;

/**
 * Expiry of the server's lease, on this process's monotonic clock. The clock continues while the process is frozen.
 *
 * A timer alone isn't safe: after a freeze, requests that arrived in the meantime may be handled before the timer fires. So call `check` before any
 * action or response that depends on the lease. It does the same as the timer.
 */
export class Lease {
  /** ID of this process's clock. Times from an earlier process are invalid. */
  readonly clock = randomUUID();
  readonly #onEnd: () => void;
  #untilMs: number | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(onEnd: () => void) {
    this.#onEnd = onEnd;
  }

  get nowMs(): number {
    return performance.now();
  }

  /** Sets a new expiry. Without one the lease never expires. If the expiry has already passed, the lease ends immediately. */
  set(writable: WritableUntil | undefined): void {
    this.#untilMs = writable?.untilMs;
    this.check();
  }

  /** Ends the lease if it has expired. */
  check(): void {
    clearTimeout(this.#timer);
    if (this.#untilMs === undefined) return;
    const leftMs = this.#untilMs - this.nowMs;
    if (leftMs > 0) {
      // Round up, because a timer that fires too early would only be set again.
      this.#timer = setTimeout(() => this.check(), Math.min(Math.ceil(leftMs), TIMER_MS_MAX));
      return;
    }
    this.#untilMs = undefined;
    this.#onEnd();
  }
}
