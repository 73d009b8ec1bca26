import type { ChangeRule } from "../change-rule.ts";
import { keptEngineClusters } from "../kept.ts";
import { compareVersions, minorOf } from "../versions.ts";

/** Sources: aks-engine-azurestack docs/topics/scale.md and upgrade.md; azure-stack-docs, known issues of AKS Engine. */
const REDEPLOY =
  "Keep the value, or rebuild the site: drain it, delete its cluster, deploy it again, and wait until it has caught up.";

export const changeControlPlaneCount: ChangeRule = {
  id: "change-control-plane-count",
  severity: "error",
  requirements: ["R43"],
  asks: "The number of control-plane nodes of a cluster doesn't change.",
  why: "AKS Engine can only scale workers: the etcd members are fixed when the cluster is deployed.",
  *check(change) {
    for (const { site, before, after, beforePath, afterPath } of keptEngineClusters(change)) {
      const [had, has] = [before.controlPlane.count, after.controlPlane.count];
      if (had === has) continue;
      yield {
        path: [...afterPath, "controlPlane", "count"],
        before: [...beforePath, "controlPlane", "count"],
        message: `the control plane of ${site} can't change from ${had} to ${has} nodes`,
        hint: REDEPLOY,
      };
    }
  },
};

export const changeVmSize: ChangeRule = {
  id: "change-vm-size",
  severity: "warning",
  requirements: ["R47"],
  asks: "A VM size is changed by a planned upgrade that rebuilds every node.",
  why: "VMs can't be resized in place. AKS Engine reverts a change made in the portal.",
  *check(change) {
    for (const { site, before, after, beforePath, afterPath } of keptEngineClusters(change)) {
      const nodes = [
        {
          what: "control-plane",
          key: ["controlPlane"],
          oldKey: ["controlPlane"],
          had: before.controlPlane,
          has: after.controlPlane,
        },
        ...after.workerPools.flatMap((has, index) => {
          const oldIndex = before.workerPools.findIndex(({ name }) => name === has.name);
          const had = before.workerPools[oldIndex];
          return had === undefined
            ? []
            : [
                {
                  what: `${has.name} pool's`,
                  key: ["workerPools", index],
                  oldKey: ["workerPools", oldIndex],
                  had,
                  has,
                },
              ];
        }),
      ];
      for (const { what, key, oldKey, had, has } of nodes) {
        if (had.vmSize === has.vmSize) continue;
        yield {
          path: [...afterPath, ...key, "vmSize"],
          before: [...beforePath, ...oldKey, "vmSize"],
          message: `changing ${site} from ${had.vmSize} to ${has.vmSize} requires \`aks-engine-azurestack upgrade\`, which rebuilds every VM, including the ${what} nodes`,
          hint: "Plan 12 to 15 minutes per VM, and a quota for one more VM. Upgrade one site, and wait until it is healthy before you upgrade the next.",
        };
      }
    }
  },
};

export const changeKubernetesVersion: ChangeRule = {
  id: "change-kubernetes-version",
  severity: "error",
  requirements: ["R124", "R125"],
  asks: "Kubernetes is upgraded one minor version at a time, and never downgraded.",
  why: "API objects are migrated between consecutive minor versions, and an older API server can't read the etcd data of a newer one.",
  *check(change) {
    for (const { site, before, after, beforePath, afterPath } of keptEngineClusters(change)) {
      const [had, has] = [before.kubernetesVersion, after.kubernetesVersion];
      const at = { path: [...afterPath, "kubernetesVersion"], before: [...beforePath, "kubernetesVersion"] };
      const step = minorOf(has) - minorOf(had);
      if (compareVersions(has, had) < 0) {
        yield {
          ...at,
          message: `${site} can't be downgraded from Kubernetes ${had} to ${has}`,
          hint: `Keep ${had}, or use a later version.`,
        };
      } else if (step > 1) {
        yield {
          ...at,
          message: `${site} can't be upgraded directly from Kubernetes ${had} to ${has}, because it skips minor versions (${step} steps)`,
          hint: `Upgrade all sites to 1.${minorOf(had) + 1} first, then continue from there.`,
        };
      }
    }
  },
};

export const changeNetworkPlugin: ChangeRule = {
  id: "change-network-plugin",
  severity: "error",
  requirements: ["R71"],
  asks: "The network plugin of a cluster doesn't change.",
  why: "The plugin assigns the addresses of pods. With two different plugins, nodes can't reach each other's pods.",
  *check(change) {
    for (const { site, before, after, beforePath, afterPath } of keptEngineClusters(change)) {
      if (before.networkPlugin === after.networkPlugin) continue;
      yield {
        path: [...afterPath, "networkPlugin"],
        before: [...beforePath, "networkPlugin"],
        message: `the network plugin of ${site} can't change from ${before.networkPlugin} to ${after.networkPlugin}`,
        hint: REDEPLOY,
      };
    }
  },
};

export const changeDnsPrefix: ChangeRule = {
  id: "change-dns-prefix",
  severity: "error",
  requirements: ["R67"],
  asks: "The DNS prefix of a cluster doesn't change.",
  why: "It is part of the API server's certificates and of every kubeconfig.",
  *check(change) {
    for (const { site, before, after, beforePath, afterPath } of keptEngineClusters(change)) {
      if (before.dnsPrefix === after.dnsPrefix) continue;
      yield {
        path: [...afterPath, "dnsPrefix"],
        before: [...beforePath, "dnsPrefix"],
        message: `the DNS prefix of ${site} can't change from ${before.dnsPrefix} to ${after.dnsPrefix}, because it is part of the API server's certificates`,
        hint: REDEPLOY,
      };
    }
  },
};
