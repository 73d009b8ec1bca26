import { hubSitesOf, kuredVersionFor } from "@holdfast/fleet/azure-stack-hub";
import type { DesignRule } from "../rule.ts";

export const kuredVersion: DesignRule = {
  id: "kured-version",
  severity: "warning",
  requirements: ["R129"],
  asks: "If kured reboots the nodes, a kured release supports the cluster's Kubernetes version.",
  why: "Each kured version is built for one Kubernetes version. With another one it may fail to drain nodes, which then keep their old kernel.",
  example: { broken: "kubernetesVersion: 1.27.16", fixed: "kubernetesVersion: 1.34.4" },
  *check(fleet) {
    if (fleet.maintenance.reboots !== "kured") return;
    for (const { site, index } of hubSitesOf(fleet)) {
      const version = site.cluster.kubernetesVersion;
      if (kuredVersionFor(version) !== undefined) continue;
      yield {
        path: ["sites", index, "cluster", "kubernetesVersion"],
        message: `kured can't reboot the nodes of ${site.name}: holdfast lists no kured version for Kubernetes ${version}`,
        hint: "Use a Kubernetes version that kured supports, or set reboots: manual and reboot the nodes yourself.",
        related: [{ path: ["maintenance", "reboots"], message: "kured is enabled here" }],
      };
    }
  },
};
