import type { SiteName } from "@holdfast/fleet";
import { vpnGatewaySkus } from "@holdfast/fleet/azure-stack-hub";
import type { HubPlace, Peer, PlannedNetwork } from "./hub-place.ts";
import { hubResource } from "./hub-place.ts";
import { pairName, parameterFor, sharedKeySecret, shellVariable } from "./names.ts";
import { networkNames } from "./network.ts";
import { expression, idOf, parameter } from "./template.ts";
import type { Parameter, Resource, ResourceBody, Template } from "./template.ts";
import { vaultOf } from "./vault.ts";

const LOCAL_GATEWAY = "Microsoft.Network/localNetworkGateways";
const CONNECTION = "Microsoft.Network/connections";
const GATEWAY = "Microsoft.Network/virtualNetworkGateways";

/**
 * The strongest policy that both a Hub and public Azure support. It is set explicitly, so that both ends match regardless of their defaults. All
 * eight fields are required, and GCM includes authentication (azure-stack-vpn-gateway-settings.md, 02/2022).
 */
export const IPSEC_POLICY = {
  ikeEncryption: "AES256",
  ikeIntegrity: "SHA384",
  dhGroup: "ECP384",
  ipsecEncryption: "GCMAES256",
  ipsecIntegrity: "GCMAES256",
  pfsGroup: "ECP384",
  saLifeTimeSeconds: 27_000,
  saDataSizeKilobytes: 102_400_000,
} as const;

/** Other sites that the gateway connects to. A tunnel needs the address ranges at its other end. */
export function vpnPeers({ peers }: Pick<HubPlace, "peers">): readonly Peer[] {
  return peers.filter(({ link, member }) => link === "vpn" && member.network.addressSpaces.length > 0);
}

/** A gateway with its tunnels, on a Hub or in public Azure: the same resources with different API versions. */
interface TunnelEnd {
  readonly name: SiteName;
  readonly peers: readonly Peer[];
  /** Name of the VPN gateway. */
  readonly gateway: string;
  /** Whether the gateway's size supports a custom policy. */
  readonly hasPolicy: boolean;
  /** Source of this end's key for the tunnel to a peer. */
  readonly sharedKey: (peer: SiteName) => Pick<Parameter, "secret" | "fromShell">;
  readonly resource: (type: typeof LOCAL_GATEWAY | typeof CONNECTION, name: string, body: ResourceBody) => Resource;
}

/**
 * Phase 2: this site's ends of its tunnels, deployed when the gateways of all peers have addresses. All traffic between two Hubs shares one connection,
 * because all gateways of a Hub have the same public address.
 */
export function connectionsTemplate(place: HubPlace, planned: PlannedNetwork): Template | undefined {
  const peers = vpnPeers(place);
  if (peers.length === 0 || planned.gatewayRange === undefined) return undefined;
  const sku = place.network.vpnGateway?.sku;
  return tunnelsTemplate({
    name: place.name,
    peers,
    gateway: networkNames(place).gateway,
    hasPolicy: sku !== undefined && vpnGatewaySkus[sku].customPolicy,
    sharedKey: (peer) => ({ secret: { vaultId: vaultOf(place).id, name: sharedKeySecret(place.name, peer) } }),
    resource: (type, name, body) => hubResource(place, type, name, body),
  });
}

export function tunnelsTemplate(end: TunnelEnd): Template {
  return {
    parameters: {
      vpnGatewayName: {
        type: "string",
        about: "The VPN gateway of the virtual network, in this resource group.",
        value: end.gateway,
      },
      ...Object.fromEntries(end.peers.flatMap(({ member }) => peerParameters(end, member.name))),
    },
    resources: end.peers.flatMap((peer) => tunnelResources(end, peer)),
  };
}

function peerParameters(end: TunnelEnd, peer: SiteName): readonly (readonly [string, Parameter])[] {
  return [
    [
      parameterFor("gatewayAddress", peer),
      {
        type: "string",
        about: `Public address of the VPN gateway of ${peer}, known after its phase 1.`,
        fromShell: shellVariable("GATEWAY_ADDRESS", peer),
      },
    ],
    [
      parameterFor("sharedKey", peer),
      {
        type: "securestring",
        about: `Shared key of the tunnel to ${peer}.`,
        ...end.sharedKey(peer),
      },
    ],
  ];
}

function tunnelResources(end: TunnelEnd, { member }: Peer): readonly Resource[] {
  const name = pairName(end.name, member.name);
  // The schema requires `properties` in addition to the ID, so pass an empty object.
  const gateway = { id: `[${idOf(GATEWAY, expression(parameter("vpnGatewayName")))}]`, properties: {} };
  return [
    end.resource(LOCAL_GATEWAY, name, {
      properties: {
        gatewayIpAddress: `[${parameter(parameterFor("gatewayAddress", member.name))}]`,
        localNetworkAddressSpace: { addressPrefixes: member.network.addressSpaces },
      },
    }),
    end.resource(CONNECTION, name, {
      dependsOn: [`[${idOf(LOCAL_GATEWAY, name)}]`],
      properties: {
        connectionType: "IPsec",
        virtualNetworkGateway1: gateway,
        localNetworkGateway2: { id: `[${idOf(LOCAL_GATEWAY, name)}]`, properties: {} },
        routingWeight: 10,
        enableBgp: false,
        usePolicyBasedTrafficSelectors: false,
        sharedKey: `[${parameter(parameterFor("sharedKey", member.name))}]`,
        ...(end.hasPolicy ? { ipsecPolicies: [IPSEC_POLICY] } : {}),
      },
    }),
  ];
}
