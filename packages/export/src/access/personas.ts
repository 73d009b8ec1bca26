import {
  MIGRATION_RECORD,
  REVISION_NAMES,
  ROLLOUT_LEASE,
  SYSTEM_NAMESPACE,
  VOTER_TOKEN,
} from "@holdfast/fleet/cluster-objects";
import { resourceOf, watchedResources, writtenResources } from "./kinds.ts";
import { READ, WRITE, namedRule, rulesFor } from "./rules.ts";
import type { Rule } from "./rules.ts";
import { STATUS_CONFIG_MAP, isSystem, namesOf } from "./site-facts.ts";
import type { SiteFacts } from "./site-facts.ts";

/**
 * Roles for people and pipelines. They don't overlap: the deployer doesn't choose the primary, viewers change nothing, and only controllers, whose
 * roles are in their own manifests, can change the registers.
 */
export interface Persona {
  readonly id: "viewer" | "operator" | "deployer";
  /** Name of its ClusterRole, and of its Role in each namespace. */
  readonly role: string;
  readonly about: string;
  clusterRules(facts: SiteFacts): readonly Rule[];
  namespaceRules(facts: SiteFacts, namespace: string): readonly Rule[];
}

const CONFIG_MAPS = { apiGroup: "", resource: "configmaps" };
const LEASES = { apiGroup: "coordination.k8s.io", resource: "leases" };
const SECRETS = { apiGroup: "", resource: "secrets" };

const viewer: Persona = {
  id: "viewer",
  role: "holdfast-viewer",
  about: "Can see all objects and their state, except Secrets and logs, which may contain personal data.",
  clusterRules: () => [
    { apiGroups: [""], resources: ["namespaces", "nodes"], verbs: READ },
    { apiGroups: ["metrics.k8s.io"], resources: ["nodes", "pods"], verbs: ["get", "list"] },
  ],
  namespaceRules: () => rulesFor(watchedResources, READ),
};

const operator: Persona = {
  id: "operator",
  role: "holdfast-operator",
  about:
    "Can read logs, drain nodes, restart pods, and request a switchover. Can't change deployed objects or read Secrets.",
  clusterRules: (facts) => [
    ...viewer.clusterRules(facts),
    // Permissions for kubectl cordon and kubectl drain.
    { apiGroups: [""], resources: ["nodes"], verbs: ["patch"] },
    { apiGroups: [""], resources: ["pods"], verbs: READ },
    { apiGroups: ["apps"], resources: ["daemonsets"], verbs: ["get"] },
    { apiGroups: [""], resources: ["pods/eviction"], verbs: ["create"] },
  ],
  namespaceRules: (facts, namespace) => [
    ...viewer.namespaceRules(facts, namespace),
    { apiGroups: [""], resources: ["pods/log"], verbs: ["get"] },
    { apiGroups: [""], resources: ["pods"], verbs: ["delete"] },
    ...(namespace === SYSTEM_NAMESPACE
      ? [
          ...namedRule(CONFIG_MAPS, [STATUS_CONFIG_MAP], ["get"]),
          // Restricted by name, so that operators can't change anything else in this namespace.
          ...namedRule(CONFIG_MAPS, facts.requests, ["create", "patch"]),
        ]
      : []),
  ],
};

const deployer: Persona = {
  id: "deployer",
  role: "holdfast-deployer",
  about:
    "Used by the pipeline. Can write rendered objects, including roles and Secrets. Through those, it can gain any permission in holdfast's and the application's namespaces.",
  clusterRules: ({ namespaces }) =>
    namedRule({ apiGroup: "", resource: "namespaces" }, namespaces, ["get", "create", "patch"]),
  namespaceRules: (facts, namespace) => [
    ...(isSystem(namespace) ? writtenByName(facts, namespace) : rulesFor(writtenResources, [...READ, ...WRITE])),
    ...accessObjects(facts, namespace),
    // `holdfast plan` compares all existing objects, and `apply` waits for the pods.
    ...viewer.namespaceRules(facts, namespace),
    ...(isSystem(namespace)
      ? [
          ...namedRule(CONFIG_MAPS, [...REVISION_NAMES, MIGRATION_RECORD], ["create", "patch", "delete"]),
          ...namedRule(LEASES, [ROLLOUT_LEASE], ["get", ...WRITE]),
          // The lock is created without server-side apply, so that only one command succeeds. RBAC can't restrict such a request by name.
          ...(namespace === SYSTEM_NAMESPACE ? rulesFor([LEASES], ["create"]) : []),
        ]
      : []),
    ...namedRule(
      SECRETS,
      facts.secrets.filter((secret) => secret.namespace === namespace).map(({ name }) => name),
      ["create", "patch"],
    ),
    ...tokenOfVoter(facts, namespace),
  ],
};

/** Restricts writes in the registers' namespace to the rendered objects, which excludes the registers. */
function writtenByName(facts: SiteFacts, namespace: string): readonly Rule[] {
  return writtenKinds(facts, namespace).flatMap((kind) =>
    namedRule(resourceOf(kind), namesOf(facts, kind.kind, namespace), [...READ, ...WRITE]),
  );
}

function writtenKinds({ objects }: SiteFacts, namespace: string) {
  const kinds = new Map(
    objects
      .filter((each) => each.namespace === namespace && !isAccess(each) && each.kind !== "Secret")
      .map(({ apiVersion, kind }) => [`${apiVersion} ${kind}`, { apiVersion, kind }]),
  );
  return [...kinds.values()];
}

function isAccess({ apiVersion }: { readonly apiVersion: string }): boolean {
  return apiVersion.startsWith("rbac.authorization.k8s.io/");
}

/**
 * The deployer needs `escalate` and `bind` on these roles to grant permissions that it doesn't hold. This is unavoidable, because
 * it also deploys the pods that use them. Code review is the safeguard.
 */
function accessObjects(facts: SiteFacts, namespace: string): readonly Rule[] {
  const roles = namesOf(facts, "Role", namespace);
  const group = "rbac.authorization.k8s.io";
  return [
    ...namedRule({ apiGroup: group, resource: "roles" }, roles, ["get", ...WRITE, "escalate", "bind"]),
    ...namedRule({ apiGroup: group, resource: "rolebindings" }, namesOf(facts, "RoleBinding", namespace), [
      "get",
      ...WRITE,
    ]),
  ];
}

/** Lets the deployer create the voter's token Secret and read it for the other sites. */
function tokenOfVoter(facts: SiteFacts, namespace: string): readonly Rule[] {
  const tokens = namesOf(facts, "Secret", namespace).filter((name) => name === VOTER_TOKEN);
  return namedRule(SECRETS, tokens, ["get", "create", "patch"]);
}

export const personas: readonly Persona[] = [viewer, operator, deployer];
