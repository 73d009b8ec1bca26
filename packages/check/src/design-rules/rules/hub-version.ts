import { hubSitesOf, vmSizeOf } from "@holdfast/fleet/azure-stack-hub";
import type { HubSite } from "@holdfast/fleet/azure-stack-hub";
import type { DesignRule, Path } from "../rule.ts";

export const hubVersion: DesignRule = {
  id: "hub-version",
  severity: "error",
  requirements: ["R20", "R130"],
  asks: "The Azure Stack Hub's version supports the API versions and VM sizes that are deployed to it.",
  why: "A Hub supports older versions of the Resource Manager APIs than Azure, and fewer VM sizes. It rejects everything else.",
  example: {
    broken: "apiProfile: 2019-03-01-hybrid\nconnectivity: connected",
    fixed: "connectivity: connected",
  },
  *check(fleet) {
    for (const { site, index } of hubSitesOf(fleet)) {
      if (site.platform.apiProfile !== "2019-03-01-hybrid") continue;
      const profile: Path = ["sites", index, "platform", "apiProfile"];
      yield {
        path: profile,
        severity: "warning",
        message: `${site.name} uses the API profile 2019-03-01-hybrid, for a Hub before version 2102, which current releases of AKS Engine don't support`,
        hint: "Ask the operator to update the Hub, then set apiProfile: 2020-09-01-hybrid.",
      };
      for (const { vmSize, path } of sizesOf(site, ["sites", index])) {
        if (vmSizeOf(vmSize)?.minHubVersion === undefined) continue;
        yield {
          path,
          message: `${site.name} doesn't have the VM size ${vmSize}, which requires Hub version 2102`,
          hint: "Use a size from an older family, for example Standard_D4_v2.",
          related: [{ path: profile, message: "the version is configured here" }],
        };
      }
    }
  },
};

function sizesOf(
  { cluster, platform }: HubSite,
  site: Path,
): readonly { readonly vmSize: string; readonly path: Path }[] {
  return [
    { vmSize: platform.engine.helperVmSize, path: [...site, "platform", "engine", "helperVmSize"] },
    { vmSize: cluster.controlPlane.vmSize, path: [...site, "cluster", "controlPlane", "vmSize"] },
    ...cluster.workerPools.map(({ vmSize }, position) => ({
      vmSize,
      path: [...site, "cluster", "workerPools", position, "vmSize"],
    })),
  ];
}
