import { Gate } from "../time/gate.ts";
import type { Scheduler } from "../time/scheduler.ts";

/** Callbacks for the result of a request. Only the first call has an effect. */
export interface Answer<T> {
  give(value: T): void;
  fail(error: Error): void;
  /** No response will arrive, so the request ends with a timeout. */
  silence(): void;
}

/** A process of a program. It receives responses only while it runs and isn't paused. */
export class Process {
  readonly gate = new Gate();
  readonly #scheduler: Scheduler;

  constructor(scheduler: Scheduler) {
    this.#scheduler = scheduler;
  }

  /** Makes a request to another process. `begin` sends it. If this process is killed, the promise never settles. */
  ask<T>(
    signal: AbortSignal | undefined,
    timeout: { readonly ms: number; readonly error: () => Error },
    begin: (answer: Answer<T>) => void,
  ): Promise<T> {
    if (signal?.aborted) return Promise.reject(signal.reason as Error);
    if (this.gate.isDead) return new Promise(() => undefined);
    return new Promise((resolve, reject) => {
      let over = false;
      const startMs = this.#scheduler.nowMs;
      const end = (act: () => void): void => {
        this.gate.pass(() => {
          if (over) return;
          over = true;
          signal?.removeEventListener("abort", onAbort);
          this.#scheduler.requestDrain();
          act();
        });
      };
      const onAbort = (): void => {
        over = true;
        reject(signal?.reason as Error);
      };
      signal?.addEventListener("abort", onAbort, { once: true });
      const fail = (error: Error): void => end(() => reject(error));
      begin({
        give: (value) => end(() => resolve(value)),
        fail,
        silence: () => {
          const leftMs = startMs + timeout.ms - this.#scheduler.nowMs;
          this.#scheduler.after(leftMs, () => over || fail(timeout.error()));
        },
      });
    });
  }
}
