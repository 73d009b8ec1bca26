import type { Timers } from "../controller.ts";

/** Timers that a test advances. Timers with the same deadline run in creation order. */
export class VirtualTimers implements Timers {
  #now: number;
  #serial = 0;
  readonly #waiting = new Map<number, { readonly at: number; readonly action: () => void }>();

  constructor(now = Date.parse("2026-11-23T00:00:00Z")) {
    this.#now = now;
  }

  now(): number {
    return this.#now;
  }

  after(ms: number, action: () => void): () => void {
    const id = this.#serial++;
    this.#waiting.set(id, { at: this.#now + Math.max(ms, 0), action });
    return () => void this.#waiting.delete(id);
  }

  /** Advances by `ms` and runs all due timers, including those that they create. */
  advance(ms: number): void {
    const end = this.#now + ms;
    for (let steps = 0; ; steps += 1) {
      if (steps > 100_000) throw new Error("timers are firing in an endless loop");
      const due = [...this.#waiting]
        .filter(([, { at }]) => at <= end)
        .sort(([a, left], [b, right]) => left.at - right.at || a - b)[0];
      if (due === undefined) break;
      const [id, { at, action }] = due;
      this.#waiting.delete(id);
      this.#now = Math.max(this.#now, at);
      action();
    }
    this.#now = end;
  }
}
