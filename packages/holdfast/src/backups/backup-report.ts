import type { ArchiveStatus, BackupStatus } from "@holdfast/postgres-agent/backup-contract";
import type { StoreBackups } from "./backup-status.ts";

/** A backup program reports every 15 seconds. The margin allows for clock skew. */
const STALE_MS = 120_000;

export interface BackupLine {
  readonly store: string;
  readonly healthy: boolean;
  readonly text: string;
}

/** One line for each archive and each test restore, for `holdfast status`. */
export function summarizeBackups(stores: readonly StoreBackups[], now: Date): readonly BackupLine[] {
  return stores.flatMap(({ store, sites }) =>
    sites.flatMap(({ status }) => {
      if (status === undefined) return [];
      const archives = status.targets
        .filter(({ target, relieved }) => relieved !== true || !isArchived(target, sites))
        .map((archive) => {
          const { target, archivedUntil, backups, relieved } = archive;
          const behind = relieved
            ? "BEHIND: no site reports that it archives to this target"
            : behindText(status, archive, now);
          const state =
            archivedUntil === undefined || backups.length === 0 ? "starting" : `archived until ${time(archivedUntil)}`;
          return { store, healthy: behind === undefined, text: `${status.site} -> ${target}: ${behind ?? state}` };
        });
      const healthy = status.rehearsal?.state === "passed";
      return [...archives, ...rehearsalLines(status).map((text) => ({ store, healthy, text }))];
    }),
  );
}

function isArchived(name: string, sites: StoreBackups["sites"]): boolean {
  return sites.some(({ status }) => status?.targets.some(({ target, relieved }) => target === name && !relieved));
}

function behindText({ at }: BackupStatus, { archivedUntil, problem }: ArchiveStatus, now: Date): string | undefined {
  const message = now.getTime() - Date.parse(at) > STALE_MS ? "the backup pod has stopped reporting" : problem?.message;
  const [since = at] = [archivedUntil ?? at, problem?.since ?? at].sort();
  return (
    message && `BEHIND since ${time(since)} (${Math.round((now.getTime() - Date.parse(since)) / 1000)} s): ${message}`
  );
}

function rehearsalLines({ site, rehearsal }: BackupStatus): readonly string[] {
  if (rehearsal === undefined) return [];
  const { state, at, rows = 0, tables = 0, comparedTables = 0, tookMs = 0, message = "" } = rehearsal;
  const read = `read ${rows} rows of ${tables} tables in ${Math.ceil(tookMs / 1000)} s; ${comparisonText(comparedTables, tables)}`;
  return [`test restore at ${site}: ${state} ${time(at)}: ${state === "passed" ? read : message}`];
}

/** A backup has no row count for a table that was empty, took too long to count, or isn't in the application's database. */
function comparisonText(compared: number, tables: number): string {
  if (compared === 0) return "skipped comparing row counts, because the backup recorded none";
  if (compared >= tables) return "compared all row counts";
  return `compared ${compared} of ${tables} row counts, because the backup recorded no others`;
}

/** One block per archive: the times that can be restored, and current problems. */
export function formatBackups(stores: readonly StoreBackups[], now: Date): string {
  if (stores.length === 0) return "The fleet file configures no PostgreSQL backups.\n";
  return stores
    .map(({ store, sites }) => {
      const lines = sites.flatMap(({ place, status, lost }) =>
        status === undefined ? [`  ${place.name}: no report (${lost?.reason ?? ""})`] : siteLines(status, now),
      );
      return `${store}\n${lines.join("\n")}\n`;
    })
    .join("\n");
}

function siteLines(status: BackupStatus, now: Date): readonly string[] {
  const { site, targets, restored } = status;
  return [
    ...targets.flatMap((target) => archiveLines(status, target, now)),
    ...rehearsalLines(status).map((line) => `  ${line}`),
    ...(restored === undefined
      ? []
      : [
          `  restored at ${site}: ${restored.state}${restored.toTime === undefined ? "" : `, data as of ${time(restored.toTime)}`}${restored.message === undefined ? "" : `: ${restored.message}`}`,
        ]),
  ];
}

function archiveLines(status: BackupStatus, archive: ArchiveStatus, now: Date): readonly string[] {
  const { target, relieved, earlier = [], taking, windows, backups } = archive;
  const behind = behindText(status, archive, now);
  const newest = backups.at(-1);
  const head = `  ${status.site} -> ${target}`;
  if (relieved === true) return [`${head}: handled by the primary's site`];
  return [
    `${head}: ${backups.length} backup${backups.length === 1 ? "" : "s"}${newest === undefined ? "" : `, latest ${time(newest.endedAt)} (${bytes(newest.storedBytes)} for ${bytes(newest.databaseBytes)})`}`,
    ...earlier.map(
      ({ archive: id, from, to }) =>
        `    can restore an earlier database from ${time(from)} to ${time(to)}, with --archive ${id}`,
    ),
    ...windows.map(({ from, to }) => `    can restore any time from ${time(from)} to ${time(to)}`),
    ...(taking === undefined ? [] : [`    backup running since ${time(taking.since)}: ${bytes(taking.receivedBytes)}`]),
    ...(behind === undefined ? [] : [`    ${behind}`]),
  ];
}

function time(text: string): string {
  return `${text.slice(0, 19).replace("T", " ")} UTC`;
}

function bytes(count: number): string {
  return count < 1e9 ? `${(count / 1e6).toFixed(1)} MB` : `${(count / 1e9).toFixed(1)} GB`;
}
