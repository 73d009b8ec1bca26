import type { TimelineEnd } from "../replication/lineage.ts";
import { parseLsn, type Lsn } from "../replication/lsn.ts";
import type { RowCounts } from "./row-counts.ts";
import type { StoredObject } from "./targets/target.ts";

/**
 * Content of a store's archive, derived from the names of its objects and the small files `backup.json`:
 *   base/20261218T020000.123Z-seattle/  base.tar.gz.age.000001 ...  backup_manifest.gz.age  backup.json (last: the backup is complete)
 *   wal/  000000010000000000000003.gz.age  000000010000000000000004.partial.gz.age  00000002.history.gz.age
 * See docs/reference/backup-format.md.
 */
export interface Archive {
  /** Complete backups, sorted by their start position in the WAL, because clocks can jump. */
  readonly backups: readonly BaseBackup[];
  /** Runs of consecutive WAL segments. The last segment may be partial. */
  readonly runs: readonly WalRun[];
}

/** Content of `backup.json`. Times are from the database server's clock. */
export interface BaseBackup {
  readonly format: 1;
  readonly id: string;
  readonly site: string;
  readonly startedAt: string;
  /** Earliest time that can be restored from the backup. */
  readonly endedAt: string;
  readonly timeline: number;
  readonly start: string;
  readonly end: string;
  readonly postgresqlVersion: string;
  /** Size of the database, and of the stored backup. */
  readonly databaseBytes: number;
  readonly storedBytes: number;
  readonly parts: readonly { readonly name: string; readonly bytes: number; readonly sha256: string }[];
  readonly rows?: RowCounts;
}

export interface WalRun {
  readonly first: bigint;
  readonly last: bigint;
  /** Timeline of the last segment. */
  readonly timeline: number;
  /** Stored size of the last segment. Infinity if it is full. */
  readonly lastBytes: number;
  /** When the last segment was stored, on the target's clock. */
  readonly storedAt: Date;
}

/** Default segment size of initdb. Servers with another size aren't archived. */
export const SEGMENT_BYTES = 16n * 1024n * 1024n;
const SEGMENTS_PER_LOG = 0x1_0000_0000n / SEGMENT_BYTES;

export function segmentOf(position: Lsn): bigint {
  return position / SEGMENT_BYTES;
}

export interface WalObject extends StoredObject {
  readonly timeline: number;
  readonly segment: bigint;
  readonly partial: boolean;
}

/** Parses the name of a WAL segment. Returns undefined for other objects, such as timeline history files. */
export function parseWalObject(object: StoredObject): WalObject | undefined {
  const [, timeline = "", log = "", segment = "", partial] =
    /^wal\/([0-9A-F]{8})([0-9A-F]{8})([0-9A-F]{8})(\.partial)?\.gz(?:\.age)?$/.exec(object.name) ?? [];
  if (segment === "") return undefined;
  return {
    ...object,
    timeline: parseInt(timeline, 16),
    segment: BigInt(`0x${log}`) * SEGMENTS_PER_LOG + BigInt(`0x${segment}`),
    partial: partial !== undefined,
  };
}

/** The newest archived timeline, and where its ancestors ended. */
export interface Timelines {
  readonly newest: number;
  readonly history: readonly TimelineEnd[];
}

/**
 * Limits the end of each timeline to the earliest end of any later one. After a restore to a time before a promotion, PostgreSQL's history contains a timeline
 * whose end is before its start.
 */
export function effectiveEnds(history: readonly TimelineEnd[]): readonly TimelineEnd[] {
  return history.map(({ timeline, end }, index) => ({
    timeline,
    end: history.slice(index).reduce((least, later) => (later.end < least ? later.end : least), end),
  }));
}

