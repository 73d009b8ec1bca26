import { setTimeout as sleep } from "node:timers/promises";
import type { ArchiveStatus } from "@holdfast/postgres-agent/backup-contract";
import { readFleetBackups } from "../../backups/backup-status.ts";
import { confirm } from "../../terminal/confirm.ts";
import { restoreStore } from "../../backups/restore-store.ts";
import type { FleetPlaces } from "../../fleet/site-clusters.ts";
import type { ObservedFleet } from "../../deployment/target-sites.ts";
import type { Terminal } from "../../terminal/terminal.ts";

const POLL_MS = 500;
const REPORT_WITHIN_MS = 15_000;

/** Offers to restore each store that this rollout created empty, if a target has backups of an earlier store with its name. `--yes` never restores. */
export async function offerRestore(
  found: FleetPlaces,
  { plans }: Pick<ObservedFleet, "plans">,
  {
    began,
    mayAsk,
    timeoutMs = REPORT_WITHIN_MS,
  }: { readonly began: Date; readonly mayAsk: boolean; readonly timeoutMs?: number },
  terminal: Terminal,
): Promise<void> {
  for (const store of found.fleet.stores) {
    const created = plans
      .flatMap(({ changes }) => changes)
      .filter(
        ({ action, reference: { kind, name } }) => action === "create" && kind === "StatefulSet" && name === store.name,
      );
    if (store.engine !== "postgresql" || created.length < store.sites.length) continue;
    const { archives, unread } = await archivesOf(found, store.name, timeoutMs);
    // The servers reused the data on their existing volumes.
    if (archives.some(({ backups }) => backups.some(({ endedAt }) => new Date(endedAt) < began))) continue;
    if (unread.length > 0) {
      terminal.err(`\nCouldn't check all targets for earlier backups of ${store.name} (${unread.join("; ")}).\n`);
      terminal.err("If you are rebuilding this store, run `holdfast backups` before you let users in.\n");
    }
    const [newest] = archives.flatMap(({ earlier = [] }) => earlier).sort((a, b) => b.to.localeCompare(a.to));
    if (newest === undefined) continue;
    const { archive, to } = newest;
    terminal.err(`\n${store.name} started empty, but there is a backup with data until ${to}.\n`);
    if (mayAsk && (await confirm("Restore it? Type yes: ", "yes", terminal)))
      await restoreStore(found, store.name, { inPlace: true, archive }, terminal);
    else terminal.err(`To restore it: holdfast restore ${store.name} --in-place --archive ${archive}\n`);
  }
}

/** Waits until the backup programs have read their targets. `unread` describes each target that they haven't read in time. */
async function archivesOf(
  found: FleetPlaces,
  name: string,
  timeoutMs: number,
): Promise<{ readonly archives: readonly ArchiveStatus[]; readonly unread: readonly string[] }> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    const sites = (await readFleetBackups(found)).find(({ store }) => store === name)?.sites ?? [];
    const unread = sites.flatMap(
      ({ place, status, lost }) =>
        status?.targets
          .filter(({ earlier }) => earlier === undefined)
          .map(({ target, problem }) => `${place.name} -> ${target}: ${problem?.message ?? "not read yet"}`) ??
        `${place.name}: ${lost?.reason ?? "no report"}`,
    );
    if (unread.length === 0 || performance.now() > deadline)
      return {
        archives: sites.flatMap(({ status }) => status?.targets.filter(({ earlier }) => earlier) ?? []),
        unread,
      };
    await sleep(POLL_MS);
  }
}
