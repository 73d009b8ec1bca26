import type { Clock } from "@holdfast/fleet/base";

/** Wakes a waiting loop early. If no loop is waiting, the next wait returns immediately, so that no notification is lost. */
export class Notifier {
  #notified = false;
  #waiting: AbortController | undefined;

  notify(): void {
    this.#notified = true;
    this.#waiting?.abort();
  }

  /** Resolves after `ms`, after a notification, or when the signal aborts. */
  async wait(clock: Clock, ms: number, signal: AbortSignal): Promise<void> {
    if (!this.#notified && !signal.aborted) {
      const waiting = new AbortController();
      const stop = () => waiting.abort();
      this.#waiting = waiting;
      signal.addEventListener("abort", stop, { once: true });
      await clock.sleep(ms, waiting.signal);
      signal.removeEventListener("abort", stop);
      this.#waiting = undefined;
    }
    this.#notified = false;
  }
}
