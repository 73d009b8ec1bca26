import { hubEndpoints } from "@holdfast/fleet/azure-stack-hub";
import type { DesignRule } from "../rule.ts";

export const differentHubs: DesignRule = {
  id: "different-hubs",
  severity: "error",
  requirements: ["R15", "R18", "R75", "R140"],
  asks: "Sites are on different Azure Stack Hubs, and each has its own AKS Engine cluster.",
  why: "A Hub has one power supply, one storage system and one update process. Two sites on the same Hub fail together.",
  example: {
    broken: "portalUrl: https://portal.seattle.azurestack.contoso.com/",
    fixed: "portalUrl: https://portal.orlando.azurestack.contoso.com",
  },
  *check({ sites, witness }) {
    const first = new Map<string, { readonly name: string; readonly path: readonly (string | number)[] }>();
    for (const [index, { name, platform, cluster }] of sites.entries()) {
      if (platform.kind !== "azure-stack-hub") continue;
      const path = ["sites", index, "platform", "portalUrl"];
      const { hub } = hubEndpoints(platform);
      const earlier = first.get(hub);
      if (earlier === undefined) first.set(hub, { name, path });
      else yield shared(name, hub, path, earlier);
      if (cluster === undefined) {
        yield {
          path: ["sites", index],
          severity: "warning",
          message: `${name} is on a Hub but has no \`cluster\`: holdfast can't check its sizes, versions and quotas, and renders nothing for AKS Engine`,
          hint: "Add cluster: with kubernetesVersion, dnsPrefix, controlPlane, workerPools and ssh.",
        };
      }
    }
    if (witness?.platform.kind !== "azure-stack-hub") return;
    const { hub } = hubEndpoints(witness.platform);
    const site = first.get(hub);
    if (site !== undefined) yield shared(witness.name, hub, ["witness", "platform", "portalUrl"], site);
  },
};

function shared(
  name: string,
  hub: string,
  path: readonly (string | number)[],
  earlier: { readonly name: string; readonly path: readonly (string | number)[] },
) {
  return {
    path,
    message: `${name} and ${earlier.name} are on the same Hub, ${hub}, and fail together`,
    hint: "Move one of them to another Hub.",
    related: [{ path: earlier.path, message: `${earlier.name} is defined here` }],
  };
}
