import { pino } from "pino";
import { expect, it } from "vitest";
import { folderArchive } from "../testing/folder-archive.ts";
import { readArchives } from "./catalogue.ts";
import { clockOfTarget, prune, type OtherClock } from "./prune.ts";

const DAY_MS = 86_400_000;
const ALL = { new: "1 2 3 4 / WAL 1-4", old: "1 2 3 4 / WAL 1-4" };

/** Prunes the archives of a replaced and a current database, each with four daily backups. Returns what is left. */
async function pruned(keep: number, clock: OtherClock, hasDamagedHistory = false) {
  const { target, signal, keys, addBackup } = await folderArchive();
  for (const number of [1, 2, 3, 4]) {
    await addBackup("old", number, new Date(Date.now() - (30 - number) * DAY_MS));
    await addBackup("new", number, new Date(Date.now() - (20 - number) * DAY_MS));
  }
  if (hasDamagedHistory) await target.put("db/new/wal/00000002.history.gz.age", Buffer.from("damaged"), signal);
  await prune(target, { store: "db", schedule: "0 2 * * *", keep, keys }, clock, pino({ level: "silent" }), signal);
  const archives = await readArchives(target, "db", keys, signal);
  return Object.fromEntries(
    archives.map(({ id, catalogue: { backups, runs, objects } }) => {
      expect(objects.filter(({ name }) => name.startsWith("base/"))).toHaveLength(2 * backups.length);
      const wal = runs.map(({ first, last }) => `${first}-${last}`).join(" ");
      return [id, `${backups.map((backup) => backup.id).join(" ")} / WAL ${wal}`];
    }),
  );
}

it("keeps `keep` backups of the current database, and the last one of a replaced database", async () => {
  expect(await pruned(2, clockOfTarget)).toEqual({ new: "3 4 / WAL 3-4", old: "4 / WAL 4-4" });
});

it("keeps the backups of a replaced database until the current one has enough", async () => {
  expect(await pruned(5, clockOfTarget)).toEqual(ALL);
});

it("deletes nothing if the second clock is missing or differs", async () => {
  expect(await pruned(2, () => Promise.resolve(undefined))).toEqual(ALL);
  expect(await pruned(2, () => Promise.resolve(new Date(Date.now() + DAY_MS)))).toEqual(ALL);
});

it("deletes nothing from an archive whose timeline history can't be read", async () => {
  expect(await pruned(2, clockOfTarget, true)).toMatchObject({ new: ALL.new });
});
