import type { Cluster, KubernetesObject } from "@holdfast/kubernetes";
import type { ErrorLog } from "../error-log.ts";

/** Watches the address of a pod. The first call of `onChange` comes when the pod's state is known, with undefined if it has no address. */
export async function followPodAddress(
  cluster: Cluster,
  pod: { readonly namespace: string; readonly name: string; readonly labelSelector: string },
  onChange: (address: string | undefined) => void,
  signal: AbortSignal,
  errors: ErrorLog,
): Promise<void> {
  const { namespace, name, labelSelector } = pod;
  let before: string | undefined | null = null;
  await cluster.follow(
    { apiVersion: "v1", kind: "Pod", namespace, labelSelector },
    (pods) => {
      errors.resolve();
      const address = addressOf(pods.find((each) => each.metadata.name === name));
      if (address === before) return;
      before = address;
      onChange(address);
    },
    signal,
    (error) => errors.report(error),
  );
}

function addressOf(pod: KubernetesObject | undefined): string | undefined {
  const { phase, podIP } = (pod?.["status"] ?? {}) as { readonly phase?: string; readonly podIP?: string };
  return phase === "Succeeded" || phase === "Failed" || podIP === "" ? undefined : podIP;
}
