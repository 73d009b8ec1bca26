import { setTimeout as sleep } from "node:timers/promises";
import type { ArchiveStatus } from "../../ports/index.ts";
import { readFleetBackups } from "../backup-status.ts";
import { confirm } from "../confirm.ts";
import { restoreStore } from "../restore-store.ts";
import type { FleetPlaces } from "../site-clusters.ts";
import type { ObservedFleet } from "../target-sites.ts";
import type { Terminal } from "../terminal.ts";

const LOOK_MS = 500;
const REPORT_WITHIN_MS = 15_000;

/** Offers to restore each store that this rollout created empty, if a target has backups of an earlier store with its name. `--yes` never restores. */
export async function offerRestore(
  found: FleetPlaces,
  { plans }: Pick<ObservedFleet, "plans">,
  { began, mayAsk }: { readonly began: Date; readonly mayAsk: boolean },
  terminal: Terminal,
): Promise<void> {
  for (const store of found.fleet.stores) {
    const created = plans
      .flatMap(({ changes }) => changes)
      .filter(
        ({ action, reference: { kind, name } }) => action === "create" && kind === "StatefulSet" && name === store.name,
      );
    if (store.engine !== "postgresql" || created.length < store.sites.length) continue;
    const archives = await archivesOf(found, store.name);
    // The servers reused the data on their existing volumes.
    if (archives.some(({ backups }) => backups.some(({ endedAt }) => new Date(endedAt) < began))) continue;
    const [newest] = archives.flatMap(({ earlier = [] }) => earlier).sort((a, b) => b.to.localeCompare(a.to));
    if (newest === undefined) continue;
    const { archive, to } = newest;
    terminal.err(`\n${store.name} started empty, but there is a backup with data until ${to}.\n`);
    if (mayAsk && (await confirm("Restore it? Type yes: ", "yes", terminal)))
      await restoreStore(found, store.name, { inPlace: true, archive }, terminal);
    else terminal.err(`To restore it: holdfast restore ${store.name} --in-place --archive ${archive}\n`);
  }
}

/** Waits until the backup programs have read their targets. */
async function archivesOf(found: FleetPlaces, name: string): Promise<readonly ArchiveStatus[]> {
  const deadline = performance.now() + REPORT_WITHIN_MS;
  for (;;) {
    const sites = (await readFleetBackups(found)).find(({ store }) => store === name)?.sites ?? [];
    if (sites.every(({ status }) => status?.targets.every(({ earlier }) => earlier)) || performance.now() > deadline)
      return sites.flatMap(({ status }) => status?.targets.filter(({ earlier }) => earlier) ?? []);
    await sleep(LOOK_MS);
  }
}
