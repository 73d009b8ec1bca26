import type { DesignRule, Path } from "../rule.ts";

/**
 * Permissions of Kubernetes' built-in roles that operators don't need:
 * https://kubernetes.io/docs/reference/access-authn-authz/rbac/#user-facing-roles (`view` excludes Secrets).
 */
const READERS: ReadonlyMap<string, string> = new Map([
  ["edit", "can read and change every Secret of the application's namespace"],
  ["admin", "can read and change every Secret of the application's namespace, and its roles"],
  ["cluster-admin", "can read and change every Secret of the cluster, including holdfast's own"],
]);

export const secretReaders: DesignRule = {
  id: "secret-readers",
  severity: "warning",
  requirements: ["R94", "R110", "R119"],
  asks: "No group has a built-in Kubernetes role that can read Secrets. Operators of the application use holdfast-operator.",
  why: "These Secrets contain the passwords of the databases. With them, users can change any data, and act as the application.",
  example: {
    broken: "roles: [{ plane: kubernetes, role: admin }]",
    fixed: "roles: [{ plane: kubernetes, role: holdfast-operator }]",
  },
  *check({ access: { groups } }) {
    for (const [index, { name, includes, roles }] of groups.entries()) {
      for (const [position, { plane, role }] of roles.entries()) {
        const does = plane === "kubernetes" ? READERS.get(role) : undefined;
        if (does === undefined) continue;
        const path: Path = ["access", "groups", index, "roles", position, "role"];
        yield {
          path,
          message: `${name}${includes.length === 0 ? "" : ` (including ${includes.join(", ")})`} ${does}, because of the role ${role}`,
          hint: "Use holdfast-operator (reads logs, drains nodes, restarts pods) or holdfast-viewer. Use the pipeline for other changes, and the administrator's kubeconfig in emergencies.",
        };
      }
    }
  },
};
