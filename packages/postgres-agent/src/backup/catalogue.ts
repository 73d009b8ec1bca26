import { parseTimelineHistory } from "../replication/lineage.ts";
import {
  backupsFor,
  parseBaseBackup,
  readArchive,
  runOf,
  type Archive,
  type BaseBackup,
  type Timelines,
} from "./archive.ts";
import { isAccepted, unseal, type Keys } from "./sealing.ts";
import { below } from "./target-below.ts";
import type { BackupTarget, StoredObject } from "./targets/target.ts";

export interface Catalogue extends Archive {
  readonly objects: readonly StoredObject[];
  /** Newest archived timeline. */
  readonly newestTimeline: number;
  /** True if the history of that timeline is damaged or encrypted for another key. */
  readonly lacksHistory: boolean;
}

/** Reads the content of an archive. Caches the descriptions of backups, because they never change. */
export class CatalogueReader {
  readonly #target: BackupTarget;
  readonly #keys: Keys;
  readonly #known = new Map<string, BaseBackup>();

  constructor(target: BackupTarget, keys: Keys) {
    this.#target = target;
    this.#keys = keys;
  }

  async read(signal: AbortSignal): Promise<Catalogue> {
    // List backups before WAL, so that the WAL of every listed backup is included.
    const base = await this.#target.list("base/", signal);
    const wal = await listWal(this.#target, this.#keys, signal);
    const names = new Set(base.map(({ name }) => name).filter((name) => isAccepted(name, this.#keys)));
    const backups: BaseBackup[] = [];
    for (const { name } of base.filter((object) => object.name.endsWith("/backup.json"))) {
      const known = this.#known.get(name) ?? (await this.#describe(name, signal));
      if (known === undefined) continue;
      this.#known.set(name, known);
      // A backup is complete only if all parts exist. Retention deletes the description first, but an operator may delete parts manually.
      if (known.parts.every((part) => names.has(`base/${known.id}/${part.name}`))) backups.push(known);
    }
    const file = wal.findLast(({ name }) => /^wal\/[0-9A-F]{8}\.history\./.test(name))?.name;
    const newest = file === undefined ? 1 : parseInt(file.slice("wal/".length), 16);
    const history = file === undefined ? [] : await this.#readHistory(file, signal);
    return {
      ...readArchive(wal, backups, history && { newest, history }),
      objects: [...wal, ...base],
      newestTimeline: newest,
      lacksHistory: history === undefined,
    };
  }

  async #readHistory(name: string, signal: AbortSignal): Promise<Timelines["history"] | undefined> {
    const sealed = await this.#target.get(name, signal);
    try {
      return sealed && parseTimelineHistory(String(await unseal(name, sealed, this.#keys)));
    } catch {
      return undefined;
    }
  }

  /** Returns undefined if the backup was just deleted or is damaged, so that the others remain usable. */
  async #describe(name: string, signal: AbortSignal): Promise<BaseBackup | undefined> {
    const text = await this.#target.get(name, signal);
    try {
      return text === undefined ? undefined : parseBaseBackup(text.toString("utf8"));
    } catch {
      return undefined;
    }
  }
}

export async function listWal(target: BackupTarget, keys: Keys, signal: AbortSignal): Promise<readonly StoredObject[]> {
  return (await target.list("wal/", signal)).filter(({ name }) => isAccepted(name, keys));
}

export interface StoredArchive {
  /** ID of the archived database. */
  readonly id: string;
  readonly target: BackupTarget;
  readonly catalogue: Catalogue;
}

/** Returns all archives of a store in a target. Each database that was ever created for the store has its own. */
export async function readArchives(
  whole: BackupTarget,
  store: string,
  keys: Keys,
  signal: AbortSignal,
): Promise<readonly StoredArchive[]> {
  const objects = await whole.list(`${store}/`, signal);
  const databases = new Set(objects.map(({ name }) => name.split("/")[1] ?? ""));
  const archives: StoredArchive[] = [];
  for (const database of databases) {
    const target = below(whole, `${store}/${database}/`);
    archives.push({ id: database, target, catalogue: await new CatalogueReader(target, keys).read(signal) });
  }
  return archives;
}

/** Returns when the newest WAL was stored. */
export function endOf({ runs }: Archive): number {
  return runs.at(-1)?.storedAt.getTime() ?? 0;
}

/**
 * Returns the archive for a point in time. Selects the database with the newest backup before that time. Among its copies, prefers the
 * one with the most recent WAL, unless a closer one (earlier in the list) has a later backup on the same WAL.
 */
export function chooseArchive<T extends Omit<StoredArchive, "target">>(
  archives: readonly T[],
  moment: Date | undefined,
): T | undefined {
  const usable = archives.flatMap((archive) => {
    const [backup] = backupsFor(archive.catalogue, moment);
    const run = backup && runOf(backup, archive.catalogue);
    return backup && run ? [{ archive, run, takenAt: Date.parse(backup.endedAt) }] : [];
  });
  const [newest] = usable.toSorted((a, b) => b.takenAt - a.takenAt);
  const copies = usable.filter(({ archive }) => archive.id === newest?.archive.id);
  const sufficient = copies.find(({ archive: { catalogue }, run }) =>
    catalogue.backups.some((later) => moment && new Date(later.endedAt) > moment && runOf(later, catalogue) === run),
  );
  const [furthest] = copies.toSorted(
    (a, b) =>
      b.run.timeline - a.run.timeline || Number(b.run.last - a.run.last) || b.run.lastBytes - a.run.lastBytes || 0,
  );
  return (sufficient ?? furthest)?.archive;
}

/** Returns another database that the store may have had at that time. There is one if a failover undid a restore in place. */
export function findConflictingArchive<T extends Omit<StoredArchive, "target">>(
  archives: readonly T[],
  chosen: T,
  moment: Date | undefined,
): T | undefined {
  const reach = ({ catalogue }: T) => Math.min(endOf(catalogue), moment?.getTime() ?? Infinity);
  return archives.find(
    (other) => other.id !== chosen.id && backupsFor(other.catalogue, moment).length > 0 && reach(other) > reach(chosen),
  );
}
