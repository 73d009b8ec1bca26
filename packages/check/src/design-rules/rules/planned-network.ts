import { blockOf, defaultNetwork, formatAddress, hubLimits, hubSitesOf } from "@holdfast/fleet/azure-stack-hub";
import type { HubSite } from "@holdfast/fleet/azure-stack-hub";
import type { DesignRule, Path, Violation } from "../rule.ts";

export const plannedNetwork: DesignRule = {
  id: "planned-network",
  severity: "error",
  requirements: ["R21", "R65", "R71", "R72"],
  asks: "A cluster on Azure Stack Hub uses a planned network: its own subnet and fixed addresses, preferably in an existing network.",
  why: "By default, AKS Engine creates the same network, 10.0.0.0/8, at every site. It can't be changed later, and two sites with the same network can't be connected.",
  example: {
    broken: "gatewaySubnet: 10.100.255.224/27",
    fixed: "gatewaySubnet: 10.100.255.224/27\nfirstControlPlaneAddress: 10.100.1.229",
  },
  *check(fleet) {
    const linked = new Map<string, string>();
    for (const {
      between: [a, b],
      kind,
    } of fleet.links) {
      if (kind === "public") continue;
      if (!linked.has(a)) linked.set(a, b);
      if (!linked.has(b)) linked.set(b, a);
    }
    for (const { site, index } of hubSitesOf(fleet)) {
      yield* checkSite(site, linked.get(site.name), ["sites", index, "network"]);
    }
  },
};

function* checkSite({ name, network, platform }: HubSite, peer: string | undefined, path: Path): Iterable<Violation> {
  const { nodeSubnet, firstControlPlaneAddress, existing, addressSpaces } = network;
  if (nodeSubnet === undefined) {
    yield withoutSubnet(name, peer, existing === undefined ? path : [...path, "existing"], existing?.virtualNetwork);
    return;
  }
  if (firstControlPlaneAddress === undefined) {
    yield {
      path: [...path, "nodeSubnet"],
      message: `${name} has a nodeSubnet but no firstControlPlaneAddress, and AKS Engine needs both`,
      hint: `Add firstControlPlaneAddress: ${suggestion(nodeSubnet.range)}, the first of ${hubLimits.controlPlaneAddresses} free addresses near the end of the subnet.`,
    };
  }
  if (addressSpaces.length === 0 && peer !== undefined) {
    yield {
      path: [...path, "addressSpaces"],
      severity: "warning",
      message: `${name} has a link to ${peer} but no address space, so traffic can't be routed over the link`,
      hint: `Set addressSpaces to the range of the virtual network, which contains ${nodeSubnet.range}.`,
    };
  }
  if (existing !== undefined && existing.resourceGroup.toLowerCase() !== platform.resourceGroup.toLowerCase()) {
    yield {
      path: [...path, "existing", "resourceGroup"],
      severity: "advice",
      message: `the network of ${name} is in the resource group ${existing.resourceGroup}, but its cluster is in ${platform.resourceGroup}; Microsoft's guide uses the same for both`,
      hint: "Use one resource group, or give the service principal a role on the network's group, where it attaches the route table.",
      related: [
        { path: [...path.slice(0, -1), "platform", "resourceGroup"], message: "the resource group of the cluster" },
      ],
    };
  }
}

function withoutSubnet(name: string, peer: string | undefined, path: Path, network: string | undefined): Violation {
  const hint =
    "Add nodeSubnet: { name: ..., range: ... } and firstControlPlaneAddress, with ranges that no other site uses.";
  if (network !== undefined) {
    return {
      path,
      message: `${name} uses the network ${network}, but has no subnet for its nodes`,
      hint,
    };
  }
  if (peer !== undefined) {
    return {
      path,
      message: `${name} can't be connected to ${peer}: without a planned network, both use AKS Engine's default range ${defaultNetwork.addressSpace}`,
      hint,
    };
  }
  return {
    path,
    severity: "advice",
    message: `${name} would use AKS Engine's default network ${defaultNetwork.addressSpace}, which can't be changed or connected to another site later`,
    hint,
  };
}

/** Follows Microsoft's guide: .224 of a /24, two blocks of 16 from the end. */
function suggestion(range: string): string {
  const { first, last } = blockOf(range);
  return formatAddress(Math.max(first + 4, last - 2 * hubLimits.controlPlaneAddresses + 1));
}
