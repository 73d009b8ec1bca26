/** Counts recent requests in one-second buckets, for the live view. */
export interface TrafficFigures {
  readonly requests: number;
  readonly failures: number;
  /** Mean over the window. */
  readonly requestsPerSecond: number;
  /** Failures within the window. */
  readonly recentFailures: number;
  readonly recentRefusedWrites: number;
}

const WINDOW_SECONDS = 10;

interface Bucket {
  second: number;
  requests: number;
  failures: number;
  refusedWrites: number;
}

export class TrafficCounter {
  readonly #now: () => number;
  readonly #buckets: Bucket[] = [];
  #requests = 0;
  #failures = 0;

  /** `now`: monotonic time in ms. */
  constructor(now: () => number = () => performance.now()) {
    this.#now = now;
  }

  /** Counts a status of 500 or more as a failure. Refused writes (503 for a POST) are also counted separately. */
  count(method: string, status: number): void {
    const bucket = this.#bucket();
    this.#requests += 1;
    bucket.requests += 1;
    if (status < 500) return;
    this.#failures += 1;
    bucket.failures += 1;
    if (method !== "GET" && method !== "HEAD" && status === 503) bucket.refusedWrites += 1;
  }

  figures(): TrafficFigures {
    const oldest = Math.floor(this.#now() / 1000) - WINDOW_SECONDS;
    const recent = this.#buckets.filter((bucket) => bucket.second > oldest);
    const sum = (field: "requests" | "failures" | "refusedWrites"): number =>
      recent.reduce((total, bucket) => total + bucket[field], 0);
    return {
      requests: this.#requests,
      failures: this.#failures,
      requestsPerSecond: sum("requests") / WINDOW_SECONDS,
      recentFailures: sum("failures"),
      recentRefusedWrites: sum("refusedWrites"),
    };
  }

  #bucket(): Bucket {
    const second = Math.floor(this.#now() / 1000);
    const last = this.#buckets.at(-1);
    if (last?.second === second) return last;
    const fresh = { second, requests: 0, failures: 0, refusedWrites: 0 };
    this.#buckets.push(fresh);
    if (this.#buckets.length > WINDOW_SECONDS + 1) this.#buckets.shift();
    return fresh;
  }
}
