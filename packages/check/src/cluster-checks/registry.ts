import type { ClusterCheck } from "./cluster-check.ts";
import { apiServerReady } from "./checks/api-server-ready.ts";
import { applyPermission } from "./checks/apply-permission.ts";
import { certificateIssuer } from "./checks/certificate-issuer.ts";
import { clusterVersion } from "./checks/cluster-version.ts";
import { customResources } from "./checks/custom-resources.ts";
import { databaseCertificate } from "./checks/database-certificate.ts";
import { ingressClass } from "./checks/ingress-class.ts";
import { loadBalancerAddress } from "./checks/load-balancer-address.ts";
import { networkPolicyEnforced } from "./checks/network-policy-enforced.ts";
import { nodeReady } from "./checks/node-ready.ts";
import { podUsers } from "./checks/pod-users.ts";
import { pullSecret } from "./checks/pull-secret.ts";
import { roomForPods } from "./checks/room-for-pods.ts";
import { siteClocks } from "./checks/site-clocks.ts";
import { siteConnections } from "./checks/site-connections.ts";
import { storageClass } from "./checks/storage-class.ts";
import { volumeAvailable } from "./checks/volume-available.ts";

/** All checks of `holdfast doctor`, in the order of docs/reference/cluster-checks.md, which is generated from this list. */
export const clusterChecks: readonly ClusterCheck[] = [
  clusterVersion,
  apiServerReady,
  nodeReady,
  siteClocks,
  applyPermission,
  customResources,
  podUsers,
  pullSecret,
  storageClass,
  volumeAvailable,
  roomForPods,
  ingressClass,
  certificateIssuer,
  databaseCertificate,
  loadBalancerAddress,
  networkPolicyEnforced,
  siteConnections,
];
