import { hubEndpoints, hubSitesOf, publicNameOf } from "@holdfast/fleet/azure-stack-hub";
import type { DesignRule } from "../rule.ts";

export const clusterNames: DesignRule = {
  id: "cluster-names",
  severity: "error",
  requirements: ["R20", "R140"],
  asks: "Clusters on the same Azure Stack Hub have different DNS prefixes and resource groups.",
  why: "Both must be unique on a Hub: otherwise the second deployment fails, or overwrites the first cluster.",
  example: {
    broken: "portalUrl: https://portal.seattle.azurestack.contoso.com/",
    fixed: "portalUrl: https://portal.orlando.azurestack.contoso.com",
  },
  *check(fleet) {
    const prefixes = new Map<string, number>();
    const groups = new Map<string, number>();
    for (const { site, index } of hubSitesOf(fleet)) {
      const { platform, cluster, name } = site;
      const { hub } = hubEndpoints(platform);
      const prefix = publicNameOf(platform, cluster.dnsPrefix).toLowerCase();
      const group = `${hub} ${platform.subscription} ${platform.resourceGroup}`.toLowerCase();
      const samePrefix = prefixes.get(prefix);
      const sameGroup = groups.get(group);
      if (samePrefix === undefined) prefixes.set(prefix, index);
      else {
        yield {
          path: ["sites", index, "cluster", "dnsPrefix"],
          message: `${name} and another cluster on the same Hub have the same DNS prefix, ${prefix}`,
          hint: `Use a different prefix for each, for example ${cluster.dnsPrefix}-2.`,
          related: [{ path: ["sites", samePrefix, "cluster", "dnsPrefix"], message: "the other cluster" }],
        };
      }
      if (sameGroup === undefined) groups.set(group, index);
      else {
        yield {
          path: ["sites", index, "platform", "resourceGroup"],
          message: `${name} and another cluster share the resource group ${platform.resourceGroup}, and would share load balancers and the route table`,
          hint: "Use a separate resource group for each cluster.",
          related: [{ path: ["sites", sameGroup, "platform", "resourceGroup"], message: "the other cluster" }],
        };
      }
    }
  },
};