/** Ignores what a former primary archived after another server took over, because it doesn't lead to the current data. */
export function readArchive(
  wal: readonly StoredObject[],
  backups: readonly BaseBackup[],
  { newest, history }: Timelines = { newest: 1, history: [] },
): Archive {
  const ends = new Map(effectiveEnds(history).map(({ timeline, end }) => [timeline, end]));
  const reaches = (timeline: number, position: Lsn): boolean =>
    timeline >= newest || position <= (ends.get(timeline) ?? -1n);
  const objects = wal
    .flatMap((object) => parseWalObject(object) ?? [])
    .filter(({ timeline, segment }) => reaches(timeline, segment * SEGMENT_BYTES + 1n))
    .sort((a, b) => Number(a.segment - b.segment) || a.timeline - b.timeline || Number(b.partial) - Number(a.partial));
  const runs: WalRun[] = [];
  // A segment starts with the same content on every timeline, so only its last copy counts.
  for (const [segment, { timeline, partial, bytes, modifiedAt }] of new Map(
    objects.map((each) => [each.segment, each]),
  )) {
    const isFull = !partial && reaches(timeline, (segment + 1n) * SEGMENT_BYTES);
    const end = { last: segment, timeline, lastBytes: isFull ? Infinity : bytes, storedAt: modifiedAt };
    const run = runs.at(-1);
    if (run?.last === segment - 1n && run.lastBytes === Infinity) runs[runs.length - 1] = { ...run, ...end };
    else runs.push({ first: segment, ...end });
  }
  const current = backups.filter(({ timeline, end }) => reaches(timeline, parseLsn(end) ?? 0n));
  return { backups: current.sort((a, b) => Number(startOf(a) - startOf(b))), runs };
}

/** True if there is a backup from which the newest WAL can be restored. */
export function isContinuous(archive: Archive): boolean {
  const newest = archive.runs.at(-1);
  return newest !== undefined && archive.backups.some((backup) => runOf(backup, archive) === newest);
}

/** Returns the number of the first WAL segment that a backup needs. */
export function startOf({ start }: BaseBackup): bigint {
  return segmentOf(parseLsn(start) ?? 0n);
}

/** Returns the run of WAL segments that a backup needs to become consistent. Undefined if a part is missing, so that the backup can't be restored. */
export function runOf(backup: BaseBackup, { runs }: Pick<Archive, "runs">): WalRun | undefined {
  const last = segmentOf((parseLsn(backup.end) ?? 1n) - 1n);
  return runs.find((run) => run.first <= startOf(backup) && run.last >= last);
}

/** A period in which every point in time can be restored. */
export interface Window {
  readonly from: Date;
  readonly to: Date;
}

/** Returns the periods that can be restored, oldest first. There are several if WAL is missing in between. */
export function windowsOf(archive: Archive): readonly Window[] {
  const windows = new Map<WalRun, Window>();
  for (const backup of archive.backups) {
    const run = runOf(backup, archive);
    if (run === undefined || windows.has(run)) continue;
    const from = new Date(backup.endedAt);
    windows.set(run, { from, to: run.storedAt < from ? from : run.storedAt });
  }
  return [...windows.values()];
}

/** Returns the backups that a point in time can be restored from, newest first. Without a time, returns all. */
export function backupsFor(archive: Archive, moment: Date | undefined): readonly BaseBackup[] {
  return archive.backups
    .filter((backup) => runOf(backup, archive) !== undefined)
    .filter(({ endedAt }) => moment === undefined || new Date(endedAt) <= moment)
    .reverse();
}

/** Parses `backup.json`. Throws if it isn't valid, because it may come from a damaged disk or an attacker. */
export function parseBaseBackup(text: string): BaseBackup {
  const backup = JSON.parse(text) as BaseBackup;
  const isRight =
    (backup.format as number) === 1 &&
    parseLsn(backup.start) !== undefined &&
    parseLsn(backup.end) !== undefined &&
    (backup.rows === undefined || parseLsn(backup.rows.position) !== undefined) &&
    [backup.startedAt, backup.endedAt].every((time) => !Number.isNaN(Date.parse(time))) &&
    backup.parts.length > 0 &&
    backup.parts.every(({ name, sha256 }) => !name.includes("/") && /^[0-9a-f]{64}$/.test(sha256));
  if (!isRight) throw new Error("backup.json isn't valid");
  return backup;
}
