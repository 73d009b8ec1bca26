import { expect, it } from "vitest";
import { segmentName } from "../replication/base-backup/wal-messages.ts";
import { formatLsn } from "../replication/lsn.ts";
import { backupsFor, isContinuous, readArchive, SEGMENT_BYTES, type BaseBackup } from "./archive.ts";
import { chooseArchive, findConflictingArchive } from "./catalogue.ts";

const at = (segment: number) => BigInt(segment) * SEGMENT_BYTES + 99n;
const wal = (timeline: number, segment: number, partial = "", bytes = 1) => ({
  name: `wal/${segmentName(timeline, at(segment), SEGMENT_BYTES)}${partial}.gz`,
  bytes,
  modifiedAt: new Date(0),
});
const backup = (segment: number, time = segment) => {
  const [start, endedAt] = [formatLsn(at(segment)), new Date(time).toISOString()];
  return { timeline: 1, start, end: start, endedAt } as BaseBackup;
};

it("finds the gap after a segment that was never completed", () => {
  expect(isContinuous(readArchive([wal(1, 1, ".partial"), wal(1, 2)], [backup(1)]))).toBe(false);
  expect(isContinuous(readArchive([wal(1, 1), wal(1, 1, ".partial"), wal(1, 2)], [backup(1)]))).toBe(true);
});

it("ignores what a former primary archived after a forced failover", () => {
  const objects = [wal(1, 1), wal(1, 2), wal(1, 3), wal(2, 2, ".partial")];
  const archive = readArchive(objects, [backup(1), backup(3)], { newest: 2, history: [{ timeline: 1, end: at(2) }] });
  expect(backupsFor(archive, undefined)).toEqual([backup(1)]);
  expect(archive.runs).toMatchObject([{ first: 1n, last: 2n }]);
});

it("restores the database that the store had at the time, from the copy with the most WAL", () => {
  const copy = (id: string, time: number, bytes: number) => {
    const archive = readArchive([wal(1, 1, ".partial", bytes)], [backup(1, time)]);
    return { id, catalogue: { ...archive, objects: [], newestTimeline: 1, lacksHistory: false } };
  };
  const copies = [copy("old", 10, 500), copy("old", 9, 600), copy("new", 20, 1)];
  expect(chooseArchive(copies, new Date(15))).toBe(copies[1]);
  expect(chooseArchive(copies, undefined)).toBe(copies[2]);
  expect(chooseArchive(copies, new Date(5))).toBeUndefined();
});

it("notices that the store went on with its old database after a restore", () => {
  const database = (id: string, backupAt: number, walAt: number) => {
    const archive = readArchive([{ ...wal(1, 1), modifiedAt: new Date(walAt) }], [backup(1, backupAt)]);
    return { id, catalogue: { ...archive, objects: [], newestTimeline: 1, lacksHistory: false } };
  };
  const restored = database("restored", 20, 25);
  expect(findConflictingArchive([database("old", 10, 19), restored], restored, undefined)).toBeUndefined();
  expect(findConflictingArchive([database("old", 10, 90), restored], restored, undefined)?.id).toBe("old");
  expect(findConflictingArchive([database("old", 10, 90), restored], restored, new Date(22))).toBeUndefined();
});
