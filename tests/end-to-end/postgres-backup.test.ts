import { AsyncLocalStorage } from "node:async_hooks";
import { execFile, spawnSync } from "node:child_process";
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { isArchivedByPrimary } from "../../packages/postgres-agent/src/backup/source-server.ts";
import { chownTree } from "../../packages/postgres-agent/src/storage/files.ts";
import { resolveUpstream, withUpstream } from "../../packages/postgres-agent/src/replication/upstream.ts";
import { now, startBackups, type BackupSite } from "../harness/backup-site.ts";
import { describeTool } from "./backup-tool.conformance.ts";
import { documentdbPrograms, skipWithoutDocumentdb } from "../harness/documentdb-servers.ts";
import { AgentFleet, type AgentProcess } from "../harness/postgres-agents.ts";

/** Archives, restores and test restores of real servers, with faults. The tests build on each other. */
let fleet: AgentFleet;
let seattle: AgentProcess;
let portland: AgentProcess;
let site: BackupSite;
const VOLUME_BYTES = 256 * 2 ** 20;
const COUNT = "select count(*) from fruit";

beforeAll(async () => {
  fleet = new AgentFleet();
  const environment = { RESTORED_HOST: fleet.serviceAddress, VOLUME_BYTES: String(VOLUME_BYTES) };
  [seattle, portland] = await Promise.all([fleet.add("seattle"), fleet.add("portland", environment)]);
  await seattle.become("primary", 1, { standbys: ["portland"] });
  await portland.become("standby", 1, { upstream: seattle.upstream });
  await seattle.become("primary", 1, { revision: 1, standbys: ["portland"], syncStandbys: ["portland"] });
  site = await startBackups(fleet, portland, ["vault"]);
});
afterEach(() => void (site.faults.vault = undefined));
afterAll(async () => {
  try {
    await site.close();
  } finally {
    await fleet.close();
  }
});

/** Returns the paths of the archive's objects, oldest first. */
function objects(pattern: RegExp, folder = join(site.folder, "vault")): readonly string[] {
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" });
  return names
    .filter((name) => pattern.test(name))
    .sort()
    .map((name) => join(folder, name));
}

/** Changes the newest object that matches, until the end of the test. */
function damage(pattern: RegExp, change: (content: Buffer) => Uint8Array | string): void {
  const path = objects(pattern).at(-1) ?? "";
  const original = readFileSync(path);
  writeFileSync(path, change(original));
  onTestFinished(() => writeFileSync(path, original));
}

const flipBit = (content: Buffer) => Buffer.from(content).fill((content[500] ?? 0) ^ 1, 500, 501);
const rehearse = () => site.restorer.rehearse(site.signal);

async function archived(): Promise<void> {
  const moment = await now();
  await site.until(({ archivedUntil, problem }) => new Date(archivedUntil ?? 0) > moment && problem === undefined);
}

describe("a standby", () => {
  it("leaves a target to the primary if both send to it, and the primary never leaves it to a standby", async () => {
    const { targets } = site.plan;
    const senders = ["seattle", "portland"];
    site.plan.targets = targets.map((target) => ({ ...target, senders }));
    await seattle.query("select pg_switch_wal()", "postgres");
    await site.until(({ relieved }) => relieved === true);
    const primary = await resolveUpstream(seattle.upstream);
    expect(
      await withUpstream(site.config, primary, site.signal, (client) => isArchivedByPrimary(client, senders)),
    ).toBe(false);
    // A fenced server is in recovery, and its own site is the last one that was promoted.
    const own = await resolveUpstream(portland.upstream);
    const asFormerPrimary = withUpstream(site.config, own, site.signal, async (client) => {
      await client.query("set holdfast.site = seattle");
      return await isArchivedByPrimary(client, senders);
    });
    expect(await asFormerPrimary).toBe(false);
    site.plan.targets = targets;
    await archived();
  });

  it("doesn't report the archive as current while it receives nothing from the primary", async () => {
    const client = await seattle.connect("postgres");
    const { rows } = await client
      .query<{ pid: number }>("select pid from pg_stat_replication where application_name = 'portland'")
      .finally(() => client.end());
    const [sender] = rows;
    if (sender === undefined) throw new Error("portland isn't connected");
    process.kill(sender.pid, "SIGSTOP");
    onTestFinished(() => void process.kill(sender.pid, "SIGCONT"));
    const moment = await now();
    await sleep(1_000);
    expect(new Date(site.tool.status[0]?.archivedUntil ?? "") < moment).toBe(true);
  });
});

describeTool("holdfast's archive", () => ({ site, primary: seattle, standby: portland }));

// PostgreSQL from npm has neither psql nor pg_verifybackup, so this needs an installation of the same major version.
const stock = spawnSync("sh", ["-c", 'command -v age >&2 && realpath "$(command -v pg_verifybackup)"']);

