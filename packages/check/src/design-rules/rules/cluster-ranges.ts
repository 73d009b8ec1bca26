import { membersOf, parseIpv4, parseIpv4Range } from "@holdfast/fleet";
import type { Fleet, Network } from "@holdfast/fleet";
import { blockOf, blocksOverlap, hubLimits, isHubSite } from "@holdfast/fleet/azure-stack-hub";
import type { HubSite } from "@holdfast/fleet/azure-stack-hub";
import type { DesignRule, Path, Violation } from "../rule.ts";

/** kubenet assigns an address range to each node. */
const KUBENET_NODE_PREFIX = 24;

export const clusterRanges: DesignRule = {
  id: "cluster-ranges",
  severity: "error",
  requirements: ["R65", "R71"],
  asks: "The address ranges of pods and services are large enough, and don't overlap with anything that the cluster connects to.",
  why: "A cluster routes its own ranges internally. If another site uses the same addresses, it can't be reached, and no error explains why.",
  example: {
    broken: "serviceRange: 10.100.0.0/16\ndnsServiceAddress: 10.100.0.10",
    fixed: "serviceRange: 10.120.0.0/16\ndnsServiceAddress: 10.120.0.10",
  },
  *check(fleet) {
    const places = placesOf(fleet);
    for (const place of places.values()) {
      yield* checkOwn(place);
      for (const peer of place.peers) {
        const other = places.get(peer);
        if (other !== undefined) yield* checkAgainst(place, other);
      }
    }
    for (const [index, site] of fleet.sites.entries()) {
      if (isHubSite(site)) yield* checkSizes(site, ["sites", index, "network"]);
    }
  },
};

interface Place {
  readonly name: string;
  readonly network: Network;
  readonly path: Path;
  /** Pods get their addresses from the virtual network. */
  readonly podsInNetwork: boolean;
  /** Linked by a VPN or a private line, not over the Internet. */
  readonly peers: string[];
}

function placesOf(fleet: Fleet): ReadonlyMap<string, Place> {
  const places = new Map(
    membersOf(fleet).map((member, index): [string, Place] => [
      member.name,
      {
        name: member.name,
        network: member.network,
        path: [...(member.role === "site" ? ["sites", index] : ["witness"]), "network"],
        podsInNetwork: member.role === "site" && member.cluster?.networkPlugin === "azure",
        peers: [],
      },
    ]),
  );
  for (const {
    between: [a, b],
    kind,
  } of fleet.links) {
    if (kind === "public") continue;
    places.get(a)?.peers.push(b);
    places.get(b)?.peers.push(a);
  }
  return places;
}

function* checkOwn({ name, network, path, podsInNetwork }: Place): Iterable<Violation> {
  const { podRange, serviceRange, nodeSubnet, addressSpaces } = network;
  if (podRange !== undefined && serviceRange !== undefined && overlap(podRange, serviceRange)) {
    yield {
      path: [...path, "serviceRange"],
      message: `the address ranges for services (${serviceRange}) and pods (${podRange}) of ${name} overlap`,
      hint: "Use separate ranges.",
      related: [{ path: [...path, "podRange"], message: "the pod range" }],
    };
  }
  const own = addressSpaces.length > 0 || nodeSubnet === undefined ? addressSpaces : [nodeSubnet.range];
  for (const key of ["podRange", "serviceRange"] as const) {
    const range = network[key];
    const space = range === undefined ? undefined : own.find((one) => overlap(one, range));
    if (range === undefined || space === undefined || (key === "podRange" && podsInNetwork)) continue;
    yield {
      path: [...path, key],
      message: `${RANGE_USERS[key]} of ${name} (${range}) overlap with its own network, ${space}: machines there would be unreachable`,
      hint: "Use a range outside all networks that the cluster connects to.",
    };
  }
  yield* checkDnsAddress(name, network, path);
}

