import { closeSync, mkdirSync, openSync, readdirSync, readFileSync, rmSync, truncateSync, writeSync } from "node:fs";
import { open, rename } from "node:fs/promises";
import { join } from "node:path";
import type { JournalEntry } from "../store/contract.ts";
import { decodeRecords, encodeRecord } from "./records.ts";

export interface PersistenceOptions {
  /** `<dataDir>/store`. Created if missing. */
  readonly directory: string;
  /** A new snapshot is written once the journal is longer than this and twice the last snapshot. Default 4 MiB. */
  readonly journalBytesMax?: number;
}

export interface SavedState {
  readonly resourceVersion: number;
  readonly entries: readonly JournalEntry[];
}

/** The part of `ObjectStore` that persistence uses. */
export interface JournaledStore {
  onJournal(listener: (entry: JournalEntry) => void): void;
  snapshot(): SavedState;
}

/**
 * Persists an object store across process restarts. A change reaches the kernel before any watcher, reader or client can see it, so a
 * SIGKILL never loses a visible change.
 *
 * There is no fsync: a lab doesn't need to survive a machine crash, and fsync would delay every site's votes behind database writes on the same disk.
 */
export interface Persistence {
  /** The state to restore the store from; `undefined` the first time. */
  readonly saved: SavedState | undefined;
  /** Call once, after the restore. Disk errors propagate from the store's writes, because it must not continue without persistence. */
  attach(store: JournaledStore): void;
  /** Waits for a snapshot in progress and closes the files. The store must not change afterwards. */
  close(): Promise<void>;
}

export class StoreCorruptError extends Error {
  readonly code = "store-corrupt";
  constructor(file: string, offset: number) {
    super(
      `${file} is damaged at byte ${offset}: it was not truncated, because acknowledged records follow. Restore the file, or remove the folder to start empty.`,
    );
    this.name = "StoreCorruptError";
  }
}

/**
 * `snapshot-<n>` contains the state at the start of `journal-<n>`. Opening loads the newest snapshot and replays the journals from
 * there. A snapshot is written to a temporary file and renamed before older files are deleted, so a crash is always recoverable.
 */
export function openPersistence({ directory, journalBytesMax = 4 << 20 }: PersistenceOptions): Persistence {
  mkdirSync(directory, { recursive: true, mode: 0o700 });
  const found = load(directory);
  let generation = found.generation;
  let journal = openJournal(directory, generation);
  let journalBytes = found.journalBytes;
  let rotateAtBytes = Math.max(journalBytesMax, 2 * found.snapshotBytes);
  let store: JournaledStore | undefined;
  let snapshotting: Promise<void> = Promise.resolve();
  let isSnapshotting = false;

  const append = (entry: JournalEntry): void => {
    const record = Buffer.from(encodeRecord(JSON.stringify(entry)));
    // Complete short writes, so that only the last record can ever be incomplete.
    for (let written = 0; written < record.length;) written += writeSync(journal, record, written);
    journalBytes += record.length;
    if (journalBytes > rotateAtBytes && !isSnapshotting) queueMicrotask(rotate);
  };

  /** Starts a new journal, then writes a snapshot that replaces the older files. */
  const rotate = (): void => {
    if (store === undefined || isSnapshotting || journalBytes <= rotateAtBytes) return;
    isSnapshotting = true;
    const old = journal;
    generation += 1;
    journal = openJournal(directory, generation);
    closeSync(old);
    journalBytes = 0;
    const target = generation;
    snapshotting = writeSnapshot(directory, target, store.snapshot())
      .then(
        (bytes) => {
          rotateAtBytes = Math.max(journalBytesMax, 2 * bytes);
          removeBefore(directory, target);
        },
        (error: unknown) => {
          // No data is lost, because the journals are kept. Retry the snapshot at twice the size threshold.
          rotateAtBytes *= 2;
          process.emitWarning(`snapshot of ${directory} failed: ${String(error)}`);
        },
      )
      .finally(() => {
        isSnapshotting = false;
      });
  };

  return {
    saved: found.saved,
    attach: (attached) => {
      store = attached;
      attached.onJournal(append);
    },
    close: async () => {
      await snapshotting;
      closeSync(journal);
    },
  };
}

