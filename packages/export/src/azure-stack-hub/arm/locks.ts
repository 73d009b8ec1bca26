import { hubApiVersion } from "@holdfast/fleet/azure-stack-hub";
import type { HubPlace, PlannedNetwork } from "./hub-place.ts";
import { networkNames } from "./network.ts";
import { parameter } from "./template.ts";
import type { Parameter, Resource, Template } from "./template.ts";

/**
 * Locks against accidental deletion of the network, and with it the cluster (R116): users who can change a resource group must remove the lock
 * first. AKS Engine can still add and remove machines. The lock of the vault is in the vault's template.
 */
export function locksTemplate(place: HubPlace, planned: PlannedNetwork): Template {
  const { gateway } = networkNames(place);
  const network = lock(place, "Microsoft.Network/virtualNetworks", "virtualNetworkName", "The cluster's network.");
  const virtualNetworkName: Parameter = {
    type: "string",
    about: "The virtual network of the cluster.",
    value: planned.virtualNetwork,
  };
  if (planned.gatewayRange === undefined) return { parameters: { virtualNetworkName }, resources: [network] };
  const vpnGatewayName: Parameter = { type: "string", about: "The network's VPN gateway.", value: gateway };
  return {
    parameters: { virtualNetworkName, vpnGatewayName },
    resources: [
      network,
      lock(
        place,
        "Microsoft.Network/virtualNetworkGateways",
        "vpnGatewayName",
        "A recreated gateway would get a different public address.",
      ),
    ],
  };
}

function lock({ platform }: HubPlace, type: string, name: string, notes: string): Resource {
  return {
    type: `${type}/providers/locks`,
    apiVersion: hubApiVersion(platform.apiProfile, "Microsoft.Authorization/locks"),
    name: `[concat(${parameter(name)}, '/Microsoft.Authorization/keep')]`,
    properties: { level: "CanNotDelete", notes },
  };
}
