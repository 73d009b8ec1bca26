import type { ListQuery, Manifest } from "@holdfast/kubernetes";

/** Returns queries for the objects of the manifests, one per kind and namespace, and for the pods, which show why a workload isn't ready. */
export function readinessQueries(manifests: readonly Manifest[]): readonly ListQuery[] {
  const queries = new Map<string, ListQuery>();
  const add = (query: ListQuery): unknown => queries.set(JSON.stringify(query), query);
  for (const { apiVersion, kind, metadata } of manifests) {
    const where = metadata.namespace === undefined ? {} : { namespace: metadata.namespace };
    add({ apiVersion, kind, ...where });
    if (apiVersion.startsWith("apps/") || apiVersion.startsWith("batch/"))
      add({ apiVersion: "v1", kind: "Pod", ...where });
  }
  return [...queries.values()];
}
