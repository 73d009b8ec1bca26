import { membersOf } from "@holdfast/fleet";
import type { AzureStackHub, Cluster, Fleet, Link, Member, Network, SiteAddresses, SiteName } from "@holdfast/fleet";
import { hubApiVersion } from "@holdfast/fleet/azure-stack-hub";
import type { HubResourceType } from "@holdfast/fleet/azure-stack-hub";
import { freeRange } from "./free-range.ts";
import { resourceName } from "./names.ts";
import { HERE } from "./template.ts";
import type { Resource, ResourceBody } from "./template.ts";

/** A site or witness on an Azure Stack Hub, with the data for its templates. */
export interface HubPlace {
  readonly fleet: Fleet;
  readonly name: SiteName;
  readonly role: "site" | "witness";
  readonly platform: AzureStackHub;
  readonly cluster: Cluster | undefined;
  readonly network: Network;
  readonly addresses: SiteAddresses;
  /** Other sites with a link, in the order of the links. */
  readonly peers: readonly Peer[];
}

export interface Peer {
  readonly link: Link["kind"];
  readonly member: Member;
}

/** Returns the members that run on a Hub, in file order. */
export function hubPlaces(fleet: Fleet): readonly HubPlace[] {
  const peers = peersOf(fleet);
  return membersOf(fleet).flatMap((member) => {
    const { name, role, platform, network, addresses } = member;
    if (platform.kind !== "azure-stack-hub") return [];
    const cluster = member.role === "site" ? member.cluster : undefined;
    return [{ fleet, name, role, platform, cluster, network, addresses, peers: peers.get(name) ?? [] }];
  });
}

/** Linked sites for each member, in the order of the links. */
export function peersOf(fleet: Fleet): ReadonlyMap<SiteName, readonly Peer[]> {
  const members = new Map(membersOf(fleet).map((member) => [member.name, member]));
  const peers = new Map<SiteName, Peer[]>();
  for (const { between, kind } of fleet.links) {
    for (const [name, other] of [between, between.toReversed()] as [SiteName, SiteName][]) {
      const member = members.get(other);
      if (member !== undefined) peers.set(name, [...(peers.get(name) ?? []), { link: kind, member }]);
    }
  }
  return peers;
}

/** The network planned in the fleet file. Without one, AKS Engine creates its own, and there is nothing to render. */
export interface PlannedNetwork {
  readonly resourceGroup: string;
  readonly virtualNetwork: string;
  /** Whether the network already exists. If so, only subnets are added. */
  readonly exists: boolean;
  readonly addressSpaces: readonly string[];
  readonly nodes: { readonly name: string; readonly range: string };
  /** Subnet for the helper machine and the pipeline agent. Undefined if no address range is free. They then use the nodes' subnet. */
  readonly helpers: { readonly name: string; readonly range: string } | undefined;
  readonly gatewayRange: string | undefined;
}

export function plannedNetwork({ name, platform, network }: HubPlace): PlannedNetwork | undefined {
  const { addressSpaces, nodeSubnet, gatewaySubnet, existing } = network;
  if (nodeSubnet === undefined || addressSpaces.length === 0) return undefined;
  const taken = [nodeSubnet.range, ...(gatewaySubnet === undefined ? [] : [gatewaySubnet])];
  const room = freeRange(addressSpaces, taken, 28);
  return {
    resourceGroup: existing?.resourceGroup ?? platform.resourceGroup,
    virtualNetwork: existing?.virtualNetwork ?? resourceName(name, "vnet", 64),
    exists: existing !== undefined,
    addressSpaces,
    nodes: nodeSubnet,
    helpers: room === undefined ? undefined : { name: helpersName(nodeSubnet.name), range: room },
    gatewayRange: network.vpnGateway === undefined ? undefined : gatewaySubnet,
  };
}

/** Subnet names in a network must be unique regardless of case. */
function helpersName(nodes: string): string {
  return nodes.toLowerCase() === "helpers" ? "helpers-2" : "helpers";
}

/** A resource on this Hub, in the API version of its profile. */
export function hubResource(
  { fleet, name: site, platform }: HubPlace,
  type: HubResourceType,
  name: string,
  rest: ResourceBody,
): Resource {
  const { condition, ...others } = rest;
  return {
    type,
    apiVersion: hubApiVersion(platform.apiProfile, type),
    name,
    ...(condition === undefined ? {} : { condition }),
    ...(hasPlace(type) ? { location: HERE, tags: { "holdfast-fleet": fleet.name, "holdfast-site": site } } : {}),
    ...others,
  };
}

/** Whether the resource type has a location. Subnets and authorization resources don't. */
function hasPlace(type: HubResourceType): boolean {
  return !type.startsWith("Microsoft.Authorization/") && type !== "Microsoft.Network/virtualNetworks/subnets";
}
