import { randomBytes } from "node:crypto";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pino } from "pino";
import { ageIdentity } from "@holdfast/fleet";
import type { ArchiveStatus } from "@holdfast/postgres-agent/backup-contract";
import { tlsEnvironment } from "@holdfast/postgres-agent/testing/tls-files";
import { ArchiveTool } from "../../packages/postgres-agent/src/backup/archive-tool.ts";
import { keysOf, type BackupPlan } from "../../packages/postgres-agent/src/backup/plan.ts";
import { Restorer } from "../../packages/postgres-agent/src/backup/restorer.ts";
import { valueOf } from "../../packages/postgres-agent/src/backup/row-counts.ts";
import { FolderTarget } from "../../packages/postgres-agent/src/backup/targets/folder-target.ts";
import type { BackupTarget } from "../../packages/postgres-agent/src/backup/targets/target.ts";
import type { BackupTool, RestoreOptions } from "../../packages/postgres-agent/src/backup/tool.ts";
import { findBinaries } from "../../packages/postgres-agent/src/server/binaries.ts";
import { parseConfig } from "../../packages/postgres-agent/src/config/config.ts";
import { chooseRunAs } from "../../packages/postgres-agent/src/server/run-as.ts";
import { SECRETS, type AgentFleet, type AgentProcess } from "./postgres-agents.ts";

/** Runs around each request to the target `vault`, for example "put ratings-db/…". */
type Fault = <T>(request: string, send: () => Promise<T>) => Promise<T>;

export type BackupSite = Awaited<ReturnType<typeof startBackups>>;

/** Runs the parts of the backup program for a server in this process, ten times as fast, with folders as targets unless `vault` is given. */
export async function startBackups(
  fleet: AgentFleet,
  server: AgentProcess,
  targets: readonly string[],
  environment: Record<string, string> = {},
  vault?: BackupTarget,
) {
  const folder = join(fleet.folder, `backups-of-${server.name}`);
  mkdirSync(folder, { recursive: true });
  const parsed = parseConfig({
    ...{
      DATA_DIR: folder,
      NODE_NAME: server.name,
      LISTEN_ADDRESS: fleet.serviceAddress,
      DATABASE: "ratings",
      OWNER: "ratings",
    },
    ...{ ...SECRETS, ...tlsEnvironment(fleet.tls), ...environment },
  });
  if (!parsed.ok) throw new Error(parsed.problems.join());
  const { config } = parsed;
  // Far from now, so that no scheduled backup starts during a test.
  const schedule = `0 ${(new Date().getUTCHours() + 12) % 24} * * *`;
  const plan: { -readonly [K in keyof BackupPlan]: BackupPlan[K] } = {
    ...{
      store: "ratings-db",
      server: server.upstream,
      schedule,
      rehearsal: schedule,
      keep: 7,
      recipients: [],
    },
    targets: targets.map((name) => ({
      name,
      kind: "s3",
      container: "",
      encrypted: true,
      secret: "",
      senders: [server.name],
    })),
  };
  const faults: { vault?: Fault | undefined } = {};
  const source = (name: string) => {
    const files = new FolderTarget(join(folder, name));
    const ask: Fault = (request, send) => (name === "vault" && faults.vault ? faults.vault(request, send) : send());
    const target: BackupTarget = {
      put: (...args) => ask(`put ${args[0]}`, () => files.put(...args)),
      get: (object) => ask(`get ${object}`, () => files.get(object)),
      list: (prefix) => ask(`list ${prefix}`, () => files.list(prefix)),
      remove: (object) => ask(`remove ${object}`, () => files.remove(object)),
    };
    return { name, open: () => Promise.resolve((name === "vault" && vault) || target) };
  };
  const keys = await keysOf(ageIdentity(randomBytes(32)), []);
  const runAs = await chooseRunAs(await findBinaries(config), config);
  const log = pino({ level: process.env["BACKUP_LOG"] ?? "silent" });
  const parts = { config, plan, keys, runAs, log, tickMs: 100, onChange: () => undefined };
  const tool: BackupTool = new ArchiveTool(parts, targets.map(source), source(server.name));
  const restorer = new Restorer(parts, tool);
  const ended = new AbortController();
  const { signal } = ended;
  const running = tool.run(signal);

  /** Waits until the status of every target fulfills a condition. */
  async function until(holds: (status: ArchiveStatus) => boolean): Promise<void> {
    for (let tries = 0; !tool.status.every(holds); tries += 1) {
      if (tries > 2_000) throw new Error(`not in time: ${String(holds)}; last: ${JSON.stringify(tool.status)}`);
      await sleep(50);
    }
  }
  await until(({ backups }) => backups.length > 0);
  return {
    ...{ folder, config, plan, keys, faults, tool, restorer, signal, until },
    /** Restores, and returns the answer to a query. */
    restored: async (query: string, order: Partial<RestoreOptions> = {}): Promise<string> => {
      const restored = await tool.restore({ folder: join(folder, "queried"), port: 5434, signal, ...order });
      const client = await restored.connect("ratings", "ratings");
      return await valueOf(client, query).finally(() => client.end().then(restored.stop));
    },
    async close(): Promise<void> {
      ended.abort();
      await Promise.all([running, restorer.close()]);
    },
  };
}

/** Returns a time between the previous commit and the next one. */
export async function now(): Promise<Date> {
  await sleep(2);
  return await sleep(2, new Date());
}
