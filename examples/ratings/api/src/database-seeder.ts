import { setTimeout } from "node:timers/promises";
import type { Logger } from "pino";
import { DatabaseUnavailable, type RatingsRepository } from "./repository/contract.ts";

/**
 * Sets up the database in the background, so that an instance can serve reads while there is no primary. Retries until it succeeds, at least
 * `pauseMs` apart. Can be started again if the tables are missing later.
 */
export class DatabaseSeeder {
  readonly #repository: RatingsRepository;
  readonly #log: Logger;
  readonly #pauseMs: number;
  readonly #stop = new AbortController();
  #running: Promise<void> | undefined;

  constructor(repository: RatingsRepository, log: Logger, pauseMs = 250) {
    this.#repository = repository;
    this.#log = log;
    this.#pauseMs = pauseMs;
  }

  /** Starts the work unless it is already running. The promise resolves when the database is set up or `stop` was called. */
  start(): Promise<void> {
    this.#running ??= this.#run().finally(() => (this.#running = undefined));
    return this.#running;
  }

  stop(): void {
    this.#stop.abort();
  }

  async #run(): Promise<void> {
    let lastCode: string | undefined;
    while (!this.#stop.signal.aborted) {
      try {
        await this.#repository.prepare();
        return;
      } catch (error) {
        const code = error instanceof DatabaseUnavailable ? error.code : "fault";
        // Logs each kind of error once instead of every attempt, so that a long outage doesn't fill the disk.
        if (code !== lastCode)
          this.#log.warn({ code, reason: reasonOf(error) }, "the database is not set up yet; retrying");
        lastCode = code;
      }
      await pause(this.#pauseMs, this.#stop.signal);
    }
  }
}

function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : "unknown";
}

/** Resolves early, without an error, if the signal aborts. */
async function pause(ms: number, signal: AbortSignal): Promise<void> {
  await setTimeout(ms, undefined, { signal }).catch(() => undefined);
}
