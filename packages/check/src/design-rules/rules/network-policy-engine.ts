import { hubSitesOf, networkPolicyProblem } from "@holdfast/fleet/azure-stack-hub";
import type { DesignRule } from "../rule.ts";

const FIX_HINT =
  "Use networkPlugin: azure with networkPolicy: azure, and remove podRange. Neither can be changed on an existing cluster.";

export const networkPolicyEngine: DesignRule = {
  id: "network-policy-engine",
  severity: "error",
  requirements: ["R20", "R36"],
  asks: "A cluster on Azure Stack Hub enforces network policies, with a plugin that AKS Engine can install.",
  why: "AKS Engine accepts calico and antrea, but fails to install them. Only azure works, although its documentation calls it experimental. Without a plugin, Kubernetes accepts network policies but ignores them. Then only passwords and TLS protect the databases from other pods: run nothing else in that cluster, or install a network policy plugin yourself.",
  example: {
    broken: "networkPlugin: kubenet\nnetworkPolicy: calico",
    fixed: "networkPlugin: azure\nnetworkPolicy: azure",
  },
  *check(fleet) {
    for (const { site, index } of hubSitesOf(fleet)) {
      const { networkPlugin: plugin, networkPolicy: policy } = site.cluster;
      const path = ["sites", index, "cluster"];
      const problem = policy === undefined ? undefined : networkPolicyProblem(policy);
      if (policy === undefined) {
        yield {
          path: [...path, "networkPlugin"],
          severity: "warning",
          message: `network policies have no effect at ${site.name}, so every pod can connect to the databases`,
          hint: plugin === "azure" ? "Add networkPolicy: azure." : FIX_HINT,
        };
      } else if (problem !== undefined) {
        yield {
          path: [...path, "networkPolicy"],
          message: `AKS Engine can't install ${policy} at ${site.name}: ${problem}`,
          hint: FIX_HINT,
        };
      } else if (plugin !== policy) {
        yield {
          path: [...path, "networkPolicy"],
          message: `AKS Engine refuses networkPolicy: ${policy} with networkPlugin: ${plugin} at ${site.name}`,
          hint: FIX_HINT,
          related: [{ path: [...path, "networkPlugin"], message: "the plugin" }],
        };
      }
    }
  },
};
