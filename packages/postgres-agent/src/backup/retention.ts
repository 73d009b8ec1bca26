import { parseWalObject, runOf, startOf, type Archive } from "./archive.ts";
import type { StoredObject } from "./targets/target.ts";

export interface RetentionRequest {
  readonly archive: Archive;
  readonly objects: readonly StoredObject[];
  /** Minimum number of backups to keep. */
  readonly keep: number;
  /** Returns the earliest point in time that must stay restorable. It is as old as `keep` scheduled backups (schedule.ts). */
  readonly promisedSince: (now: Date) => Date;
  readonly now: Date;
  /** Current time on the target's clock. */
  readonly targetNow: Date;
}

/** If the two clocks differ by more than this, nothing is deleted. */
export const CLOCK_SKEW_MAX_MS = 10 * 60_000;
/** An incomplete backup is deleted when no part was added for this time. */
const ABANDONED_MS = 6 * 3_600_000;

/**
 * Returns the names of expired objects, in the order in which to delete them. The description of a backup comes first, so that a partly deleted backup is
 * never used. A backup expires only if enough newer ones can be restored, and one of them covers the promised period. So manual backups, damaged ones or a
 * wrong clock can't cause the deletion of a backup that is still needed.
 */
export function expired({
  archive,
  objects,
  keep,
  promisedSince,
  now,
  targetNow,
}: RetentionRequest): readonly string[] {
  if (Math.abs(now.getTime() - targetNow.getTime()) > CLOCK_SKEW_MAX_MS) return [];
  const good = archive.backups.filter((backup) => runOf(backup, archive) !== undefined);
  // Subtract a margin, in case both clocks are slightly ahead.
  const since = promisedSince(new Date(Math.min(now.getTime(), targetNow.getTime()) - CLOCK_SKEW_MAX_MS));
  const storedAt = new Map<string | undefined, number>();
  for (const object of objects)
    storedAt.set(backupOf(object), Math.max(storedAt.get(backupOf(object)) ?? 0, object.modifiedAt.getTime()));
  // Use both clocks, because one of them may have been wrong when the backup was taken.
  const promised = good.findLastIndex(
    ({ id, endedAt }) => Math.max(Date.parse(endedAt), storedAt.get(id) ?? 0) <= since.getTime(),
  );
  const oldest = good[Math.min(promised, good.length - keep)];
  const needed = oldest === undefined ? 0n : startOf(oldest);
  const starts = new Map(archive.backups.map((backup) => [backup.id, startOf(backup)]));
  const described = new Set(objects.filter(({ name }) => name.endsWith("/backup.json")).map(backupOf));
  return objects
    .filter((object) => {
      const id = backupOf(object);
      if (id === undefined) return (parseWalObject(object)?.segment ?? needed) < needed;
      const start = starts.get(id);
      if (start !== undefined) return start < needed;
      const time = storedAt.get(id) ?? 0;
      // A damaged backup, or one of an abandoned timeline, may still be useful to an operator.
      if (described.has(id)) return oldest !== undefined && time < since.getTime();
      return targetNow.getTime() - time > ABANDONED_MS;
    })
    .map(({ name }) => name)
    .sort((a, b) => Number(b.endsWith("/backup.json")) - Number(a.endsWith("/backup.json")));
}

function backupOf({ name }: StoredObject): string | undefined {
  return /^base\/([^/]+)\//.exec(name)?.[1];
}