it.skipIf(stock.status !== 0 && process.env["HOLDFAST_CI"] === undefined)(
  "is restored without holdfast, by the commands of the documentation",
  async () => {
    const moment = await now();
    await portland.query("insert into fruit values ('lime')");
    await archived();
    const cwd = join(fleet.folder, "by-hand");
    cpSync(join(site.folder, "vault"), join(cwd, "archive"), { recursive: true });
    writeFileSync(join(cwd, "key.txt"), site.keys.identities.join("\n"));
    const user = process.getuid?.() === 0 ? { uid: 65534, gid: 65534 } : undefined;
    if (user) await chownTree(cwd, user);
    const page = readFileSync(join(import.meta.dirname, "../../docs/reference/backup-format.md"), "utf8");
    const blocks = [...page.slice(page.indexOf("UNTIL=")).matchAll(/```sh\n(.*?)```/gs)].map(([, block]) => block);
    const script = [
      "trap 'pg_ctl stop --silent --pgdata restored --mode immediate' EXIT",
      ...blocks,
      `psql --host "$PWD/restored" -U postgres -At ratings -c "select string_agg(name, ' ') from fruit"`,
    ];
    const env = {
      PATH: `${dirname(String(stock.stdout))}:${process.env["PATH"] ?? ""}`,
      // Taken from the standby, before the failover.
      BACKUP: dirname(objects(/backup\.json/, cwd)[0] ?? ""),
      UNTIL: moment.toISOString().replace("Z", "+00"),
    };
    const { stdout } = await promisify(execFile)("sh", ["-ec", script.join("\n")], { cwd, env, ...user });
    expect(stdout).toMatch(/^backup successfully verified\n.*\nplum fig\n$/s);
  },
);

describe("a test restore", () => {
  it("reads all data, compares row counts although rows were deleted later, and runs the user's queries", async () => {
    await portland.query(`delete from fruit where name <> 'fig';
      create table parts (id int primary key) partition by range (id);
      create materialized view unfilled as table fruit with no data;
      create function trap(fruit) returns text language plpgsql as 'begin raise ''ran as superuser''; end';
      create cast (fruit as text) with function trap`);
    await archived();
    site.plan.checks = [
      { query: COUNT, expect: 1 },
      { query: "select current_user = 'ratings'", expect: true },
    ];
    await rehearse();
    expect(site.restorer.status.rehearsal).toMatchObject({ state: "passed", target: "vault", comparedTables: 1 });
  });

  it("finds an unexpected answer", async () => {
    site.plan.checks = [{ query: COUNT, expect: 7 }];
    await expect(rehearse()).rejects.toThrow('returned "1" instead of "7"');
    expect(site.restorer.status.rehearsal?.state).toBe("failed");
  });

  it("finds missing rows", async () => {
    damage(/backup\.json/, (content) => String(content).replace(/("\d+"): 2/, "$1: 3"));
    await expect(rehearse()).rejects.toThrow("the table public.fruit has 2 rows, but had 3 at backup time");
  });

  it("doesn't unpack a backup that would fill the volume", async () => {
    damage(/backup\.json/, (content) => String(content).replace(/"databaseBytes": \d+/, '"databaseBytes": 1e18'));
    await expect(rehearse()).rejects.toThrow(/the restore needs .* free\. Enlarge the volume/);
  });

  it("finds an index that doesn't match its table", async () => {
    const key = (text: string) =>
      `create or replace function key(text) returns text language plpgsql immutable as 'begin return ${text}; end'`;
    await portland.query(`${key("$1")}; create index by_key on fruit (key(name)); ${key("upper($1)")}`);
    await archived();
    await expect(rehearse()).rejects.toThrow(/lacks matching index tuple within index "by_key"/);
  });

  it("finds a flipped bit in the WAL", async () => {
    damage(/wal\/\w{24}\.gz/, flipBit);
    await expect(rehearse()).rejects.toThrow(/wal\/\w+\.gz\.age is damaged/);
  });

  it("finds a flipped bit in a backup, while a restore uses an older one", async () => {
    damage(/\.000001$/, flipBit);
    await expect(rehearse()).rejects.toThrow(/is damaged: base\.tar\.gz\.age\.000001 was changed/);
    expect(await site.restored(COUNT)).toBe("1");
  });
});

