import { mkdirSync, realpathSync } from "node:fs";
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { findBinaries } from "../server/binaries.ts";
import { callApiServer } from "../control/cluster-api.ts";
import { followSecrets } from "../config/config.ts";
import { createLog } from "../log.ts";
import { chooseRunAs } from "../server/run-as.ts";
import { ArchiveTool } from "./archive-tool.ts";
import type { BackupRequest } from "./contract.ts";
import { renderMetrics } from "./metrics.ts";
import { locate, readSecrets, type BackupPlan } from "./plan.ts";
import { prune } from "./prune.ts";
import { Restorer } from "./restorer.ts";
import { StatusExchange } from "./status-exchange.ts";
import { FolderTarget } from "./targets/folder-target.ts";
import { openTarget } from "./targets/open-target.ts";
import { retrying } from "./targets/retrying-target.ts";
import { createVolumeServer } from "./targets/volume-server.ts";
import type { BackupTool } from "./tool.ts";

const VOLUME_PORT = 9000;
const TICK_MS = 1_000;
const PRUNE_EVERY_MS = 3_600_000;
/** How long the time from another site's clock is valid. Without it, no backups are deleted. */
const CLOCK_FRESH_MS = 300_000;

/**
 * Takes backups of this site's server, stores those of other sites on a volume, and restores and tests backups. It runs as a separate program, so that its
 * failures don't affect the database.
 */
export async function runBackups(environment: NodeJS.ProcessEnv): Promise<void> {
  const log = createLog(environment["NODE_NAME"] ?? "").child({ component: "postgres-backup" });
  const parsed = followSecrets(environment);
  if (!parsed.ok) throw new Error(`invalid configuration: ${parsed.problems.join("; ")}`);
  mkdirSync(parsed.config.dataFolder, { recursive: true });
  const config = Object.assign(parsed.config, { dataFolder: realpathSync(parsed.config.dataFolder) });
  process.chdir(config.dataFolder);
  const plan = JSON.parse(environment["BACKUP_PLAN"] ?? "") as BackupPlan;
  const { keys, volumeKey } = await readSecrets(environment["BACKUP_ACCESS_DIR"] ?? "", plan);

  const volume = new FolderTarget(join(config.dataFolder, "archive"));
  await volume.clean();
  let remoteTime: { readonly time: Date; readonly at: number } | undefined;
  let metrics = (): string => "";
  const api = createVolumeServer(
    volume,
    () => volumeKey,
    () => config.tls,
    {
      onFailure: (error) => log.error({ error: String(error) }, "the backup volume failed"),
      onTime: (time) => (remoteTime = { time, at: performance.now() }),
      metrics: () => metrics(),
    },
  );
  api.listen(VOLUME_PORT, config.listenAddress);
  await once(api, "listening");

  const ended = new AbortController();
  const { signal } = ended;
  process.once("SIGTERM", () => ended.abort()).once("SIGINT", () => ended.abort());
  const exchange = new StatusExchange(
    (method, body) => callApiServer(environment, method, environment["BACKUP_MAP"] ?? "", body),
    config.nodeName,
    log,
  );
  const targets = plan.targets.map((target) => ({
    name: target.name,
    isEncrypted: target.kind === "site" || target.encrypted,
    open: () => retrying(() => openTarget(locate(target, volumeKey, () => config.tls.authorities)), TICK_MS),
  }));
  const runAs = await chooseRunAs(await findBinaries(config), config);
  const parts = { config, plan, runAs, keys, log, tickMs: TICK_MS, onChange: exchange.changed };
  const tool = new ArchiveTool(parts, targets, { name: config.nodeName, open: () => Promise.resolve(volume) });
  const restorer = new Restorer(parts, tool);
  // Free the disk space of an interrupted restore.
  await restorer.endRestored();
  const status = () => ({ targets: tool.status, ...restorer.status });
  metrics = () => renderMetrics(plan.store, status());
  const running = tool.run(signal);
  log.info({ targets: targets.map(({ name }) => name) }, "the backup program has started");

  const otherClock = (): Promise<Date | undefined> => {
    const ageMs = performance.now() - (remoteTime?.at ?? -Infinity);
    return Promise.resolve(
      remoteTime && ageMs < CLOCK_FRESH_MS ? new Date(remoteTime.time.getTime() + ageMs) : undefined,
    );
  };
  let prunedAt = performance.now();
  while (!signal.aborted) {
    parsed.refresh();
    if (plan.rehearsal !== undefined) restorer.rehearseWhenDue(plan.rehearsal, signal);
    if (performance.now() - prunedAt > PRUNE_EVERY_MS) {
      prunedAt = performance.now();
      await prune(volume, { ...plan, keys }, otherClock, log, signal);
    }
    await exchange.exchange(status());
    exchange.executeRequest((request) => executeRequest(request, tool, restorer, signal));
    await sleep(TICK_MS, undefined, { signal }).catch(() => undefined);
  }
  api.close();
  api.closeAllConnections();
  await Promise.all([running, restorer.close()]);
}

/** Executes a request. Resolves with a description of the result. */
async function executeRequest(
  request: BackupRequest,
  tool: BackupTool,
  restorer: Restorer,
  signal: AbortSignal,
): Promise<string> {
  switch (request.kind) {
    case "backup":
      return `backed up to ${(await tool.takeNow(signal)).join(", ")}`;
    case "restore":
      return await restorer.restore(request);
    case "end-restored":
      return await restorer.endRestored();
    case "rehearse":
      return await restorer.rehearse(signal);
  }
}
