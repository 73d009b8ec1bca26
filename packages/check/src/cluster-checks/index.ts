export { checkClusters } from "./check-clusters.ts";
export type { ClusterFinding } from "./check-clusters.ts";
export type { ObservedCluster } from "./cluster-check.ts";
export type { ObservedObjects, Service } from "./observed-objects.ts";
export { clusterChecks } from "./registry.ts";
export { addressesOf, balancerTrial } from "./checks/load-balancer-address.ts";
