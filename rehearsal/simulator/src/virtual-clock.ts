import { instant } from "@holdfast/fleet/base";
import type { Clock, Instant } from "@holdfast/fleet/base";

interface Sleeper {
  readonly until: number;
  /** Timers that are due at the same time fire in the order in which they were set. */
  readonly order: number;
  readonly wake: () => void;
}

/** Number of microtask turns after each step, so that all promise callbacks can run. */
const TURNS = 200;

/** A clock that a test advances explicitly. Tests with long waits run in milliseconds and are deterministic. */
export class VirtualClock implements Clock {
  readonly #sleepers = new Set<Sleeper>();
  #nowMs = 0;
  #order = 0;

  now(): Instant {
    return instant(this.#nowMs);
  }

  wallTime(): Date {
    return new Date(Date.UTC(2026, 0, 1) + this.#nowMs);
  }

  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      if (signal?.aborted) {
        resolve();
        return;
      }
      const wake = () => {
        this.#sleepers.delete(sleeper);
        signal?.removeEventListener("abort", wake);
        resolve();
      };
      const sleeper: Sleeper = { until: this.#nowMs + Math.max(0, ms), order: this.#order++, wake };
      this.#sleepers.add(sleeper);
      signal?.addEventListener("abort", wake, { once: true });
    });
  }

  /** Advances the clock by `ms`. Resolves when all due timers have run. */
  async advance(ms: number): Promise<void> {
    const end = this.#nowMs + ms;
    await settle();
    for (;;) {
      const [next] = [...this.#sleepers].sort((a, b) => a.until - b.until || a.order - b.order);
      if (!next || next.until > end) break;
      this.#nowMs = next.until;
      next.wake();
      await settle();
    }
    this.#nowMs = end;
  }
}

async function settle(): Promise<void> {
  for (let turn = 0; turn < TURNS; turn++) await Promise.resolve();
}
