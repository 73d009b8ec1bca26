import type { Log } from "../log.ts";
import { endOf, readArchives } from "./catalogue.ts";
import type { BackupPlan } from "./plan.ts";
import { CLOCK_SKEW_MAX_MS, expired } from "./retention.ts";
import { previousRuns } from "./schedule.ts";
import type { Keys } from "./sealing.ts";
import type { BackupTarget } from "./targets/target.ts";

/** Object that is written to read the time of the target's clock. */
const CLOCK = "clock.partial";

/** Reads a second clock, because ours may be wrong. Returns undefined if it can't be read now. */
export type OtherClock = (target: BackupTarget, signal: AbortSignal) => Promise<Date | undefined>;

export const clockOfTarget: OtherClock = async (target, signal) => {
  // An empty object can be written even if the target is full.
  await target.put(CLOCK, Buffer.alloc(0), signal);
  return (await target.list(CLOCK, signal))[0]?.modifiedAt;
};

/** Deletes expired objects from all archives of the store. Never rejects: after a failure, the next run continues. */
export async function prune(
  target: BackupTarget,
  { store, schedule, keep, keys }: Pick<BackupPlan, "store" | "schedule" | "keep"> & { readonly keys: Keys },
  otherClock: OtherClock,
  log: Log,
  signal: AbortSignal,
): Promise<void> {
  if (target.remove === undefined) return;
  try {
    const archives = await readArchives(target, store, keys, signal);
    for (const { target: archive, catalogue } of archives.filter((each) => !each.catalogue.lacksHistory)) {
      const targetNow = await otherClock(archive, signal);
      if (targetNow === undefined) return;
      if (Math.abs(targetNow.getTime() - Date.now()) > CLOCK_SKEW_MAX_MS)
        throw new Error(`the clocks differ: the other one shows ${targetNow.toISOString()}`);
      // If a restore replaced the database, only its last backup is kept beyond the retention period.
      const isReplaced = archives.some(
        ({ catalogue: other }) => other.backups.length >= keep && endOf(other) > endOf(catalogue),
      );
      const old = expired({
        archive: catalogue,
        objects: catalogue.objects,
        keep: isReplaced ? 1 : keep,
        promisedSince: (time) => previousRuns(schedule, keep, time).at(-1) ?? new Date(0),
        now: new Date(),
        targetNow,
      });
      for (const name of old) await archive.remove?.(name, signal);
      if (old.length > 0) log.info({ objects: old.length }, "deleted backups that are no longer needed");
    }
  } catch (error) {
    if (!signal.aborted) log.warn({ error: String(error) }, "can't delete old backups");
  }
}
