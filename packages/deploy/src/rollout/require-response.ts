import { statusConfigMap } from "@holdfast/fleet/stored-formats";
import type { DeploymentTarget } from "@holdfast/kubernetes";

/** Rejects if the cluster doesn't respond. Uses a request that every user may make. */
export async function requireResponse(cluster: DeploymentTarget, signal: AbortSignal): Promise<void> {
  await cluster.get({ apiVersion: "v1", kind: "ConfigMap", ...statusConfigMap }, signal);
}
