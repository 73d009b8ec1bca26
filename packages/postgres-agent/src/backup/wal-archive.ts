import { setTimeout as sleep } from "node:timers/promises";
import type { WalPoint } from "../replication/base-backup/receive.ts";
import { segmentName } from "../replication/base-backup/wal-messages.ts";
import type { WalSink } from "../replication/base-backup/wal-stream.ts";
import type { Lsn } from "../replication/lsn.ts";
import { SEGMENT_BYTES } from "./archive.ts";
import { seal, suffixFor, type Keys } from "./sealing.ts";
import type { BackupTarget } from "./targets/target.ts";

/** A partial segment is stored this often. It limits the data loss after a disaster. */
const PARTIAL_EVERY_TICKS = 10;
const RETRY_TICKS_MAX = 15;

interface ArchiveOptions {
  readonly tickMs: number;
  /** Called with an error when storing fails and is retried, and with undefined when it succeeds again. */
  onProblem(error: unknown): void;
}

/** Stores WAL in a target, segment by segment. While the target is unreachable, it accepts no WAL, and the server keeps it within its limits. */
export class WalArchive implements WalSink {
  readonly #target: BackupTarget;
  readonly #keys: Keys;
  readonly #timeline: number;
  readonly #options: ArchiveOptions;
  readonly #signal: AbortSignal;
  readonly #segment = Buffer.alloc(Number(SEGMENT_BYTES));
  #received: Lsn;
  #stored: Lsn;
  /** Delay the first partial segment, too. Otherwise it could replace a longer one that was stored before a restart. */
  #storedAt = performance.now();
  #waiting: readonly { readonly end: Lsn; readonly isUrgent: boolean; readonly resolve: () => void }[] = [];

  constructor(target: BackupTarget, keys: Keys, from: WalPoint, options: ArchiveOptions, signal: AbortSignal) {
    this.#target = target;
    this.#keys = keys;
    this.#timeline = from.timeline;
    this.#received = this.#stored = from.position;
    this.#options = options;
    this.#signal = signal;
  }

  /** Position up to which all WAL is in the target. */
  get stored(): Lsn {
    return this.#stored;
  }

  /** Resolves when all WAL up to a position is in the target. `isUrgent`: store the segment without the usual delay. */
  async untilStored(end: Lsn, isUrgent: boolean): Promise<void> {
    if (end > this.#stored)
      await new Promise<void>((resolve) => (this.#waiting = [...this.#waiting, { end, isUrgent, resolve }]));
  }

  /** Stores all WAL up to a position as soon as it arrives. Rejects if archiving ends first. */
  async reach(end: Lsn): Promise<void> {
    void this.untilStored(end, true);
    while (this.#stored < end) await sleep(this.#options.tickMs / 10, undefined, { signal: this.#signal });
  }

  async write(_start: Lsn, bytes: Buffer): Promise<void> {
    let done = 0;
    while (done < bytes.length) {
      const offset = Number(this.#received % SEGMENT_BYTES);
      const length = bytes.copy(this.#segment, offset, done);
      done += length;
      this.#received += BigInt(length);
      if (this.#received % SEGMENT_BYTES === 0n) await this.#store(this.#received - SEGMENT_BYTES, "");
    }
  }

  async flush(): Promise<Lsn> {
    // After an aborted write, the segment in memory isn't stored. The server must keep it.
    this.#signal.throwIfAborted();
    const isDue =
      performance.now() - this.#storedAt >= PARTIAL_EVERY_TICKS * this.#options.tickMs ||
      this.#waiting.some(({ end, isUrgent }) => isUrgent && end <= this.#received);
    if (this.#received > this.#stored && isDue)
      await this.#store(this.#received - (this.#received % SEGMENT_BYTES), ".partial");
    return this.#stored;
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  async #store(start: Lsn, partial: string): Promise<void> {
    const received = this.#received;
    const length = received - start;
    const file = segmentName(this.#timeline, start, SEGMENT_BYTES);
    const name = `wal/${file}${partial}${suffixFor(this.#keys)}`;
    const content = await seal(this.#segment.subarray(0, Number(length)), this.#keys);
    await this.#retryWithBackoff(() => this.#target.put(name, content, this.#signal));
    this.#stored = received;
    this.#storedAt = performance.now();
    for (const { end, resolve } of this.#waiting) if (end <= received) resolve();
    this.#waiting = this.#waiting.filter(({ end }) => end > received);
    const unfinished = `wal/${file}.partial${suffixFor(this.#keys)}`;
    // If the deletion fails, the partial segment does no harm, because the full one is preferred.
    if (partial === "") await this.#target.remove?.(unfinished, this.#signal).catch(() => undefined);
  }

  async #retryWithBackoff(action: () => Promise<void>): Promise<void> {
    for (let ticks = 1; ; ticks = Math.min(RETRY_TICKS_MAX, ticks * 2)) {
      try {
        await action();
        this.#options.onProblem(undefined);
        return;
      } catch (error) {
        this.#signal.throwIfAborted();
        this.#options.onProblem(error);
        await sleep(ticks * this.#options.tickMs, undefined, { signal: this.#signal });
      }
    }
  }
}
