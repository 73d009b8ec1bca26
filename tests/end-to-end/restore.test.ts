import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { BackupLab } from "../harness/backup-lab.ts";
import type { LabSession } from "../harness/lab-session.ts";
import { now } from "../harness/backup-site.ts";
import { createTolerantLab } from "../harness/tolerant-lab.ts";

/** Two sites restart and copy their data, which can take minutes on a busy machine. */
const TIMEOUT_MS = 400_000;

/** Runs the user's commands against a lab. */
describe("backups of the ratings application", { timeout: TIMEOUT_MS }, () => {
  let lab: LabSession;
  let store: BackupLab;
  let before: string;

  beforeAll(async () => {
    lab = await createTolerantLab(18_092, { backups: true });
    store = new BackupLab(lab);
    await lab.up();
    await lab.untilWhole();
    await store.untilArchived();
  }, TIMEOUT_MS);
  afterAll(() => lab.dispose());

  it("are restored to the moment before a table was dropped, while the store goes on (R83, R97, R98)", async () => {
    await store.query("create table lists as select 'before' as name");
    before = (await now()).toISOString();
    await store.query("drop table lists");
    expect(await store.run("restore", "--to-time", before)).toContain("ratings-db-restored");
    expect(await store.query("select name from lists", "ratings-db-restored")).toBe("before");
    await store.run("restore", "--end");
    expect((await lab.run("backups", lab.file)).stdout).toContain("can restore any time from");
  });

  it("bring a store back whose data is lost at both sites (R89, R96)", async () => {
    await store.query("create table lists as select 'last' as name");
    await store.run("backup");
    await store.loseVolumes();
    await store.replaceLost();
    await store.untilReplicated();
    expect(await store.query("select name from lists")).toBe("last");
  });

  it("replace the data of the running store after a confirmation", async () => {
    const inPlace = ["--to-time", before, "--in-place"];
    await expect(store.run("restore", ...inPlace)).rejects.toThrow("needs a confirmation");
    await store.run("restore", ...inPlace, "--yes");
    await store.untilWritable();
    expect(await store.query("select name from lists")).toBe("before");
  });
});