interface Loaded {
  readonly generation: number;
  readonly saved: SavedState | undefined;
  readonly snapshotBytes: number;
  readonly journalBytes: number;
}

function load(directory: string): Loaded {
  const names = readdirSync(directory);
  const numbers = (prefix: string): number[] =>
    names
      .flatMap((name) => (new RegExp(`^${prefix}-\\d+$`).test(name) ? [Number(name.slice(prefix.length + 1))] : []))
      .sort((a, b) => a - b);
  const base = numbers("snapshot").at(-1) ?? 0;
  const journals = numbers("journal").filter((n) => n >= base);
  if (base === 0 && journals.length === 0)
    return { generation: 1, saved: undefined, snapshotBytes: 0, journalBytes: 0 };

  const state = new Map<string, JournalEntry>();
  let resourceVersion = 0;
  const replay = (entry: JournalEntry): void => {
    resourceVersion = Math.max(resourceVersion, entry.resourceVersion);
    // A recreated object moves to the end, as in the store.
    if (entry.object === undefined) state.delete(entry.key);
    else state.set(entry.key, entry);
  };

  let snapshotBytes = 0;
  if (base > 0) {
    const { records, bytes } = readRecords(snapshotPath(directory, base), false);
    const [head, ...entries] = records as [{ resourceVersion: number }, ...JournalEntry[]];
    entries.forEach(replay);
    resourceVersion = head.resourceVersion;
    snapshotBytes = bytes;
  }
  let journalBytes = 0;
  for (const number of journals) {
    const { records, bytes } = readRecords(journalPath(directory, number), number === journals.at(-1));
    (records as JournalEntry[]).forEach(replay);
    journalBytes = bytes;
  }
  return {
    generation: journals.at(-1) ?? base,
    saved: { resourceVersion, entries: [...state.values()] },
    snapshotBytes,
    journalBytes,
  };
}

/** Only the last journal may end with a torn write from a crash. That part is truncated, so that appending can resume. */
function readRecords(file: string, isLast: boolean): { readonly records: readonly unknown[]; readonly bytes: number } {
  const { records, goodBytes, end } = decodeRecords(readFileSync(file));
  if (end === "corrupt" || (end === "torn" && !isLast)) throw new StoreCorruptError(file, goodBytes);
  if (end === "torn") truncateSync(file, goodBytes);
  return { records, bytes: goodBytes };
}

function openJournal(directory: string, number: number): number {
  return openSync(journalPath(directory, number), "a", 0o600);
}

async function writeSnapshot(directory: string, number: number, state: SavedState): Promise<number> {
  const path = snapshotPath(directory, number);
  const aside = `${path}.new`;
  const file = await open(aside, "w", 0o600);
  let bytes = 0;
  try {
    const write = async (lines: readonly string[]): Promise<void> => {
      const chunk = Buffer.from(lines.join(""));
      await file.writeFile(chunk);
      bytes += chunk.length;
    };
    await write([encodeRecord(JSON.stringify({ resourceVersion: state.resourceVersion }))]);
    // Write in batches, so that a large store doesn't block requests.
    for (let from = 0; from < state.entries.length; from += 500) {
      await write(state.entries.slice(from, from + 500).map((entry) => encodeRecord(JSON.stringify(entry))));
    }
  } finally {
    await file.close();
  }
  await rename(aside, path);
  return bytes;
}

function removeBefore(directory: string, number: number): void {
  for (const name of readdirSync(directory)) {
    const match = /^(?:snapshot|journal)-(\d+)(?:\.new)?$/.exec(name);
    if (match !== null && Number(match[1]) < number) rmSync(join(directory, name), { force: true });
  }
}

const journalPath = (directory: string, number: number): string => join(directory, `journal-${number}`);
const snapshotPath = (directory: string, number: number): string => join(directory, `snapshot-${number}`);
