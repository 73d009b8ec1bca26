import { describeReference, referenceTo } from "@holdfast/fleet/cluster-objects";
import type { Cluster, KubernetesObject, Manifest } from "@holdfast/kubernetes";

/**
 * Returns a copy-on-write view of a cluster: reads see earlier writes, but the cluster isn't changed. This lets a dry run use the same code as
 * the real command.
 */
export function dryRunOf(cluster: Cluster): Cluster {
  const written = new Map<string, KubernetesObject | undefined>();
  const write = (manifest: Manifest): Promise<KubernetesObject> => {
    written.set(describeReference(referenceTo(manifest)), manifest);
    return Promise.resolve(manifest);
  };
  const get: Cluster["get"] = async (reference, signal) => {
    const id = describeReference(reference);
    return written.has(id) ? written.get(id) : await cluster.get(reference, signal);
  };
  return {
    get,
    create: write,
    replace: write,
    apply: async (manifest, signal) => {
      if (manifest["type"] !== "kubernetes.io/service-account-token") return await write(manifest);
      // The API server would generate a token. An empty one works here, because it also differs from all existing tokens.
      const present = await get(referenceTo(manifest), signal);
      return present ?? (await write({ ...manifest, data: { token: "", "ca.crt": "" } }));
    },
    delete: (reference) => {
      written.set(describeReference(reference), undefined);
      return Promise.resolve();
    },
    list: (query, signal) => cluster.list(query, signal),
    follow: (...query) => cluster.follow(...query),
  };
}
