import type { SiteName } from "@holdfast/fleet";
import { HoldfastError } from "@holdfast/fleet/base";
import { backupNames } from "@holdfast/fleet/cluster-objects";
import { newestReport } from "@holdfast/fleet/stored-formats";
import type { BackupRequest } from "@holdfast/postgres-agent/backup-contract";
import { reportsOf } from "../primary-change/request-change.ts";
import { readSiteStatuses } from "../fleet/read-site-statuses.ts";
import {
  sendBackupRequest,
  backedUpStore,
  noBackupStatus,
  placesWithBackups,
  readSiteBackups,
} from "./backup-status.ts";
import type { SiteBackups } from "./backup-status.ts";
import type { FleetPlaces } from "../fleet/site-clusters.ts";
import type { Terminal } from "../terminal/terminal.ts";

export interface RestoreOptions extends Pick<BackupRequest, "toTime" | "from" | "archive" | "inPlace"> {
  readonly site?: string;
  readonly end?: boolean;
  readonly replaceLost?: boolean;
  readonly timeout?: number;
}

export const RESTORE_TIMEOUT_MS = 3_600_000;

/** Asks a site's backup program for a restore, and prints the result and the next steps. */
export async function restoreStore(
  { fleet, places }: FleetPlaces,
  name: string,
  { site, end = false, replaceLost = false, timeout = RESTORE_TIMEOUT_MS, ...restoreOptions }: RestoreOptions,
  terminal: Terminal,
): Promise<void> {
  const { toTime, inPlace = false } = restoreOptions;
  const reports = await readSiteBackups(name, placesWithBackups(fleet, backedUpStore(fleet, name), places));
  // The other sites copy the data from the primary in the register.
  const primary =
    replaceLost || inPlace ? newestReport(reportsOf(name, await readSiteStatuses(places)))?.store.primary : undefined;
  const { place } = choose(
    reports,
    fleet.backups.find(({ store }) => store === name)?.targets ?? [],
    site ?? primary,
    end,
  );
  if (!end) terminal.err(`  ${place.name}: restoring ${name}${toTime === undefined ? "" : ` to ${toTime}`}\n`);
  const request = { kind: end ? "end-restored" : "restore", ...restoreOptions, replacesLost: replaceLost } as const;
  const { answer } = await sendBackupRequest(place, name, request, timeout);
  terminal.out(`${place.name}: ${answer.message}\n`);
  if (answer.state === "failed") terminal.exitWith(1);
  if (answer.state === "failed" || end) return;
  if (inPlace) {
    terminal.out("The other sites now copy it. Each site sets its old data aside: `holdfast status` shows where.\n");
    return;
  }
  const next = replaceLost
    ? `The store's server at ${place.name} now uses the restored data. If \`holdfast status\` doesn't show it as primary within a minute, run:\n  holdfast failover ${name} --to ${place.name} --accept-data-loss --beyond-rpo`
    : `To connect: kubectl --context ${place.context} --namespace ${fleet.application.namespace} port-forward service/${backupNames(name).restored} 5433:5432`;
  terminal.out(
    `${next}\nDelete the restored server when you no longer need it: holdfast restore ${name} --site ${place.name} --end\n`,
  );
}

/** A site with backups on its own volume can restore them without the other sites. */
function choose(
  reports: readonly SiteBackups[],
  targets: readonly SiteName[],
  site: string | undefined,
  end: boolean,
): SiteBackups {
  const answering = reports.filter(({ status }) => status !== undefined);
  if (site !== undefined) {
    const named = reports.find(({ place }) => place.name === site);
    if (named?.status) return named;
    if (named) throw noBackupStatus([named]);
    const hint = `Sites with backups: ${reports.map(({ place }) => place.name).join(", ")}.`;
    throw new HoldfastError([
      { code: "site-unknown", message: `site "${site}" neither takes nor keeps backups of this store`, hint },
    ]);
  }
  const running = answering.find(({ status }) => status?.restored !== undefined);
  const nearest = targets.map((target) => answering.find(({ place }) => place.name === target)).find(Boolean);
  const chosen = (end ? running : undefined) ?? nearest ?? answering[0];
  if (chosen === undefined) throw noBackupStatus(reports);
  return chosen;
}
