import type { Fleet, SiteName } from "@holdfast/fleet";
import { describeReference, referenceTo } from "@holdfast/fleet/cluster-objects";
import { statusConfigMap, statusIn } from "@holdfast/fleet/stored-formats";
import type { SiteStatus } from "@holdfast/fleet/stored-formats";
import type { DeploymentTarget, Manifest } from "@holdfast/kubernetes";
import { hasReadiness, isExpiring, evaluateReadiness, keyOf } from "./decisions/index.ts";
import { mapAtOnce } from "./at-once.ts";
import { readinessQueries } from "./readiness-queries.ts";

/** Returns why a site isn't healthy. Undefined if all objects are ready, the application responds and each database has its role. */
export async function findSiteProblem(
  cluster: DeploymentTarget,
  manifests: readonly Manifest[],
  { fleet, site }: { readonly fleet: Fleet; readonly site: SiteName },
  signal: AbortSignal,
): Promise<string | undefined> {
  const awaited = manifests.filter(hasReadiness);
  const objects = (await mapAtOnce(readinessQueries(awaited), (query) => cluster.list(query, signal))).flat();
  const byKey = new Map(objects.map((object) => [keyOf(object), object]));
  const pods = objects.filter(({ kind }) => kind === "Pod");
  for (const manifest of awaited) {
    const live = byKey.get(keyOf(manifest));
    if (live === undefined && isExpiring(manifest)) continue;
    const readiness = live === undefined ? undefined : evaluateReadiness(live, pods);
    if (readiness?.kind === "ready") continue;
    return `${describeReference(referenceTo(manifest))}: ${readiness?.reason ?? "it was deleted"}`;
  }
  const status = await cluster.get({ apiVersion: "v1", kind: "ConfigMap", ...statusConfigMap }, signal);
  return findReportedProblem(statusIn(status), fleet, site);
}

/** Returns a problem from the status that the site's own controller reports, or undefined. */
function findReportedProblem(status: SiteStatus | undefined, fleet: Fleet, site: SiteName): string | undefined {
  if (status === undefined) return "its controller hasn't reported a status yet";
  const verdict = status.verdicts[site];
  if (fleet.sites.some(({ name }) => name === site) && verdict?.state !== "up")
    return `the application fails the health probe at its ingress: ${verdict?.reason ?? "not probed yet"}`;
  const here = fleet.stores.filter((store) => store.engine === "postgresql" && store.sites.includes(site));
  for (const { name } of here) {
    const store = status.stores.find((each) => each.name === name);
    const isWhole = store?.role === "primary" || (store?.role === "standby" && store.streaming !== false);
    if (!isWhole) return `database ${name}: ${store?.reason || store?.role || "its state is unknown"}`;
  }
  return undefined;
}
