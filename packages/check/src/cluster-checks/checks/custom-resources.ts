import type { AddonName } from "@holdfast/fleet";
import { definedKinds } from "@holdfast/fleet/cluster-objects";
import type { ClusterCheck } from "../cluster-check.ts";

/** Add-ons that provide the kinds of an API group. */
const INSTALL: Readonly<Record<string, { readonly addon: AddonName; readonly command: string }>> = {
  "cert-manager.io": {
    addon: "cert-manager",
    command:
      "helm install cert-manager oci://quay.io/jetstack/charts/cert-manager --namespace cert-manager --create-namespace --set crds.enabled=true --kube-context",
  },
  "postgresql.cnpg.io": {
    addon: "database-operators",
    command:
      "helm install cnpg cloudnative-pg --repo https://cloudnative-pg.github.io/charts --namespace cnpg-system --create-namespace --kube-context",
  },
  "psmdb.percona.com": {
    addon: "database-operators",
    command:
      "helm install psmdb-operator psmdb-operator --repo https://percona.github.io/percona-helm-charts --namespace psmdb --create-namespace --kube-context",
  },
};

export const customResources: ClusterCheck = {
  id: "custom-resources",
  severity: "error",
  asks: "The operators that the fleet's resources need are installed.",
  why: "The API server rejects unknown kinds, which stops the deployment.",
  *evaluate({ manifests, objects, member }, { addons }) {
    const { definitions } = objects;
    if (definitions === undefined) return;
    const missing = new Map<string, Set<string>>();
    const defined = definedKinds(manifests);
    for (const { apiVersion, kind } of manifests) {
      const [group = "", version] = apiVersion.split("/");
      if (defined.has(`${apiVersion} ${kind}`)) continue;
      const isBuiltIn = version === undefined || !group.includes(".") || group.endsWith(".k8s.io");
      if (isBuiltIn || definitions.some(({ spec }) => spec.group === group && spec.names.kind === kind)) continue;
      missing.set(group, (missing.get(group) ?? new Set()).add(kind));
    }
    for (const [group, kinds] of missing) {
      const install = INSTALL[group];
      if (install !== undefined && addons.install.includes(install.addon)) continue;
      yield {
        message: `the cluster has no CRD for ${[...kinds].join(", ")} of ${group}`,
        hint:
          install === undefined
            ? `Install the operator that provides ${group}.`
            : `Add ${install.addon} to addons.install, then run holdfast apply. Or install it yourself: ${install.command} ${member.name}`,
      };
    }
  },
};
