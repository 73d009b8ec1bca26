import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { formatLsn } from "../replication/lsn.ts";
import { readArchive, SEGMENT_BYTES, type Archive, type BaseBackup } from "./archive.ts";
import { expired } from "./retention.ts";
import { isDue, previousRuns } from "./schedule.ts";
import type { StoredObject } from "./targets/target.ts";

const HOUR_MS = 3_600_000;
const START = Date.UTC(2026, 2, 1);
/** Every six hours. */
const SCHEDULE = "0 */6 * * *";
const PERIOD_MS = 6 * HOUR_MS;
const KEEP = 4;

/** The last time but three at which a backup was due, before `now`. */
function promisedSince(now: Date): Date {
  return new Date((Math.ceil(now.getTime() / PERIOD_MS) - KEEP) * PERIOD_MS);
}

type Fault =
  | "none"
  | "backup-fails"
  | "backup-by-hand"
  | "wal-lost"
  | "clock-jumps"
  | "clock-returns"
  | "target-clock-jumps"
  | "deletion-ends-early";

/** An archive in a simulated world: an hour has one segment, whose number is the hour. */
class World {
  readonly objects = new Map<string, StoredObject>();
  readonly backups = new Map<string, BaseBackup>();
  hour = 0;
  clockOffMs = 0;
  targetOffMs = 0;

  get trueNow(): Date {
    return new Date(START + this.hour * HOUR_MS);
  }
  get now(): Date {
    return new Date(this.trueNow.getTime() + this.clockOffMs);
  }

  put(name: string): void {
    this.objects.set(name, { name, bytes: 1, modifiedAt: new Date(this.trueNow.getTime() + this.targetOffMs) });
  }

  takeBackup(): void {
    const id = `${this.hour}-${this.objects.size}`;
    const start = formatLsn(BigInt(this.hour) * SEGMENT_BYTES);
    const time = this.now.toISOString();
    const backup = {
      format: 1,
      timeline: 1,
      id,
      start,
      end: start,
      startedAt: time,
      endedAt: time,
    } as unknown as BaseBackup;
    this.backups.set(id, { ...backup, end: formatLsn(BigInt(this.hour) * SEGMENT_BYTES + 8n) });
    this.put(`base/${id}/base.tar.gz.000001`);
    this.put(`base/${id}/backup.json`);
  }

  archive(): Archive {
    const complete = [...this.backups.values()].filter(({ id }) => this.objects.has(`base/${id}/backup.json`));
    return readArchive([...this.objects.values()], complete);
  }

  /** The hours that can be restored. */
  restorable(): ReadonlySet<number> {
    const hours = new Set<number>();
    for (const { id } of this.archive().backups) {
      if (!this.objects.has(`base/${id}/base.tar.gz.000001`)) throw new Error(`${id} is listed, but lacks its part`);
      const first = parseInt(id);
      for (let hour = first; this.objects.has(walOf(hour)); hour += 1) hours.add(hour);
    }
    return hours;
  }
}

function walOf(hour: number): string {
  const hex = (value: number) => value.toString(16).toUpperCase().padStart(8, "0");
  return `wal/00000001${hex(Math.floor(hour / 256))}${hex(hour % 256)}.gz`;
}

describe("retention", () => {
  it("keeps every moment that was promised, whatever fails and however clocks jump", () => {
    const faults = fc.array(
      fc.tuple(
        fc.constantFrom<Fault>(
          "none",
          "none",
          "none",
          "backup-fails",
          "backup-by-hand",
          "wal-lost",
          "clock-jumps",
          "clock-returns",
          "target-clock-jumps",
          "deletion-ends-early",
        ),
        fc.integer({ min: -9_000, max: 9_000 }),
      ),
      { minLength: 24, maxLength: 72 },
    );
    let deleted = 0;
    fc.assert(
      fc.property(faults, (hours) => {
        const world = new World();
        let last: Date | undefined;
        for (const [fault, size] of hours) {
          world.hour += 1;
          if (fault !== "wal-lost") world.put(walOf(world.hour));
          // One clock can be compared with the other, so long as they aren't wrong alike.
          if (fault === "clock-jumps" && world.targetOffMs === 0) world.clockOffMs = size * 60_000;
          if (fault === "target-clock-jumps" && world.clockOffMs === 0) world.targetOffMs = size * 60_000;
          if (fault === "clock-returns") world.clockOffMs = world.targetOffMs = 0;
          if (fault === "backup-by-hand") world.takeBackup();
          if (fault !== "backup-fails" && isDue(SCHEDULE, last, world.now)) {
            world.takeBackup();
            last = world.now;
          }
          const before = world.restorable();
          const names = expired({
            archive: world.archive(),
            objects: [...world.objects.values()],
            keep: KEEP,
            promisedSince,
            now: world.now,
            targetNow: new Date(world.trueNow.getTime() + world.targetOffMs),
          });
          for (const name of fault === "deletion-ends-early" ? names.slice(0, Math.abs(size) % 5) : names)
            world.objects.delete(name);
          deleted += names.length;
          const after = world.restorable();
          const promised = promisedSince(world.trueNow).getTime() - START;
          expect([...before].filter((hour) => hour * HOUR_MS >= promised && !after.has(hour))).toEqual([]);
          if (before.size > 0) expect(after.size).toBeGreaterThan(0);
        }
      }),
      { numRuns: 50 },
    );
    expect(deleted).toBeGreaterThan(200);
  });

  const expiredIn = (world: World) =>
    expired({
      archive: world.archive(),
      objects: [...world.objects.values()],
      keep: KEEP,
      promisedSince,
      now: world.now,
      targetNow: world.now,
    });
  const backedUpHourly = (hours: number, clockOffMs = 0): World => {
    const world = Object.assign(new World(), { clockOffMs });
    for (; world.hour < hours; world.hour += 1) {
      world.put(walOf(world.hour));
      world.takeBackup();
    }
    return Object.assign(world, { clockOffMs: 0 });
  };

  it("keeps backups that look old because the clock was behind when they were taken", () => {
    expect(expiredIn(backedUpHourly(10, -100 * HOUR_MS))).toEqual([]);
  });

  it("deletes the parts of a failed backup, even if there is no other", () => {
    const world = new World();
    world.put("base/failed/base.tar.gz.000001");
    world.put("base/slow/base.tar.gz.000001");
    world.hour = 7;
    world.put("base/slow/base.tar.gz.000002");
    expect(expiredIn(world)).toEqual(["base/failed/base.tar.gz.000001"]);
  });

  it("continues after an interruption at any point", () => {
    const all = expiredIn(backedUpHourly(30));
    expect(all.length).toBeGreaterThan(10);
    for (let done = 0; done < all.length; done += 1) {
      const world = backedUpHourly(30);
      for (const name of all.slice(0, done)) world.objects.delete(name);
      expect(world.restorable()).toContain(6);
      expect(expiredIn(world)).toEqual(all.slice(done));
    }
  });
});

it("agrees with cron on how far back the promise reaches", () => {
  for (const minute of [0, 1, 359, 360, 361]) {
    const now = new Date(START + minute * 60_000);
    expect(previousRuns(SCHEDULE, KEEP, now).at(-1)).toEqual(promisedSince(now));
  }
});

it("takes a backup after the clock came back from the future", () => {
  const now = new Date(START);
  expect(isDue("0 2 * * *", new Date(START - HOUR_MS), now)).toBe(false);
  expect(isDue("0 2 * * *", new Date(START - 23 * HOUR_MS), now)).toBe(true);
  expect(isDue("0 2 * * *", new Date(START + 9_000 * HOUR_MS), now)).toBe(true);
});
