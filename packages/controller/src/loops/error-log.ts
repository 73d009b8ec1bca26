import type { Log } from "../ports/index.ts";

/**
 * Logs the errors of one loop. A repeated error is logged only once until it changes or is resolved, so that an unreachable site doesn't fill the log.
 */
export class ErrorLog {
  readonly #name: string;
  readonly #log: Log;
  #lastLogged = "";

  constructor(name: string, log: Log) {
    this.#name = name;
    this.#log = log;
  }

  report(error: unknown): void {
    const reason = error instanceof Error ? error.message : String(error);
    if (reason !== this.#lastLogged) this.#log.warn(`${this.#name}: ${reason}`);
    this.#lastLogged = reason;
  }

  resolve(): void {
    if (this.#lastLogged !== "") this.#log.info(`${this.#name}: recovered`);
    this.#lastLogged = "";
  }
}
