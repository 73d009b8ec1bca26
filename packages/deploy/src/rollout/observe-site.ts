import type { Fleet, SiteName } from "@holdfast/fleet";
import { statusConfigMap, statusIn } from "@holdfast/fleet/stored-formats";
import type { DeploymentTarget, Manifest } from "@holdfast/kubernetes";
import { addonsIn } from "./decisions/index.ts";
import type { ObjectChange } from "./decisions/index.ts";
import { planSite } from "./plan-site.ts";
import { readRevisions } from "./revisions.ts";
import type { StoredRevision } from "./revisions.ts";

/** A site or the witness, with its desired manifests. */
export interface TargetSite {
  readonly name: SiteName;
  readonly role: "site" | "witness";
  /** The fleet from this site's point of view. In a lab, each site uses different addresses for the others. */
  readonly fleet: Fleet;
  readonly cluster: DeploymentTarget;
  readonly manifests: readonly Manifest[];
  /** Cluster add-ons that holdfast installs before the manifests. They aren't part of revisions, so a rollback doesn't change them. */
  readonly addons?: readonly Manifest[];
  /** Update only the add-ons, not the manifests. */
  readonly addonsOnly?: boolean;
}

export interface SitePlan {
  readonly site: TargetSite;
  readonly changes: readonly ObjectChange[];
  /** Newest first. Empty if no rollout of this fleet has completed here. */
  readonly revisions: readonly StoredRevision[];
  /** Stores whose primary is at this site, as reported by its controller. */
  readonly primaryOf: readonly string[];
}

/** Compares a site with its desired manifests. Changes nothing. */
export async function observeSite(site: TargetSite, signal: AbortSignal): Promise<SitePlan> {
  const { cluster, manifests, addons = [], addonsOnly = false, fleet, name } = site;
  const revisions = await readRevisions(cluster, signal);
  const previous = revisions[0]?.manifests() ?? [];
  const owner = { fleet: fleet.name, site: name };
  const [ofAddons, changes, status] = await Promise.all([
    addons.length === 0 ? [] : planSite(cluster, addons, [], { ...owner, addons: addonsIn(addons) }, signal),
    addonsOnly ? [] : planSite(cluster, manifests, [...previous, ...addons], owner, signal),
    cluster.get({ apiVersion: "v1", kind: "ConfigMap", ...statusConfigMap }, signal),
  ]);
  const stores = statusIn(status)?.stores ?? [];
  const primaryOf = stores.filter(({ role }) => role === "primary").map((store) => store.name);
  return { site, changes: [...ofAddons, ...changes], revisions, primaryOf };
}
