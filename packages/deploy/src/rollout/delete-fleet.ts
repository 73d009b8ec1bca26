import type { SiteName } from "@holdfast/fleet";
import { REGISTER_NAMESPACE, SYSTEM_NAMESPACE, referenceTo } from "@holdfast/fleet/cluster-objects";
import { unwantedObjects } from "./decisions/index.ts";
import { isMigration } from "./migrations.ts";
import type { TargetSite } from "./observe-site.ts";
import { requireOwn } from "./own-cluster.ts";
import { ownedObjects } from "./plan-site.ts";
import { deleteRevisions, readRevisions } from "./revisions.ts";
import { allOrFirstError, lossOf, whileLocked } from "./while-locked.ts";
import type { SkippedSite, LockOptions, SiteWork } from "./while-locked.ts";

export interface DeleteOptions extends LockOptions {
  /** Also delete the namespaces from `dataNamespaces`, with everything in them. */
  readonly withData: boolean;
}

export type DeletedSite = { readonly site: SiteName } & (
  { readonly kind: "deleted"; readonly objects: number; readonly namespaces: readonly string[] } | SkippedSite
);

/**
 * Deletes a fleet at these sites, with the same locks as a rollout. Keeps volume claims, Secrets, registers and namespaces unless `withData` is set, so
 * that the next `apply` can use the data and its passwords again. If it is interrupted, the next call deletes the rest.
 */
export async function deleteFleet(
  sites: readonly TargetSite[],
  options: DeleteOptions,
): Promise<readonly DeletedSite[]> {
  const results = new Map<SiteName, DeletedSite>();
  const onSkipped = (site: SiteName, why: SkippedSite): unknown => results.set(site, { site, ...why });
  const remove = async (site: TargetSite, signal: AbortSignal): Promise<void> => {
    try {
      results.set(site.name, { site: site.name, kind: "deleted", ...(await deleteSite(site, options, signal)) });
    } catch (error) {
      onSkipped(site.name, lossOf(site.name, error));
    }
  };
  const unlocked: TargetSite[] = [];
  const open = async ({ site }: SiteWork): Promise<"unlocked" | undefined> => {
    const { cluster, fleet, name } = site;
    await requireOwn(cluster, { fleet: fleet.name, site: name }, options.signal);
    if (await hasSystem(site, options.signal)) return undefined;
    unlocked.push(site);
    return "unlocked";
  };
  const work = sites.map((site) => ({ site }));
  await whileLocked(work, options, { open, onSkipped }, async (locked) => {
    await allOrFirstError([
      ...locked.map(({ site, lost }) => remove(site, AbortSignal.any([options.signal, lost]))),
      ...unlocked.map((site) => remove(site, options.signal)),
    ]);
  });
  return sites.flatMap(({ name }) => results.get(name) ?? []);
}

async function deleteSite(
  site: TargetSite,
  { withData }: DeleteOptions,
  signal: AbortSignal,
): Promise<{ readonly objects: number; readonly namespaces: readonly string[] }> {
  const { cluster, fleet, name, manifests } = site;
  // The fleet file may have moved to another namespace since it was applied.
  const [newest] = await readRevisions(cluster, signal);
  const known = [...manifests, ...(newest?.manifests() ?? [])];
  const owned = await ownedObjects(cluster, fleet.name, known, signal);
  const objects = [
    ...unwantedObjects([], owned, { fleet: fleet.name, site: name }),
    ...owned.filter(isMigration).map(referenceTo),
  ];
  for (const reference of objects) await cluster.delete(reference, signal);
  // Without a revision the site counts as new, so the next rollout starts it together with the others.
  await deleteRevisions(cluster, signal);
  const namespaces = withData ? dataNamespaces(site) : [];
  for (const namespace of namespaces)
    await cluster.delete({ apiVersion: "v1", kind: "Namespace", name: namespace }, signal);
  return { objects: objects.length, namespaces };
}

/**
 * Returns the namespaces that holdfast created at a site, in the order of their deletion. Namespaces from packages are kept, because other applications may
 * use them.
 */
export function dataNamespaces({ fleet, manifests }: TargetSite): readonly string[] {
  // The system namespace comes last, because it has the lock, and its controller writes to the other namespaces until it stops.
  const ours = [fleet.application.namespace, REGISTER_NAMESPACE, SYSTEM_NAMESPACE];
  return ours.filter((name) => manifests.some(({ kind, metadata }) => kind === "Namespace" && metadata.name === name));
}

/** True if the system namespace exists. If not, no rollout has started here, and there is nothing to lock. */
async function hasSystem({ cluster }: TargetSite, signal: AbortSignal): Promise<boolean> {
  const reference = { apiVersion: "v1", kind: "Namespace", name: SYSTEM_NAMESPACE };
  const namespace = await cluster.get(reference, signal);
  return namespace !== undefined && namespace.metadata["deletionTimestamp"] === undefined;
}
