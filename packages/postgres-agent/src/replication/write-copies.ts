import { readFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { hasPoint, type HistoryPoint, type UpstreamData } from "./lineage.ts";
import { earliest, parseLsn } from "./lsn.ts";
import type { MemoryFile } from "../control/memory.ts";
import { CatchUpDetector, mustSetAside, newestWritesAsPrimary } from "../rules/newest-writes.ts";
import type { Snapshot } from "../server/observe.ts";

/** Records on disk which sites have a primary's writes. After a crash, the agent must know if its data may be the only copy. */
export class WriteCopies {
  readonly #memory: MemoryFile;
  /** File that records the standbys' last observed replay position. */
  readonly #path: string;
  readonly #catchUp = new CatchUpDetector();
  #written = "";
  #isWriting = false;

  constructor(dataFolder: string, memory: MemoryFile) {
    this.#path = join(dataFolder, "replayed.json");
    this.#memory = memory;
  }

  /** Call this before a primary uses the list. */
  restrictTo(syncStandbys: readonly string[]): void {
    const before = this.#memory.current.newestWrites;
    const newestWrites = newestWritesAsPrimary(before, syncStandbys);
    if (before === "received" || newestWrites.length < before.length) this.#memory.save({ newestWrites });
  }

  /** Observes a primary whose commits have waited for the standbys throughout `period`. Returns true if all of them have every write. */
  observe(syncStandbys: readonly string[], snapshot: Snapshot, period: string, promotion: string): boolean {
    const { position, timeline, replicas } = snapshot;
    if (syncStandbys.length === 0 || position === undefined) return true;
    const onAll = (key: "flushPosition" | "replayPosition") =>
      earliest(syncStandbys.map((site) => parseLsn(replicas.find(({ name }) => name === site)?.[key] ?? "")));
    // Unlike a flushed position, a replayed one is never in the middle of a record, which a promotion would cut off.
    const replayed = onAll("replayPosition");
    if (replayed !== undefined) void this.#write({ promotion, timeline, position: replayed });
    if (newestWritesAsPrimary(this.#memory.current.newestWrites, syncStandbys).length === syncStandbys.length)
      return true;
    if (!this.#catchUp.observe(period, { position, onStandby: onAll("flushPosition") })) return false;
    this.#memory.save({ newestWrites: syncStandbys });
    return true;
  }

  /** True if local data that has diverged from this upstream may have acknowledged writes that the upstream lacks. */
  async mustSetAside(upstream: UpstreamData): Promise<boolean> {
    const hasReplayed = await this.#read().then(
      (point) => hasPoint(upstream, point),
      () => false,
    );
    return mustSetAside(this.#memory.current.newestWrites, { site: upstream.site, hasReplayed });
  }

  async #read(): Promise<HistoryPoint> {
    const [promotion, timeline, position] = JSON.parse(await readFile(this.#path, "utf8")) as [string, number, string];
    return { promotion, timeline, position: BigInt(position) };
  }

  /** Writes in the background, because a slow disk must not delay the lease. */
  async #write({ promotion, timeline, position }: HistoryPoint): Promise<void> {
    const text = JSON.stringify([promotion, timeline, String(position)]);
    if (this.#isWriting || text === this.#written) return;
    this.#isWriting = true;
    try {
      await writeFile(`${this.#path}.next`, text, { flush: true, mode: 0o600 });
      await rename(`${this.#path}.next`, this.#path);
      this.#written = text;
    } catch {
      // For example, the disk is full. The next observation tries again.
    } finally {
      this.#isWriting = false;
    }
  }
}
