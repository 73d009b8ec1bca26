import { expect, it } from "vitest";
import { folderArchive } from "../testing/folder-archive.ts";
import { readArchives } from "./catalogue.ts";
import { keysFor, seal } from "./sealing.ts";

it("ignores plain objects in an encrypted target", async () => {
  const { target, signal, keys, addBackup } = await folderArchive();
  await addBackup("a", 1, new Date());
  await addBackup("a", 2, new Date(), ".gz");
  const read = async (isEncrypted: boolean) =>
    (await readArchives(target, "db", keysFor({ isEncrypted }, keys), signal))[0]?.catalogue;
  expect(await read(false)).toMatchObject({ backups: [{ id: "1" }, { id: "2" }], runs: [{ last: 2n }] });
  await target.put("db/a/wal/FFFFFFFF.history.gz", await seal(Buffer.alloc(0), { recipients: [] }), signal);
  expect(await read(true)).toMatchObject({ backups: [{ id: "1" }], runs: [{ last: 1n }], newestTimeline: 1 });
});
