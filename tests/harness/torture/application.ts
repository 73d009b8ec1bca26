import { setTimeout as sleep } from "node:timers/promises";
import type { LabStatus } from "@holdfast/lab";
import type { SeededRandom } from "@holdfast/simulator";
import { storeUrls } from "../store-urls.ts";
import { judge, judgeWriters } from "./judge.ts";
import type { AcknowledgedWrite, Verdict, Writer, WritersVerdict } from "./judge.ts";
import { openMongodbClient } from "./mongodb-client.ts";
import { openPostgresqlClient } from "./postgresql-client.ts";
import { ACCOUNTS } from "./store-client.ts";
import type { StoreClient } from "./store-client.ts";

const RECOVERY_TIMEOUT_MS = 120_000;
const CATCH_UP_TIMEOUT_MS = 60_000;

export interface ApplicationReport extends Verdict, WritersVerdict {
  readonly writes: number;
  readonly reads: number;
  /** Number of reads from the primary that missed a previously acknowledged write. */
  readonly staleReads: number;
  /** Maximum replication lag of `<store>-ro`. */
  readonly longestLagMs: number;
  /** Number of sites whose `<store>-ro` didn't get the last acknowledged write after the clients had stopped. */
  readonly readOnlyBehind: number;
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
    const caughtUp = await Promise.all(this.#clients.map((client) => this.#catchesUp(client)));
    return {
      ...judgeWriters([...this.#writes, ...this.#transfers]),
      readOnlyBehind: caughtUp.filter((each) => !each).length,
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

  #transfer(client: StoreClient, id: number): Promise<Writer | undefined> {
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
    const newest = await newestReadOnly();
    if (newest !== undefined) this.#seen.longestLagMs = Math.max(this.#seen.longestLagMs, last.startedAt - newest);
  }

  async #catchesUp({ newestReadOnly }: StoreClient): Promise<boolean> {
    if (newestReadOnly === undefined) return true;
    const last = this.#writes.reduce((max, { startedAt }) => Math.max(max, startedAt), 0);
    const deadline = performance.now() + CATCH_UP_TIMEOUT_MS;
    while (performance.now() < deadline) {
      const newest = await newestReadOnly().catch(() => undefined);
      if (newest !== undefined && newest >= last) return true;
      await sleep(100);
    }
    return false;
  }
}

async function record(
  done: AcknowledgedWrite[],
  write: (id: number, sentAt: number) => Promise<Writer | undefined>,
): Promise<void> {
  const id = nextId++;
  const startedAt = performance.now();
  const writer = await write(id, startedAt);
  done.push({ id, startedAt, endedAt: performance.now(), writer });
}

function longestGap(done: readonly AcknowledgedWrite[], fromMs: number): number {
  const times = [fromMs, ...done.map(({ endedAt }) => endedAt).filter((at) => at > fromMs)];
  return Math.round(Math.max(...times.slice(1).map((at, index) => at - (times[index] ?? at))));
}
