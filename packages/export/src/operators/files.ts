import { indexFleet, siteContext, storesAt } from "@holdfast/deploy/manifests";
import type { SiteContext } from "@holdfast/deploy/manifests";
import { membersOf } from "@holdfast/fleet";
import type { Fleet, SiteName, Store } from "@holdfast/fleet";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import { toYaml } from "../syntax/index.ts";
import type { RenderFamily, RenderedFile, RenderedGroup } from "../rendered-file.ts";
import { backupOf, backupStores, targetOf } from "./backup-stores.ts";
import { backupName, cloudnativePgManifests } from "./cloudnative-pg.ts";
import { mainSite } from "./percona-members.ts";
import { perconaManifests } from "./percona.ts";
import { describeDatabases } from "./readme.ts";
import { cloudnativePgRehearsal, perconaRehearsal } from "./rehearsal.ts";
import { cloudnativePgRestore, perconaRestore } from "./restore.ts";

export const databasesFamily: RenderFamily = {
  id: "databases",
  what: "The stores as resources of CloudNativePG and Percona's operator, as an alternative to holdfast's own servers.",
  render: renderDatabases,
};

const HEADER = "# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.\n";

function* renderDatabases(fleet: Fleet, sites: ReadonlySet<SiteName>): Generator<RenderedGroup> {
  if (fleet.stores.length === 0) return;
  const index = indexFleet(fleet);
  for (const { name } of membersOf(fleet)) {
    if (!sites.has(name)) continue;
    const context = siteContext(index, name);
    const operated = storesAt(context).filter((store) => store.engine === "mongodb" || !store.mongodbGateway);
    const files = operated.flatMap((store) =>
      filesOf(context, store).map(([file, manifests]): RenderedFile => ({
        path: `${name}/${store.name}/${file}`,
        content: HEADER + manifests.map(toYaml).join("---\n"),
      })),
    );
    if (files.length > 0) yield { site: name, files };
  }
  yield { files: [{ path: "README.md", content: describeDatabases(fleet) }] };
}

type NamedManifests = readonly [string, readonly Manifest[]];

function filesOf(context: SiteContext, store: Store): readonly NamedManifests[] {
  const servers =
    store.engine === "postgresql" ? cloudnativePgManifests(context, store) : perconaManifests(context, store);
  return [...servers, ...restoreFiles(context, store)];
}

/** Renders the restore example at the store's primary site, and the test restore at the site that stores the backups. */
function restoreFiles(context: SiteContext, store: Store): readonly NamedManifests[] {
  const { fleet, name } = context;
  const backup = backupOf(fleet, store);
  const takenAt = store.engine === "postgresql" ? store.sites[0] : mainSite(store);
  if (backup === undefined || takenAt === undefined) return [];
  const [from] = backupStores(fleet, store, takenAt);
  if (from === undefined) return [];
  const restore: NamedManifests = [
    // Use an extension that `kubectl apply --filename <folder>` ignores, because applying it would replace existing data.
    "restore.yaml.example",
    [
      store.engine === "postgresql"
        ? cloudnativePgRestore(context, store, {
            takenAt,
            objectStore: backupName(store),
            name: `${store.name}-restored`,
          })
        : perconaRestore(context, from, store.name),
    ],
  ];
  const { rehearsal: schedule } = backup;
  const rehearsedAt = targetOf(fleet, backup, takenAt)?.name ?? takenAt;
  const rehearse = (at: string): readonly NamedManifests[] => {
    if (schedule === undefined || name !== rehearsedAt) return [];
    return [
      [
        at,
        store.engine === "postgresql"
          ? cloudnativePgRehearsal(context, store, { takenAt, from, schedule })
          : perconaRehearsal(context, store, from, schedule),
      ],
    ];
  };
  return [...(name === takenAt ? [restore] : []), ...rehearse("rehearsal.yaml")];
}