const RANGE_USERS = { podRange: "pods", serviceRange: "services" } as const;

function* checkAgainst({ name, network, path }: Place, other: Place): Iterable<Violation> {
  for (const key of ["podRange", "serviceRange"] as const) {
    const range = network[key];
    const position = range === undefined ? -1 : other.network.addressSpaces.findIndex((space) => overlap(space, range));
    if (range === undefined || position < 0) continue;
    yield {
      path: [...path, key],
      message: `${RANGE_USERS[key]} of ${name} (${range}) overlap with ${other.name} (${String(other.network.addressSpaces[position])}): the cluster couldn't reach that site`,
      hint: "Use a range outside the address spaces of all linked sites.",
      related: [{ path: [...other.path, "addressSpaces", position], message: `the range of ${other.name}` }],
    };
  }
}

/** AKS Engine rejects the first address, which belongs to the Kubernetes API's own service, and the last. */
function* checkDnsAddress(name: string, { serviceRange, dnsServiceAddress }: Network, path: Path): Iterable<Violation> {
  const address = dnsServiceAddress === undefined ? undefined : parseIpv4(dnsServiceAddress);
  if (serviceRange === undefined || address === undefined) return;
  const { first, last } = blockOf(serviceRange);
  if (address > first + 1 && address < last) return;
  yield {
    path: [...path, "dnsServiceAddress"],
    message: `${name} can't use ${String(dnsServiceAddress)} for its DNS service: it is ${address === last ? "the last address" : "one of the first two addresses"} of ${serviceRange}`,
    hint: "Use the tenth address of the range, which is the convention.",
    related: [{ path: [...path, "serviceRange"], message: "the range" }],
  };
}

function* checkSizes({ name, network, cluster }: HubSite, path: Path): Iterable<Violation> {
  if (cluster.networkPlugin === "azure") {
    yield* checkAzurePlugin(name, network, path);
    return;
  }
  const prefix = network.podRange === undefined ? undefined : parseIpv4Range(network.podRange)?.prefix;
  if (prefix === undefined) return;
  const nodes = cluster.controlPlane.count + cluster.workerPools.reduce((sum, pool) => sum + pool.count, 0) + 1;
  const room = Math.floor(2 ** (KUBENET_NODE_PREFIX - prefix));
  if (nodes > room) {
    yield {
      path: [...path, "podRange"],
      message: `podRange of ${name} is too small: a /${prefix} is enough for ${room} nodes, but the cluster has ${nodes}, including one more during upgrades (kubenet assigns a /${KUBENET_NODE_PREFIX} to each)`,
      hint: "Use a larger range, for example a /16. It can't be changed later.",
    };
  }
}

/** The plugin gives pods addresses from the node subnet. AKS Engine is configured with the address space that contains this subnet. */
function* checkAzurePlugin(name: string, { podRange, nodeSubnet, addressSpaces }: Network, path: Path) {
  if (podRange !== undefined) {
    yield {
      path: [...path, "podRange"],
      severity: "warning" as const,
      message: `podRange has no effect at ${name}: with networkPlugin: azure, pods get their addresses from the node subnet`,
      hint: "Remove podRange.",
    };
  }
  const position = addressSpaces.findIndex((space) => nodeSubnet !== undefined && overlap(space, nodeSubnet.range));
  const prefix = parseIpv4Range(addressSpaces[position] ?? "")?.prefix;
  if (prefix !== undefined && 32 - prefix < hubLimits.azureCniHostBitsMin) {
    yield {
      path: [...path, "addressSpaces", position],
      message: `the address space of ${name} is too small: AKS Engine with networkPlugin: azure needs a /${32 - hubLimits.azureCniHostBitsMin} or larger, not a /${prefix}`,
      hint: "Use a larger address space, or networkPlugin: kubenet.",
    };
  }
}

function overlap(a: string, b: string): boolean {
  return blocksOverlap(blockOf(a), blockOf(b));
}
