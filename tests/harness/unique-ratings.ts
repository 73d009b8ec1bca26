import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { Agent, request } from "node:http";
import { idFromKey } from "../../examples/ratings/api/src/ids.ts";
import { itemIds } from "./load-client.ts";

export interface WriteReport {
  readonly sent: number;
  /** IDs of ratings that the API confirmed, at the first attempt or a later one. */
  readonly acknowledged: readonly string[];
  /** IDs of ratings whose outcome is unknown after all attempts. */
  readonly unknown: readonly string[];
  /** Longest time between two confirmed writes, from any client; ms. */
  readonly longestGapMs: number;
}

const ATTEMPTS = 3;
/** Starts at `Retry-After` and backs off, so that retries don't overload a recovering site. */
const RETRY_MS = 1000;

/** Sends ratings at a steady rate, each with a unique key, and retries unconfirmed ones. The keys show afterwards which were lost or duplicated. */
export class UniqueRatings {
  readonly #url: URL;
  readonly #agent = new Agent({ keepAlive: true, maxSockets: 256 });
  readonly #item: string;
  readonly #pending = new Set<Promise<void>>();
  readonly #acknowledged: { readonly id: string; readonly at: number }[] = [];
  readonly #unknown: string[] = [];
  readonly #timer: NodeJS.Timeout;
  #sent = 0;
  #newestConfirmed = 0;

  static async start(url: string, perSecond: number): Promise<UniqueRatings> {
    const [item = ""] = await itemIds(url);
    return new UniqueRatings(url, item, perSecond);
  }

  private constructor(url: string, item: string, perSecond: number) {
    this.#url = new URL(url);
    this.#item = item;
    this.#timer = setInterval(() => {
      const pending = this.#rate().finally(() => this.#pending.delete(pending));
      this.#pending.add(pending);
    }, 1000 / perSecond);
  }

  get acknowledged(): number {
    return this.#acknowledged.length;
  }

  /** Resolves when a rating that was sent after this call is confirmed. Rejects after 2 minutes. */
  async untilNext(): Promise<void> {
    const before = this.#sent;
    const signal = AbortSignal.timeout(120_000);
    while (this.#newestConfirmed <= before) await sleep(5, undefined, { signal });
  }

  /** Stops sending, waits for pending requests, and returns the results. */
  async stop(): Promise<WriteReport> {
    clearInterval(this.#timer);
    await Promise.all(this.#pending);
    this.#agent.destroy();
    const times = this.#acknowledged.map(({ at }) => at).sort((a, b) => a - b);
    const gaps = times.slice(1).map((at, index) => at - (times[index] ?? at));
    return {
      sent: this.#sent,
      acknowledged: this.#acknowledged.map(({ id }) => id),
      unknown: this.#unknown,
      longestGapMs: Math.round(Math.max(0, ...gaps)),
    };
  }

  async #rate(): Promise<void> {
    const key = randomUUID();
    const id = idFromKey("rating", key);
    this.#sent += 1;
    const sequence = this.#sent;
    for (let attempt = 1; attempt <= ATTEMPTS; attempt += 1) {
      const status = await this.#post(key);
      if (status === 200) {
        this.#acknowledged.push({ id, at: performance.now() });
        this.#newestConfirmed = Math.max(this.#newestConfirmed, sequence);
        return;
      }
      if (attempt < ATTEMPTS) await sleep(RETRY_MS * (2 * attempt - 1));
    }
    this.#unknown.push(id);
  }

  /** Posts a rating. Returns the HTTP status, or 0 if there was no response. */
  #post(key: string): Promise<number> {
    const body = JSON.stringify({ userIp: "192.0.2.1", ratings: [{ id: this.#item, rating: 4, ratingId: key }] });
    return new Promise((resolve) => {
      const outgoing = request(
        {
          host: this.#url.hostname,
          port: this.#url.port,
          method: "POST",
          path: "/api/rate",
          agent: this.#agent,
          timeout: 10_000,
          headers: { "content-type": "application/json", "content-length": Buffer.byteLength(body) },
        },
        (response) => {
          response.resume();
          response.on("end", () => resolve(response.statusCode ?? 0));
          response.on("error", () => resolve(0));
        },
      );
      outgoing.on("timeout", () => outgoing.destroy(new Error("timeout")));
      outgoing.on("error", () => resolve(0));
      outgoing.end(body);
    });
  }
}
