import { performance } from "node:perf_hooks";
import type { Connections } from "./connections.ts";
import { CommitInDoubt, explain, type Failure } from "./failures.ts";
import { selectWaitingCommits } from "./queries.ts";

/**
 * Commits that wait for a standby continue after their connection is closed, because the server process doesn't check its socket while it waits.
 * Without a standby, new writes would use up all connections of the server within seconds, which would also block reads. So after an abandoned
 * write, the next ones first check whether it still waits, and are refused while it does.
 */
export class StalledCommits {
  readonly #connections: Connections;
  readonly #waiting = new Set<number>();
  #answer: { readonly at: number; readonly refusal: Promise<Failure | undefined> } | undefined;

  constructor(connections: Connections) {
    this.#connections = connections;
  }

  gaveUp(processId: number): void {
    this.#waiting.add(processId);
    this.#answer = undefined;
  }

  /** Returns a reason to reject a write before sending it, if there is one. Queries the server at most every 50 ms. */
  async refusal(): Promise<Failure | undefined> {
    if (this.#waiting.size === 0) return undefined;
    const now = performance.now();
    if (this.#answer === undefined || now - this.#answer.at > 50) this.#answer = { at: now, refusal: this.#ask() };
    return this.#answer.refusal;
  }

  async #ask(): Promise<Failure | undefined> {
    try {
      const { rows } = await this.#connections.use(250, (client) =>
        client.query<{ pid: number }>({ ...selectWaitingCommits, values: [[...this.#waiting]] }),
      );
      // If the process isn't found, for example on a new primary, no commit is waiting.
      this.#waiting.clear();
      for (const { pid } of rows) this.#waiting.add(pid);
      return rows.length === 0 ? undefined : { ...explain(new CommitInDoubt()), certain: true };
    } catch (error) {
      return { ...explain(error), certain: true };
    }
  }
}
