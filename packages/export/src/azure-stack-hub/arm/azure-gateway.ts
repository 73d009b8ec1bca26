import type { VpnGatewaySku } from "@holdfast/fleet";
import { keyVaultName, tunnelKey } from "../../secret-storage/index.ts";
import type { AzurePlace } from "./azure-place.ts";
import { azureType, azureVersions } from "./azure-versions.ts";
import type { AzureResourceType } from "./azure-versions.ts";
import { tunnelsTemplate } from "./connections.ts";
import { sharedKeySecret } from "./names.ts";
import { GATEWAY_SUBNET, networkNames, routeBasedGateway } from "./network.ts";
import { publicVault } from "./public-vault.ts";
import type { NamedTemplate } from "./site-templates.ts";
import { HERE, idOf, parameter } from "./template.ts";
import type { Output, Parameter, Resource, ResourceBody, Template } from "./template.ts";

const VNET = "Microsoft.Network/virtualNetworks";
const SUBNET = "Microsoft.Network/virtualNetworks/subnets";
const ADDRESS = "Microsoft.Network/publicIPAddresses";
const GATEWAY = "Microsoft.Network/virtualNetworkGateways";

/**
 * Maps the fleet file's gateway SKUs to the current ones in public Azure. Azure no longer creates the older ones, and migrates existing ones to these
 * (azure-docs includes/vpn-gateway-deprecate-sku-faq.md, vpn-gateway/gateway-sku-upgrade).
 */
const SIZES: Readonly<Record<VpnGatewaySku, string>> = {
  Basic: "VpnGw1AZ",
  Standard: "VpnGw1AZ",
  HighPerformance: "VpnGw2AZ",
  VpnGw1: "VpnGw1AZ",
  VpnGw2: "VpnGw2AZ",
  VpnGw3: "VpnGw3AZ",
};

/** Templates for the VPN of a site in public Azure, in the order of deployment, with the same two phases as on a Hub. */
export function gatewayTemplates(place: AzurePlace): readonly NamedTemplate[] {
  const { resourceGroup } = place.planned;
  return [
    { name: "1-network", template: gatewayNetwork(place), resourceGroup },
    { name: "2-connections", template: tunnels(place), resourceGroup },
  ];
}

/**
 * Resource Manager replaces a virtual network completely: deploying it again would delete subnets that were added since, including the cluster's.
 * So the network is created once, and later only the gateway's subnet is deployed.
 */
function gatewayNetwork(place: AzurePlace): Template {
  const { virtualNetwork, exists } = place.planned;
  const names = networkNames(place);
  const gatewayCondition = `[${parameter("createVpnGateway")}]`;
  const subnetId = idOf(SUBNET, virtualNetwork, GATEWAY_SUBNET);
  return {
    parameters: networkParameters(place),
    resources: [
      ...(exists ? [] : [wholeNetwork(place)]),
      azureResource(place, SUBNET, `${virtualNetwork}/${GATEWAY_SUBNET}`, {
        ...(exists ? {} : { dependsOn: [`[${idOf(VNET, virtualNetwork)}]`] }),
        properties: { addressPrefix: `[${parameter("gatewayRange")}]` },
      }),
      // Gateways of these sizes need a static address of this SKU.
      azureResource(place, ADDRESS, names.gatewayAddress, {
        condition: gatewayCondition,
        sku: { name: "Standard" },
        properties: { publicIPAllocationMethod: "Static", publicIPAddressVersion: "IPv4" },
      }),
      azureResource(place, GATEWAY, names.gateway, {
        condition: gatewayCondition,
        dependsOn: [`[${idOf(ADDRESS, names.gatewayAddress)}]`, `[${subnetId}]`],
        properties: routeBasedGateway(`[${parameter("vpnGatewaySku")}]`, idOf(ADDRESS, names.gatewayAddress), subnetId),
      }),
    ],
    outputs: outputsOf(place),
  };
}

function networkParameters({ sku = "VpnGw1", planned }: AzurePlace): Record<string, Parameter> {
  return {
    ...(planned.exists
      ? {}
      : {
          createVirtualNetwork: {
            type: "bool" as const,
            about:
              "Whether to create the virtual network. Enable this only for the first deployment. Later, it would delete other subnets.",
            fromShell: "$CREATE_NETWORK",
          },
        }),
    gatewayRange: {
      type: "string",
      about: "Address range of the gateway's subnet. It must be free in the virtual network.",
      value: planned.gatewayRange,
    },
    createVpnGateway: {
      type: "bool",
      about: "Set this to false if the virtual network already has a VPN gateway, because it can have only one.",
      value: true,
    },
    vpnGatewaySku: {
      type: "string",
      about: "Size of the VPN gateway.",
      value: SIZES[sku],
    },
  };
}

function wholeNetwork(place: AzurePlace): Resource {
  const { virtualNetwork, addressSpaces, nodes } = place.planned;
  const subnets = nodes === undefined ? [] : [{ name: nodes.name, properties: { addressPrefix: nodes.range } }];
  return azureResource(place, VNET, virtualNetwork, {
    condition: `[${parameter("createVirtualNetwork")}]`,
    properties: { addressSpace: { addressPrefixes: addressSpaces }, subnets },
  });
}

function outputsOf(place: AzurePlace): Record<string, Output> {
  const address = idOf(ADDRESS, networkNames(place).gatewayAddress);
  const network = idOf(VNET, place.planned.virtualNetwork);
  return {
    addressSpaces: {
      type: "array",
      value: `[reference(${network}, '${azureVersions[VNET]}').addressSpace.addressPrefixes]`,
    },
    gatewayAddress: {
      type: "string",
      value: `[if(${parameter("createVpnGateway")}, reference(${address}, '${azureVersions[ADDRESS]}').ipAddress, '')]`,
    },
  };
}

/** Always sets the IPsec policy, because all these SKUs support one. It matches the default of Hub gateways that can't be configured. */
function tunnels(place: AzurePlace): Template {
  return tunnelsTemplate({
    name: place.name,
    peers: place.peers,
    gateway: networkNames(place).gateway,
    hasPolicy: true,
    sharedKey: (peer) => {
      const vault = publicVault(place.fleet);
      // Resource Manager reads only vaults in its own cloud. If secrets are stored elsewhere, a file provides the key.
      return vault === undefined
        ? { fromShell: `@$WORK/${sharedKeySecret(place.name, peer)}` }
        : { secret: { vaultId: vault.id, name: keyVaultName(tunnelKey(place.name, peer)) } };
    },
    resource: (type, name, body) => azureResource(place, type, name, body),
  });
}

function azureResource(place: AzurePlace, type: AzureResourceType, name: string, rest: ResourceBody): Resource {
  const { condition, ...others } = rest;
  const tags = { "holdfast-fleet": place.fleet.name, "holdfast-site": place.name };
  return {
    ...azureType(type),
    name,
    ...(condition === undefined ? {} : { condition }),
    ...(type === SUBNET ? {} : { location: HERE, tags }),
    ...others,
  };
}
