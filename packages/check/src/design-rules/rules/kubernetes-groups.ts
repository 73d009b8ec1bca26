import type { Fleet, Group } from "@holdfast/fleet";
import type { DesignRule, Path, Violation } from "../rule.ts";

export const kubernetesGroups: DesignRule = {
  id: "kubernetes-groups",
  severity: "warning",
  requirements: ["R110", "R116", "R117", "R119"],
  asks: "Each cluster has a group with its own role to operate the application, only a few users are cluster-admin, and no group can change both Azure and Kubernetes.",
  why: "A cluster doesn't use the Hub's directory. Without roles, all operators share the administrator's credentials.",
  example: {
    broken: "roles: [{ plane: azure, role: Reader }]",
    fixed: "roles: [{ plane: kubernetes, role: holdfast-operator }]",
  },
  *check(fleet) {
    const { groups } = fleet.access;
    // Clusters that aren't built by AKS Engine may have their own access control, so they are checked only if the file defines groups.
    if (groups.length > 0 || fleet.sites.some((site) => site.cluster !== undefined)) yield* checkEachSite(fleet);
    yield* checkAdministrators(groups);
    for (const [index, group] of groups.entries()) {
      const planes = new Set(group.roles.map((role) => role.plane));
      if (planes.size < 2) continue;
      if (group.roles.every(({ role }) => role === "Reader" || role === "view" || role === "reader")) continue;
      yield {
        path: ["access", "groups", index, "roles"],
        severity: "advice",
        message: `${group.name} can change both the Hub's resources and the cluster, so one stolen account gives access to both`,
        hint: "Create separate groups for Azure and Kubernetes.",
      };
    }
  },
};

function* checkEachSite({ access: { groups }, sites }: Fleet): Iterable<Violation> {
  const served = new Set<string>(
    groups.flatMap((group) => group.roles.flatMap((role) => (role.plane === "kubernetes" ? role.sites : []))),
  );
  const missing = sites.filter((site) => !served.has(site.name)).map((site) => site.name);
  if (missing.length === 0) return;
  yield {
    path: ["access", "groups"],
    message: `no group has a role in the cluster of ${missing.join(" and ")}, so all operators share the administrator's credentials`,
    hint: "Add roles: [{ plane: kubernetes, role: holdfast-operator }] to the group that operates the application.",
  };
}

function* checkAdministrators(groups: readonly Group[]): Iterable<Violation> {
  const administrators = groups.flatMap((group, index) =>
    group.roles.flatMap(({ plane, role }, position) =>
      plane === "kubernetes" && role === "cluster-admin"
        ? [{ group, path: ["access", "groups", index, "roles", position, "role"] satisfies Path }]
        : [],
    ),
  );
  const [first] = administrators;
  for (const { group, path } of administrators) {
    if (group !== first?.group) {
      yield {
        path,
        message: `both ${group.name} and ${String(first?.group.name)} are cluster-admin, so too many users have full access to the cluster`,
        hint: "Give cluster-admin to one small group. holdfast-operator is enough to operate the application.",
        related: first === undefined ? [] : [{ path: first.path, message: `${first.group.name} has the role here` }],
      };
    } else if (group.includes.length > 0) {
      yield {
        path,
        message: `${group.name} is cluster-admin, and so are all members of ${group.includes.join(", ")}`,
        hint: "List the few administrators directly, without including other groups.",
      };
    }
  }
}
