import type { Manifest } from "./manifest.ts";

/**
 * All rendered kinds, in apply order: dependencies first, and network policies before workloads. Only these kinds are pruned, so Secret isn't
 * listed. The voter's token Secret is applied last, and Kubernetes deletes it with its service account.
 */
const WAVES: readonly (readonly (readonly [apiVersion: string, kind: string])[])[] = [
  [["v1", "Namespace"]],
  [
    ["v1", "ServiceAccount"],
    ["v1", "ConfigMap"],
    ["v1", "ResourceQuota"],
    ["rbac.authorization.k8s.io/v1", "Role"],
    ["networking.k8s.io/v1", "NetworkPolicy"],
  ],
  [
    ["rbac.authorization.k8s.io/v1", "RoleBinding"],
    ["v1", "Service"],
  ],
  [
    ["apps/v1", "StatefulSet"],
    ["apps/v1", "Deployment"],
    ["apps/v1", "DaemonSet"],
  ],
  [
    ["autoscaling/v2", "HorizontalPodAutoscaler"],
    ["policy/v1", "PodDisruptionBudget"],
    ["batch/v1", "Job"],
    ["batch/v1", "CronJob"],
  ],
  // These may need an admission controller from the same rollout.
  [
    ["networking.k8s.io/v1", "Ingress"],
    ["cert-manager.io/v1", "Certificate"],
  ],
];

/** Kinds that only packages contain, and that other objects depend on. They are never pruned, so a mistake in the fleet file can't delete their data. */
const WAVES_OF_PACKAGES: readonly (readonly [apiVersion: string, kind: string, wave: number])[] = [
  ["apiextensions.k8s.io/v1", "CustomResourceDefinition", 0],
  ["scheduling.k8s.io/v1", "PriorityClass", 0],
  ["storage.k8s.io/v1", "StorageClass", 0],
  ["rbac.authorization.k8s.io/v1", "ClusterRole", 1],
  ["v1", "PersistentVolumeClaim", 1],
  ["v1", "Secret", 1],
  ["rbac.authorization.k8s.io/v1", "ClusterRoleBinding", 2],
];

const CLUSTER_SCOPED = new Set([
  "APIService",
  "CSIDriver",
  "CustomResourceDefinition",
  "FlowSchema",
  "GatewayClass",
  "IngressClass",
  "MutatingAdmissionPolicy",
  "MutatingAdmissionPolicyBinding",
  "MutatingWebhookConfiguration",
  "Namespace",
  "PersistentVolume",
  "PriorityClass",
  "PriorityLevelConfiguration",
  "RuntimeClass",
  "StorageClass",
  "ValidatingAdmissionPolicy",
  "ValidatingAdmissionPolicyBinding",
  "ValidatingWebhookConfiguration",
  "VolumeSnapshotClass",
]);

/** True if the kind is cluster-scoped. Without a CRD, custom kinds are judged by their name, such as `ClusterIssuer`. */
export function isClusterScoped(kind: string): boolean {
  return CLUSTER_SCOPED.has(kind) || /^Cluster[A-Z]/.test(kind);
}

interface DefinitionSpec {
  readonly group?: string;
  readonly names?: { readonly kind?: string };
  readonly scope?: string;
  readonly versions?: readonly { readonly name?: string; readonly served?: boolean }[];
}

/** Returns the kinds defined by CRDs in the manifests: `example.com/v1 Search` -> whether it is namespaced. */
export function definedKinds(manifests: readonly Manifest[]): ReadonlyMap<string, { readonly namespaced: boolean }> {
  const kinds = new Map<string, { readonly namespaced: boolean }>();
  for (const manifest of manifests) {
    const { apiVersion, kind } = manifest;
    if (kind !== "CustomResourceDefinition" || !apiVersion.startsWith("apiextensions.k8s.io/")) continue;
    const { group = "", names, scope, versions = [] } = manifest["spec"] as DefinitionSpec;
    for (const { name = "" } of versions.filter(({ served }) => served !== false))
      kinds.set(`${group}/${name} ${names?.kind ?? ""}`, { namespaced: scope !== "Cluster" });
  }
  return kinds;
}

export interface RenderedKind {
  readonly apiVersion: string;
  readonly kind: string;
  /** Objects of one wave do not depend on each other; a later wave may refer to an earlier one. */
  readonly wave: number;
}

export const renderedKinds: readonly RenderedKind[] = WAVES.flatMap((kinds, wave) =>
  kinds.map(([apiVersion, kind]) => ({ apiVersion, kind, wave })),
);

const waveByKind = new Map([
  ...renderedKinds.map(({ apiVersion, kind, wave }) => [`${apiVersion} ${kind}`, wave] as const),
  ...WAVES_OF_PACKAGES.map(([apiVersion, kind, wave]) => [`${apiVersion} ${kind}`, wave] as const),
]);

/** Unknown kinds go last, after their likely dependencies. */
export function waveOf({ apiVersion, kind }: Pick<Manifest, "apiVersion" | "kind">): number {
  return waveByKind.get(`${apiVersion} ${kind}`) ?? WAVES.length;
}

const POD_TEMPLATES: Readonly<Record<string, readonly string[]>> = {
  "apps DaemonSet": ["spec", "template"],
  "apps Deployment": ["spec", "template"],
  "apps ReplicaSet": ["spec", "template"],
  "apps StatefulSet": ["spec", "template"],
  "batch CronJob": ["spec", "jobTemplate", "spec", "template"],
  "batch Job": ["spec", "template"],
  "v1 Pod": [],
};

/** Returns the path of an object's pod template, or undefined if it has none. A Pod is its own template. */
export function podTemplatePath({ apiVersion, kind }: Manifest): readonly string[] | undefined {
  const key = `${apiVersion.split("/", 1)[0] ?? ""} ${kind}`;
  return Object.hasOwn(POD_TEMPLATES, key) ? POD_TEMPLATES[key] : undefined;
}
