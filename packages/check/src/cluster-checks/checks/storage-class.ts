import type { ClusterCheck, Violation } from "../cluster-check.ts";
import type { StorageClass } from "../observed-objects.ts";
import { classesFor, wantedClaims } from "../volume-claims.ts";

export const storageClass: ClusterCheck = {
  id: "storage-class",
  severity: "error",
  asks: "The storage class of each database exists, and its volumes can grow.",
  why: "Without a storage class, the volume is never created, and the database can't start. A volume that can't grow must be replaced when it is full.",
  *evaluate({ manifests, objects, kubectl }) {
    const classes = objects.storageClasses;
    if (classes === undefined) return;
    const zones = new Set(
      (objects.nodes ?? []).map(({ metadata }) => metadata.labels?.["topology.kubernetes.io/zone"]),
    );
    const seen = new Set<string>();
    for (const { store, className } of wantedClaims(manifests)) {
      const found = classesFor(className, classes);
      const [used] = found;
      const key = className ?? "";
      if (seen.has(key)) continue;
      seen.add(key);
      if (used === undefined) yield missing(store, className, classes, kubectl);
      else yield* checkClass(used, store, zones.size > 1, kubectl);
      if (found.length > 1) {
        yield {
          severity: "warning",
          message: `${found.length} storage classes are marked as default, and Kubernetes uses the newest`,
          hint: `Keep one: ${kubectl} annotate storageclass NAME storageclass.kubernetes.io/is-default-class-`,
        };
      }
    }
  },
};

function missing(
  store: string,
  className: string | undefined,
  classes: readonly StorageClass[],
  kubectl: string,
): Violation {
  const [first] = classes;
  const names = classes.map(({ metadata }) => metadata.name).join(", ");
  if (first === undefined) {
    return {
      message: `${store} can't start, because the cluster has no storage class`,
      hint: "Install a CSI driver for the site's storage, and create a StorageClass.",
    };
  }
  return {
    message:
      className === undefined
        ? `${store} can't start, because the cluster has no default storage class`
        : `${store} can't start, because the storage class "${className}" doesn't exist`,
    hint:
      className === undefined
        ? `Set a default: ${kubectl} annotate storageclass ${first.metadata.name} storageclass.kubernetes.io/is-default-class=true (or set the store's storage.className)`
        : `Set the store's storage.className to an existing class (${names}), or create it.`,
  };
}

function* checkClass(
  { metadata: { name }, allowVolumeExpansion, reclaimPolicy, volumeBindingMode }: StorageClass,
  store: string,
  hasZones: boolean,
  kubectl: string,
): Iterable<Violation> {
  if (hasZones && volumeBindingMode !== "WaitForFirstConsumer") {
    yield {
      severity: "warning",
      message: `the volume of ${store} may be created in a zone where its pod can't run, because storage class ${name} binds immediately`,
      hint: "Use a class with volumeBindingMode: WaitForFirstConsumer.",
    };
  }
  if (allowVolumeExpansion !== true) {
    yield {
      severity: "advice",
      message: `the volume of ${store} can't grow, because storage class ${name} doesn't allow it`,
      hint: `If the driver supports it: ${kubectl} patch storageclass ${name} --patch '{"allowVolumeExpansion": true}'`,
    };
  }
  if (reclaimPolicy !== "Retain") {
    yield {
      severity: "advice",
      message: `deleting the volume claim of ${store} would delete its data, because storage class ${name} doesn't retain volumes`,
      hint: "Use a class with reclaimPolicy: Retain for databases.",
    };
  }
}
