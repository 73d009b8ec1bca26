import type { Network } from "@holdfast/fleet";
import type { ChangeRule } from "../change-rule.ts";
import { isHub, keptSites } from "../kept.ts";

interface Range {
  readonly what: string;
  readonly path: readonly string[];
  readonly of: (network: Network) => string | undefined;
  /** If the old file had no range, AKS Engine chose one, so adding it later is a change, too. */
  readonly engineDefault: boolean;
}

const ranges: readonly Range[] = [
  {
    what: "node subnet",
    path: ["nodeSubnet"],
    of: ({ nodeSubnet }) => nodeSubnet && `${nodeSubnet.name} (${nodeSubnet.range})`,
    engineDefault: true,
  },
  { what: "gateway subnet", path: ["gatewaySubnet"], of: ({ gatewaySubnet }) => gatewaySubnet, engineDefault: false },
  { what: "pod range", path: ["podRange"], of: ({ podRange }) => podRange, engineDefault: true },
  { what: "service range", path: ["serviceRange"], of: ({ serviceRange }) => serviceRange, engineDefault: true },
  {
    what: "DNS service address",
    path: ["dnsServiceAddress"],
    of: ({ dnsServiceAddress }) => dnsServiceAddress,
    engineDefault: true,
  },
  {
    what: "first control-plane address",
    path: ["firstControlPlaneAddress"],
    of: ({ firstControlPlaneAddress }) => firstControlPlaneAddress,
    engineDefault: true,
  },
  {
    what: "virtual network",
    path: ["existing"],
    of: ({ existing }) => existing && `${existing.resourceGroup}/${existing.virtualNetwork}`,
    engineDefault: true,
  },
];

export const changeNetwork: ChangeRule = {
  id: "change-network",
  severity: "error",
  requirements: ["R71", "R72"],
  asks: "Subnets, address spaces, and the ranges for pods and services of a cluster don't change.",
  why: "Addresses are assigned when nodes are deployed, and are part of certificates, routes and firewall rules at both ends of a VPN.",
  *check(change) {
    for (const { before, after, beforePath, afterPath } of keptSites(change)) {
      const hint =
        "Keep the value. Otherwise add a new site with the new network, wait until it has caught up, then remove the old site.";
      const [had, has] = [before.network, after.network];
      for (const [index, space] of had.addressSpaces.entries()) {
        if (has.addressSpaces.includes(space)) continue;
        yield {
          path: [...afterPath, "network", "addressSpaces"],
          before: [...beforePath, "network", "addressSpaces", index],
          message: `the address space ${space} can't be removed from ${before.name}, because the cluster uses it`,
          hint: "Keep it. You can add more address spaces.",
        };
      }
      for (const { what, path, of, engineDefault } of ranges) {
        const [from, to] = [of(had), of(has)];
        if (from === to) continue;
        const unset = from === undefined || to === undefined;
        if (unset && !(engineDefault && isHub(before))) continue;
        yield {
          path: [...afterPath, "network", ...path],
          before: [...beforePath, "network", ...path],
          message: `the ${what} of ${before.name} can't change from ${from ?? "AKS Engine's default"} to ${to ?? "another value"}`,
          hint,
        };
      }
    }
  },
};

export const changeVpnGateway: ChangeRule = {
  id: "change-vpn-gateway",
  severity: "error",
  requirements: ["R65"],
  asks: "The SKU of a VPN gateway doesn't change.",
  why: "Changing the SKU means deleting and recreating the gateway. All of the site's links are down until then, and the gateway gets a new address.",
  *check(change) {
    for (const { before, after, beforePath, afterPath } of keptSites(change)) {
      const [from, to] = [before.network.vpnGateway?.sku, after.network.vpnGateway?.sku];
      if (from === undefined || to === undefined || from === to) continue;
      yield {
        path: [...afterPath, "network", "vpnGateway", "sku"],
        before: [...beforePath, "network", "vpnGateway", "sku"],
        message: `the VPN gateway of ${before.name} must be deleted and recreated to change from ${from} to ${to}`,
        hint: "Drain the site, remove the gateway from the file and apply, add the new one and apply, then connect the links again.",
      };
    }
  },
};
