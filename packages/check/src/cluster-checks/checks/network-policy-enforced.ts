import type { ClusterCheck } from "../cluster-check.ts";

/** Network plugins by the name of their DaemonSet. Flannel alone ignores network policies; the others enforce them. */
const IGNORES = /^(kube-flannel|flannel)/;
const ENFORCES = /^(calico|canal|cilium|antrea|kube-router|weave|ovn|kindnet|azure-npm|aws-node)/;

export const networkPolicyEnforced: ClusterCheck = {
  id: "network-policy-enforced",
  severity: "warning",
  asks: "The cluster's network plugin enforces network policies.",
  why: "Every cluster accepts network policies. If no plugin enforces them, any pod can connect to the databases.",
  *evaluate({ objects }) {
    const names = (objects.daemonSets ?? []).map(({ metadata }) => metadata.name);
    const plugin = names.find((name) => IGNORES.test(name));
    if (plugin === undefined || names.some((name) => ENFORCES.test(name))) return;
    yield {
      message: "network policies have no effect: Flannel doesn't enforce them",
      hint: "Add Calico for policies (Canal), or use Calico or Cilium instead of Flannel.",
    };
  },
};
