import { HoldfastError } from "@holdfast/fleet/base";
import { FLEET_LABEL, SITE_LABEL, SYSTEM_NAMESPACE } from "@holdfast/fleet/cluster-objects";
import type { Cluster } from "@holdfast/kubernetes";
import type { Ownership } from "./decisions/index.ts";

/**
 * Rejects with `cluster-foreign` if the cluster runs another fleet, or another site of this one: its objects have the same names, so applying or deleting
 * would change them.
 */
export async function requireOwn(cluster: Cluster, { fleet, site }: Ownership, signal: AbortSignal): Promise<void> {
  const reference = { apiVersion: "v1", kind: "Namespace", name: SYSTEM_NAMESPACE };
  const { metadata } = (await cluster.get(reference, signal)) ?? {};
  const { [FLEET_LABEL]: itsFleet = fleet, [SITE_LABEL]: itsSite = site } = metadata?.labels ?? {};
  const isEnding = metadata?.["deletionTimestamp"] !== undefined;
  if (isEnding || (itsFleet === fleet && itsSite === site)) return;
  throw new HoldfastError([
    {
      code: "cluster-foreign",
      message: `${site}: this cluster runs site ${itsSite} of the fleet ${itsFleet}, not site ${site} of ${fleet}`,
      hint: `Select the right context with --context ${site}=NAME. To reuse this cluster for ${fleet}, first run \`holdfast delete --delete-data --site ${itsSite}\` with the fleet file of ${itsFleet}.`,
    },
  ]);
}
