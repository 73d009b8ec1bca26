import { EventHeap } from "./event-heap.ts";
import type { TimedEvent } from "./event-heap.ts";

/** Resolves when all pending promise callbacks have run, for example after one turn of the event loop. */
export type Drain = () => Promise<void>;

/** A scheduled event that can be canceled. */
export interface Scheduled {
  cancel(): void;
}

/**
 * Runs the events of a simulation in order. Most events change only the simulated world and are cheap. After events that affect a program under test, the
 * scheduler waits until all promise callbacks have run (drain), which costs as much as ten events.
 */
export class Scheduler {
  readonly #heap = new EventHeap();
  readonly #drain: Drain;
  #nowMs = 0;
  #order = 0;
  #drainRequested = false;
  #stopped = false;
  /** Number of events, for measurements. */
  events = 0;
  drains = 0;

  constructor(drain: Drain) {
    this.#drain = drain;
  }

  get nowMs(): number {
    return this.#nowMs;
  }

  after(ms: number, callback: () => void): Scheduled {
    const event: TimedEvent = { atMs: this.#nowMs + (ms > 0 ? ms : 0), order: this.#order++, callback };
    this.#heap.push(event);
    return new CancellableEvent(event);
  }

  /** Requests a drain. Call it after resolving a promise that a program waits for, or after calling into a simulated program. */
  requestDrain(): void {
    this.#drainRequested = true;
  }

  /** Ends the run after the current event. */
  stop(): void {
    this.#stopped = true;
  }

  async runUntil(endMs: number): Promise<void> {
    const heap = this.#heap;
    if (this.#drainRequested) await this.#settle();
    while (!this.#stopped) {
      const event = heap.first;
      if (event === undefined || event.atMs > endMs) break;
      heap.pop();
      const { callback } = event;
      if (callback === undefined) continue;
      this.#nowMs = event.atMs;
      this.events += 1;
      callback();
      if (this.#drainRequested) await this.#settle();
    }
    if (!this.#stopped) this.#nowMs = endMs;
  }

  async #settle(): Promise<void> {
    this.#drainRequested = false;
    this.drains += 1;
    await this.#drain();
  }
}

class CancellableEvent implements Scheduled {
  readonly #event: TimedEvent;
  constructor(event: TimedEvent) {
    this.#event = event;
  }
  /** Cancels the event. It stays in the heap without an effect, because removing it would be slower. */
  cancel(): void {
    this.#event.callback = undefined;
  }
}
