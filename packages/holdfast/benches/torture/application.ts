import { setTimeout as sleep } from "node:timers/promises";
import type { LabStatus } from "../../src/lab/index.ts";
import type { SeededRandom } from "../../src/simulator/time/seeded-random.ts";
import { storeUrls } from "../store-urls.ts";
import { judge } from "./judge.ts";
import type { AcknowledgedWrite, Verdict } from "./judge.ts";
import { openMongodbClient } from "./mongodb-client.ts";
import { openPostgresqlClient } from "./postgresql-client.ts";
import { ACCOUNTS } from "./store-client.ts";
import type { StoreClient } from "./store-client.ts";

const RECOVERY_TIMEOUT_MS = 120_000;

export interface ApplicationReport extends Verdict {
  readonly writes: number;
  readonly reads: number;
  /** Number of reads from the primary that missed a previously acknowledged write. */
  readonly staleReads: number;
  /** Maximum replication lag of `<store>-ro`. */
  readonly longestLagMs: number;
}

/** The start of a loop's last successful attempt, and its last error. */
interface Progress {
  succeededAt: number;
  error?: unknown;
}

/** Shared by all runs, so that a late write of one isn't mistaken for a write of the next. */
let nextId = 1;

/** An application with an instance at each site. Each writes, transfers money between accounts and reads, with the driver for the store's engine. */
export class Application {
  readonly #clients: readonly [StoreClient, ...StoreClient[]];
  readonly #random: SeededRandom;
  readonly #loops: readonly Promise<void>[];
  readonly #writes: AcknowledgedWrite[] = [];
  readonly #transfers: AcknowledgedWrite[] = [];
  readonly #seen = { reads: 0, staleReads: 0, longestLagMs: 0 };
  readonly #progress: Progress[] = [];
  #stopped = false;

  static async start({ sites, stores }: LabStatus, random: SeededRandom): Promise<Application> {
    const urls = await Promise.all(sites.filter(({ role }) => role === "site").map(storeUrls));
    const [first, ...others] = urls.map((each) =>
      each.mongodb === undefined ? openPostgresqlClient(each) : openMongodbClient(each.mongodb),
    );
    if (first === undefined || stores.length !== 1) throw new Error("this benchmark needs a fleet with one store");
    await first.prepare();
    return new Application([first, ...others], random);
  }

  private constructor(clients: readonly [StoreClient, ...StoreClient[]], random: SeededRandom) {
    this.#clients = clients;
    this.#random = random;
    this.#loops = clients.flatMap((client) => [
      this.#repeat(() => record(this.#writes, (id, sentAt) => client.write(id, sentAt))),
      this.#repeat(() => record(this.#transfers, (id) => this.#transfer(client, id))),
      this.#repeat(() => this.#readBack(client)),
      this.#repeat(() => this.#measureLag(client)),
    ]);
  }

  /** Resolves when every site has completed a new write, transfer and read. */
  async untilWorking(): Promise<void> {
    const from = performance.now();
    for (;;) {
      const stuck = this.#progress.find(({ succeededAt }) => succeededAt < from);
      if (stuck === undefined) return;
      if (performance.now() > from + RECOVERY_TIMEOUT_MS)
        throw new Error(`a client didn't recover within ${RECOVERY_TIMEOUT_MS} ms`, { cause: stuck.error });
      await sleep(20);
    }
  }

  /** The longest times without an acknowledgement at any site. Transfers can also wait for the row locks of a lost client. */
  longestGapsMs(fromMs: number): { readonly writes: number; readonly transfers: number } {
    return { writes: longestGap(this.#writes, fromMs), transfers: longestGap(this.#transfers, fromMs) };
  }

  /** Stops, and compares what was acknowledged with what the database holds. */
  async report(): Promise<ApplicationReport> {
    await this.#stop();
    const { stored, ...bank } = await this.#clients[0].readAll();
    return {
      ...judge(this.#writes, stored, { ...bank, acknowledged: this.#transfers.map(({ id }) => id) }),
      ...this.#seen,
      writes: this.#writes.length + this.#transfers.length,
    };
  }

  async close(): Promise<void> {
    await this.#stop();
    await Promise.all(this.#clients.map((client) => client.close()));
  }

  async #stop(): Promise<void> {
    this.#stopped = true;
    await Promise.all(this.#loops);
  }

  /** Continues after errors: a write that wasn't acknowledged may take effect or not. */
  async #repeat(work: () => Promise<void>): Promise<void> {
    const progress: Progress = { succeededAt: 0 };
    this.#progress.push(progress);
    while (!this.#stopped) {
      const startedAt = performance.now();
      try {
        await work();
        progress.succeededAt = startedAt;
      } catch (error) {
        progress.error = error;
      }
      await sleep(this.#random.between(10, 90));
    }
  }

  #transfer(client: StoreClient, id: number): Promise<void> {
    const below = (limit: number) => Math.floor(this.#random.next() * limit);
    const source = below(ACCOUNTS);
    const target = (source + 1 + below(ACCOUNTS - 1)) % ACCOUNTS;
    return client.transfer({ id, source, target, amount: 1 + below(100) });
  }

  async #readBack(client: StoreClient): Promise<void> {
    const last = this.#writes.at(-1);
    if (last === undefined) return;
    if (!(await client.has(last.id))) this.#seen.staleReads += 1;
    this.#seen.reads += 1;
  }

  async #measureLag({ newestReadOnly }: StoreClient): Promise<void> {
    const last = this.#writes.at(-1);
    if (last === undefined || newestReadOnly === undefined) return;
    const lagMs = last.startedAt - (await newestReadOnly());
    this.#seen.longestLagMs = Math.max(this.#seen.longestLagMs, lagMs);
  }
}

async function record(done: AcknowledgedWrite[], write: (id: number, sentAt: number) => Promise<void>): Promise<void> {
  const id = nextId++;
  const startedAt = performance.now();
  await write(id, startedAt);
  done.push({ id, startedAt, endedAt: performance.now() });
}

function longestGap(done: readonly AcknowledgedWrite[], fromMs: number): number {
  const times = [fromMs, ...done.map(({ endedAt }) => endedAt).filter((at) => at > fromMs)];
  return Math.round(Math.max(...times.slice(1).map((at, index) => at - (times[index] ?? at))));
}
