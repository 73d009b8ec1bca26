// npm run bench -- backup [MEGABYTES]: how long backups and restores take in a lab, and which writes are missing after both sites lost their data.
import { equal } from "node:assert/strict";
import { randomInt } from "node:crypto";
import { readFile } from "node:fs/promises";
import { loadavg } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { BackupLab } from "../harness/backup-lab.ts";
import { exampleWith, LabSession } from "../harness/lab-session.ts";

/** Half of each row is random hexadecimal text, and half repeats. */
const ROW = "n, sha512(int4send(n))::text || sha512(int4send(-n))::text || repeat('holdfast', 32)";
const ROWS_PER_MB = 1_710;
const COUNT = "select count(*)::int from bulk";

export async function run([megabytes = "1000"]: readonly string[]): Promise<void> {
  const lab = await createLab();
  const store = new BackupLab(lab);
  const rows = Number(megabytes) * ROWS_PER_MB;
  try {
    await lab.up();
    await lab.untilWhole();
    await store.query("create table bulk (id int, content text)");
    for (let done = 0; done < rows; done += 50_000)
      await store.query(
        `insert into bulk select ${ROW} from generate_series(${done + 1}, ${Math.min(rows, done + 50_000)}) n`,
      );
    await store.untilArchived(new Date().toISOString());
    await measure("holdfast backup, both sites at once", () => store.run("backup"));
    console.log((await lab.run("backups", lab.file)).stdout);

    const before = await sleep(1_000, new Date().toISOString());
    await store.query("drop table bulk");
    await measure("restore next to the store", () => store.run("restore", "--to-time", before));
    equal(await store.query(COUNT, "ratings-db-restored"), rows);
    await store.run("restore", "--end");
    await measure("restore in place, until writes work", async () => {
      await store.run("restore", "--to-time", before, "--in-place", "--yes");
      await store.untilWritable();
    });
    equal(await store.query(COUNT), rows);
    await measure("then, until the standby is in sync", () => store.untilReplicated());
    await store.untilArchived(new Date().toISOString());

    const writing = writeUntilLost(store);
    // WAL is archived every 10 s, so the data loss depends on the timing.
    await sleep(randomInt(12_000, 22_000));
    await store.loseVolumes();
    const confirmed = await writing;
    await measure("restore after both volumes were lost, until writes work", () => store.replaceLost());
    equal(await store.query(COUNT), rows);
    const missing = confirmed.slice(Number(await store.query("select count(*) from beats")));
    const seconds = ((confirmed.at(-1) ?? 0) - (confirmed.at(-missing.length - 1) ?? confirmed[0] ?? 0)) / 1000;
    console.log(`missing: ${missing.length} of ${confirmed.length} confirmed writes, the last ${seconds.toFixed(1)} s`);
  } finally {
    await lab.dispose();
  }
}

/** Returns when each write was confirmed. */
async function writeUntilLost(store: BackupLab): Promise<readonly number[]> {
  const client = await store.connect();
  const confirmed: number[] = [];
  await client.query("create table beats ()");
  while (await client.query("insert into beats default values").catch(() => false)) {
    confirmed.push(performance.now());
    await sleep(50);
  }
  return confirmed;
}

/** Uses a long lease. In a lab, the voters share the CPUs with the databases, so a bulk load can stall their renewals. */
async function createLab(): Promise<LabSession> {
  const example = await readFile(exampleWith("postgresql"), "utf8");
  const text = example.replace("rto: 5s", "rto: 60s").replace("whenAlone: continue", "lease: { ttl: 10s }");
  return await LabSession.create({ port: 18_097, text });
}

async function measure(what: string, action: () => Promise<unknown>): Promise<void> {
  const began = performance.now();
  await action();
  console.log(`${what}: ${((performance.now() - began) / 1000).toFixed(1)} s (load ${loadavg()[0]?.toFixed(1) ?? ""})`);
}
