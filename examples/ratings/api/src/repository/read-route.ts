/**
 * Selects which of two databases a read uses first: normally the local replica. After a failure, it uses the other one, and tries the replica again
 * with one read per `holdMs`. So an unreachable replica delays only a single read by a quarter of a second.
 */
export class ReadRoute {
  readonly #holdMs: number;
  #retryAt: number | undefined;

  constructor(holdMs = 250) {
    this.#holdMs = holdMs;
  }

  /** `now`: milliseconds on a monotonic clock. */
  replicaFirst(now: number): boolean {
    if (this.#retryAt === undefined) return true;
    if (now < this.#retryAt) return false;
    // This read probes the replica. Other reads don't wait for it.
    this.#retryAt = now + this.#holdMs;
    return true;
  }

  replicaAnswered(): void {
    this.#retryAt = undefined;
  }

  replicaFailed(now: number): void {
    this.#retryAt = now + this.#holdMs;
  }
}
