import { parseIpv4Range } from "@holdfast/fleet";
import type { Network } from "@holdfast/fleet";
import { blockOf, blocksOverlap, hubLimits, vpnGatewaySkus } from "@holdfast/fleet/azure-stack-hub";
import type { DesignRule, Path, Violation } from "../rule.ts";

export const vpnGateway: DesignRule = {
  id: "vpn-gateway",
  severity: "error",
  requirements: ["R64", "R65", "R72"],
  asks: "A site on Azure Stack Hub with a VPN link has a VPN gateway of a supported size, in a dedicated subnet that is large enough.",
  why: "The link needs the gateway, and changing its subnet or size means deleting and recreating it.",
  example: { broken: "gatewaySubnet: 10.100.1.224/27", fixed: "gatewaySubnet: 10.100.255.224/27" },
  *check({ sites, links }) {
    const linked = new Map<string, number>();
    for (const [index, { between, kind }] of links.entries()) {
      if (kind !== "vpn") continue;
      for (const name of between) if (!linked.has(name)) linked.set(name, index);
    }
    for (const [index, { name, platform, network }] of sites.entries()) {
      if (platform.kind !== "azure-stack-hub") continue;
      const path: Path = ["sites", index, "network"];
      yield* checkGateway(name, network, linked.get(name), path);
      yield* checkSubnet(name, network, path);
    }
  },
};

function* checkGateway(name: string, network: Network, link: number | undefined, path: Path): Iterable<Violation> {
  const at = [...path, "vpnGateway"];
  const { vpnGateway: gateway, existing } = network;
  if (gateway === undefined) {
    if (link === undefined) return;
    yield {
      path: at,
      ...(existing === undefined ? {} : { severity: "warning" as const }),
      message:
        existing === undefined
          ? `${name} has a VPN link but no VPN gateway`
          : `${name} has a VPN link, but the gateway of its network ${existing.virtualNetwork} is unknown`,
      hint: "Add vpnGateway: { sku: HighPerformance }, with the size of the existing gateway.",
      related: [{ path: ["links", link], message: "the link" }],
    };
    return;
  }
  if (link === undefined) {
    yield {
      path: at,
      severity: "advice",
      message: `${name} has a VPN gateway but no VPN link, which wastes a gateway and a public address of the subscription's quota`,
      hint: "Remove vpnGateway, or add the link.",
    };
  }
  if (vpnGatewaySkus[gateway.sku].needsFastPath) {
    yield {
      path: [...at, "sku"],
      severity: "advice",
      message: `the gateway size ${gateway.sku} requires VPN Fast Path on the Hub and support for NAT-T at the other end`,
      hint: "Ask the operator before the network is built. HighPerformance is the largest size that every Hub has.",
    };
  }
}

function* checkSubnet(name: string, { gatewaySubnet, nodeSubnet }: Network, path: Path): Iterable<Violation> {
  const prefix = gatewaySubnet === undefined ? undefined : parseIpv4Range(gatewaySubnet)?.prefix;
  if (gatewaySubnet === undefined || prefix === undefined) return;
  const at = [...path, "gatewaySubnet"];
  if (prefix > hubLimits.gatewaySubnetPrefixMax) {
    yield {
      path: at,
      message: `${gatewaySubnet} is too small for the VPN gateway of ${name}, which needs a /${hubLimits.gatewaySubnetPrefixMax}`,
      hint: `Use a /${hubLimits.gatewaySubnetPrefixAdvised} or larger.`,
    };
  } else if (prefix > hubLimits.gatewaySubnetPrefixAdvised) {
    yield {
      path: at,
      severity: "warning",
      message: `${gatewaySubnet} may be too small for later versions of the VPN gateway of ${name}: Microsoft recommends a /${hubLimits.gatewaySubnetPrefixAdvised} or larger`,
      hint: `Use a /${hubLimits.gatewaySubnetPrefixAdvised} or larger. The subnet can't be changed while the gateway exists.`,
    };
  }
  if (nodeSubnet !== undefined && blocksOverlap(blockOf(gatewaySubnet), blockOf(nodeSubnet.range))) {
    yield {
      path: at,
      message: `the gateway subnet of ${name}, ${gatewaySubnet}, overlaps with the nodes' subnet ${nodeSubnet.range}, but must not contain anything else`,
      hint: "Use another part of the address space.",
      related: [{ path: [...path, "nodeSubnet"], message: "the subnet of the nodes" }],
    };
  }
}