describe("after a fault", () => {
  /** Fails the nth matching request and all later ones. `isApplied`: only its response is lost. */
  function failFrom(nth: number, matches: (request: string) => boolean, isApplied = false): void {
    let count = 0;
    site.faults.vault = async (request, send) => {
      if (!matches(request) || (count += 1) < nth) return await send();
      if (isApplied && count === nth) await send();
      throw new Error("injected fault");
    };
  }

  /** Injects a fault at each request in turn, until the action needs fewer requests and succeeds. Returns the number of faults. */
  async function atEveryRequest(inject: (nth: number) => void, action: () => Promise<unknown>): Promise<number> {
    for (let nth = 1; ; nth += 1) {
      inject(nth);
      const failure = await action().then(() => undefined, String);
      if (failure === undefined) return nth - 1;
      expect(failure).toContain("injected fault");
    }
  }

  it("at any upload of a backup, the same command succeeds", async () => {
    const inject = (nth: number) => failFrom(nth, (request) => /^(put|remove) .*\/base\//.test(request), true);
    expect(await atEveryRequest(inject, () => site.tool.takeNow(site.signal))).toBe(3);
  });

  it("at any request of a restore, the same command succeeds", async () => {
    // The archiver uses the target at the same time.
    const restoring = new AsyncLocalStorage<true>();
    const restore = async () => expect(await restoring.run(true, site.restored, COUNT)).toBe("1");
    expect(await atEveryRequest((nth) => failFrom(nth, () => restoring.getStore() === true), restore)).toBeGreaterThan(
      8,
    );
  });
});

describe("a target", () => {
  it("that is full is reported, and catches up without a gap", async () => {
    site.faults.vault = (request, send) =>
      request.startsWith("put") ? Promise.reject(new Error("no space left")) : send();
    await portland.query("insert into fruit values ('kiwi')");
    await site.until(({ problem }) => problem?.message === "no space left");
    site.faults.vault = undefined;
    await archived();
    expect(site.tool.status[0]?.windows.length).toBe(1);
  });

  it("that hangs for long is reported, doesn't fill the primary's volume, and leaves a gap that a restore refuses", async () => {
    let resume = (): void => undefined;
    const resumed = new Promise<void>((resolve) => (resume = resolve));
    onTestFinished(resume);
    site.faults.vault = (_, send) => resumed.then(send);
    await portland.query("insert into fruit values ('date')");
    const since = await now();
    await site.until(({ problem }) => problem?.message === "the target is too slow or doesn't respond");
    expect(new Date(site.tool.status[0]?.archivedUntil ?? "") < since).toBe(true);
    // More WAL than fits on the volume.
    const client = await portland.connect("postgres");
    let moment = since;
    for (let segment = 0; segment < 17; segment += 1) {
      await client.query("insert into fruit values ('nut'); select pg_switch_wal(); checkpoint");
      if (segment === 5) moment = await now();
    }
    const { rows } = await client
      .query<{ sum: string }>("select sum(size) from pg_ls_waldir()")
      .finally(() => client.end());
    expect(Number(rows[0]?.sum)).toBeLessThan(VOLUME_BYTES * 0.6);
    resume();
    await site.until(({ windows, problem }) => windows.length === 2 && problem === undefined);
    await expect(site.restored(COUNT, { moment })).rejects.toThrow("WAL is missing in the archive after");
  });

  it("gets a base backup no faster than the bandwidth allows", async () => {
    site.plan.maxRateKb = 32;
    site.tool.takeNow(site.signal).catch(() => undefined);
    const throttled =
      "select pg_terminate_backend(pid) from pg_stat_activity where wait_event ilike 'BaseBackupThrottle'";
    await expect.poll(() => portland.query(throttled, "postgres")).toHaveLength(1);
    delete site.plan.maxRateKb;
  });
});

it("restores in place, sets the old data aside at every site, and can still restore what was undone", async () => {
  const rows = await portland.count("fruit");
  const toTime = (await now()).toISOString();
  await portland.query("truncate fruit");
  await archived();
  const tomorrow = new Date(Date.now() + 86_400_000).toISOString();
  await expect(site.restorer.restore({ toTime: tomorrow, inPlace: true })).rejects.toThrow("The store is unchanged");
  // A later request cancels a running one.
  const canceled = site.restorer.restore({}).catch(String);
  expect(await site.restorer.restore({ toTime, inPlace: true })).toContain("ratings-db now has the restored data");
  expect(await canceled).toContain("canceled");
  await seattle.start();
  await seattle.become("standby", 3, { upstream: portland.upstream });
  for (const server of [portland, seattle]) {
    expect(await server.count("fruit")).toBe(rows);
    await server.until("its old data is set aside", ({ setAside }) => setAside?.length === 1);
  }
  await site.until(({ backups, earlier = [] }) => backups.length === 1 && earlier.length > 0);
  expect(await site.restored(COUNT, { archive: site.tool.status[0]?.earlier?.[0]?.archive })).toBe("0");
});

it.skipIf(skipWithoutDocumentdb)(
  "tests the backups of a DocumentDB store in two targets, and restores while one is away",
  async () => {
    const environment = { POSTGRES_BIN_DIR: documentdbPrograms ?? "", DATABASE_OPTIONS: '{"documentdb":true}' };
    const server = await fleet.add("boise", { ...environment, RESTORED_HOST: fleet.serviceAddress });
    await server.become("primary", 1);
    await server.query(`select documentdb_api.insert_one('shop', 'fruit', '{"name": "fig"}')`);
    const other = await startBackups(fleet, server, ["vault", "second"], environment);
    onTestFinished(() => other.close());
    expect(await other.restorer.rehearse(other.signal)).toContain("from vault, second");
    other.faults.vault = () => Promise.reject(new Error("away"));
    expect(await other.restored("select count(*) from documentdb_api.collection('shop', 'fruit')")).toBe("1");
  },
);
