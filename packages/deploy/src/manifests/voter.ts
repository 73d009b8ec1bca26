import {
  CONTROLLER_NAME,
  REGISTER_NAMESPACE,
  SYSTEM_NAMESPACE,
  VOTER_NAME,
  VOTER_TOKEN,
  ownedLabels,
} from "@holdfast/fleet/cluster-objects";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import { grant } from "./access.ts";
import type { SiteContext } from "./context.ts";
import { registersOf } from "./stores.ts";

/**
 * Leaves space for ConfigMaps that platforms create in every namespace for certificate authorities: Kubernetes has one, OpenShift and service
 * meshes have more. Otherwise the register couldn't be created, and no site could become primary.
 */
const OTHER_CONFIG_MAPS = 20;

/**
 * Service account for the controllers of other sites at this site's API server. It can change only the registers, which have their own namespace
 * without Secrets, pods, status or requests. docs/trust-model.md describes what an attacker could do with this login.
 */
export function renderVoter(context: SiteContext): readonly Manifest[] {
  const registers = registersOf(context.fleet);
  if (registers.length === 0) return [];
  const metadata = metadataOf(context, VOTER_NAME);
  const here = { ...metadata, namespace: REGISTER_NAMESPACE };
  return [
    // No pod uses it: its token is for the other sites.
    { apiVersion: "v1", kind: "ServiceAccount", metadata, automountServiceAccountToken: false },
    ...grant(here, [
      // RBAC can't restrict the names of new objects, so a quota limits the number of registers.
      { apiGroups: [""], resources: ["configmaps"], verbs: ["create"] },
      { apiGroups: [""], resources: ["configmaps"], resourceNames: registers, verbs: ["get", "update", "delete"] },
    ]),
    {
      apiVersion: "v1",
      kind: "ResourceQuota",
      metadata: here,
      spec: { hard: { configmaps: String(registers.length + OTHER_CONFIG_MAPS), pods: "0" } },
    },
    // This site's own controller also reads the registers.
    ...grant({ ...here, name: CONTROLLER_NAME }, [
      { apiGroups: [""], resources: ["configmaps"], verbs: ["get", "list", "watch", "create", "update", "delete"] },
    ]),
  ];
}

/**
 * A token that is valid until this Secret is deleted, because one cluster can't renew another cluster's tokens. The API server adds the content.
 * https://kubernetes.io/docs/concepts/configuration/secret/#serviceaccount-token-secrets
 */
export function renderVoterToken(context: SiteContext): readonly Manifest[] {
  if (registersOf(context.fleet).length === 0) return [];
  const annotations = { "kubernetes.io/service-account.name": VOTER_NAME };
  return [
    {
      apiVersion: "v1",
      kind: "Secret",
      metadata: { ...metadataOf(context, VOTER_TOKEN), annotations },
      type: "kubernetes.io/service-account-token",
    },
  ];
}

function metadataOf({ fleet, name: site }: SiteContext, name: string): Manifest["metadata"] {
  return { name, namespace: SYSTEM_NAMESPACE, labels: ownedLabels({ fleet: fleet.name, site }) };
}
