import type { Cluster } from "../spec/index.ts";

/**
 * Returns why AKS Engine can't install this network policy plugin on a new cluster; undefined if it can. `generate` accepts calico and antrea, but
 * the cluster fails later. Sources: aks-engine-azurestack@ff9dfe9 docs/topics/azure-stack.md, which lists only `azure`, parts/k8s/addons, and the
 * contents of the base image; the manifests of calico and azure were tested with a Kubernetes 1.34 API server.
 */
export function networkPolicyProblem(policy: NonNullable<Cluster["networkPolicy"]>): string | undefined {
  return PROBLEMS[policy];
}

const PROBLEMS: Readonly<Record<NonNullable<Cluster["networkPolicy"]>, string | undefined>> = {
  azure: undefined,
  calico: "Kubernetes 1.22 and later reject its CRDs, and its images aren't in the base image, so pods get no network",
  antrea: "its image isn't in the base image, and is no longer in the registry that AKS Engine uses",
};
