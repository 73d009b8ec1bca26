import type { Resource } from "./kinds.ts";

/** A rule of a Role: https://kubernetes.io/docs/reference/kubernetes-api/authorization-resources/role-v1/ */
export interface Rule {
  readonly apiGroups: readonly string[];
  readonly resources: readonly string[];
  /** Undefined matches all names. RBAC can restrict `create` by name only with server-side apply, which we use for all these objects. */
  readonly resourceNames?: readonly string[];
  readonly verbs: readonly string[];
}

export const READ = ["get", "list", "watch"] as const;
export const WRITE = ["create", "update", "patch", "delete"] as const;

/** Returns a rule per API group, in the order of their first occurrence. */
export function rulesFor(resources: readonly Resource[], verbs: readonly string[]): readonly Rule[] {
  const byGroup = new Map<string, Set<string>>();
  for (const { apiGroup, resource } of resources)
    byGroup.set(apiGroup, (byGroup.get(apiGroup) ?? new Set()).add(resource));
  return [...byGroup].map(([group, names]) => ({ apiGroups: [group], resources: [...names].sort(), verbs }));
}

/** Returns no rule if the list of names is empty, because the rule would match all objects. */
export function namedRule(
  { apiGroup, resource }: Resource,
  names: readonly string[],
  verbs: readonly string[],
): readonly Rule[] {
  if (names.length === 0) return [];
  return [{ apiGroups: [apiGroup], resources: [resource], resourceNames: [...new Set(names)].sort(), verbs }];
}
