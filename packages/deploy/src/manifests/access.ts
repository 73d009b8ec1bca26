import { SYSTEM_NAMESPACE } from "@holdfast/fleet/cluster-objects";
import type { Manifest } from "@holdfast/fleet/cluster-objects";

/** Binds the service account of that name to the Role of the same name. By default, the account is in the system's namespace. */
export function grant(
  metadata: Manifest["metadata"],
  rules: readonly unknown[],
  namespace: string = SYSTEM_NAMESPACE,
): readonly Manifest[] {
  const { name } = metadata;
  return [
    { apiVersion: "rbac.authorization.k8s.io/v1", kind: "Role", metadata, rules },
    {
      apiVersion: "rbac.authorization.k8s.io/v1",
      kind: "RoleBinding",
      metadata,
      roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "Role", name },
      subjects: [{ kind: "ServiceAccount", name, namespace }],
    },
  ];
}
