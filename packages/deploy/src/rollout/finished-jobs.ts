import { referenceTo } from "@holdfast/fleet/cluster-objects";
import type { DeploymentTarget, Manifest } from "@holdfast/kubernetes";
import { describeTermination, isExpiring, keyOf } from "./decisions/index.ts";

/**
 * Removes Jobs that completed in the last revision and were deleted by Kubernetes since (`ttlSecondsAfterFinished`). Applying them again would run them
 * again.
 */
export async function withoutFinishedJobs(
  cluster: DeploymentTarget,
  manifests: readonly Manifest[],
  lastRevision: readonly Manifest[],
  signal: AbortSignal,
): Promise<readonly Manifest[]> {
  const finished = new Map(lastRevision.filter(isExpiring).map((job) => [keyOf(job), JSON.stringify(job["spec"])]));
  const isWanted = manifests.map(async (manifest) => {
    const isSame = isExpiring(manifest) && finished.get(keyOf(manifest)) === JSON.stringify(manifest["spec"]);
    if (!isSame) return true;
    const live = await cluster.get(referenceTo(manifest), signal);
    return live !== undefined && describeTermination(live) === undefined;
  });
  const wanted = await Promise.all(isWanted);
  return manifests.filter((_, index) => wanted[index]);
}
