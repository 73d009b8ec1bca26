import type { VpnGatewaySku } from "../spec/index.ts";

/** A VPN gateway size. To change it, the gateway must be deleted and recreated. */
interface VpnGatewayCapacity {
  /** Throughput per connection. */
  readonly mbps: number;
  /** Maximum number of connections for all gateways of a Hub; `undefined` if the size isn't available. */
  readonly connectionsPerHub: number | undefined;
  /** Maximum number of connections on a Hub with VPN Fast Path enabled. */
  readonly connectionsPerHubWithFastPath: number;
  readonly needsFastPath: boolean;
  readonly bgp: boolean;
  /** Whether a connection may have its own IPsec policy. */
  readonly customPolicy: boolean;
}

/** azure-stack-docs azure-stack-vpn-gateway-settings.md (02/2022) and azure-stack-vpn-fast-path-user.md (01/2024). */
export const vpnGatewaySkus: Readonly<Record<VpnGatewaySku, VpnGatewayCapacity>> = {
  Basic: anywhere({ mbps: 100, connectionsPerHub: 20, connectionsPerHubWithFastPath: 50, bgp: false }),
  Standard: anywhere({ mbps: 100, connectionsPerHub: 20, connectionsPerHubWithFastPath: 50, bgp: true }),
  HighPerformance: anywhere({ mbps: 200, connectionsPerHub: 10, connectionsPerHubWithFastPath: 24, bgp: true }),
  VpnGw1: fastPath({ mbps: 650, connectionsPerHubWithFastPath: 6 }),
  VpnGw2: fastPath({ mbps: 1_000, connectionsPerHubWithFastPath: 4 }),
  VpnGw3: fastPath({ mbps: 1_250, connectionsPerHubWithFastPath: 4 }),
};

/** Describes a size that doesn't need Fast Path. Only Basic lacks BGP and custom policies. */
function anywhere(
  capacity: Pick<VpnGatewayCapacity, "mbps" | "bgp" | "connectionsPerHubWithFastPath"> & { connectionsPerHub: number },
): VpnGatewayCapacity {
  return { ...capacity, needsFastPath: false, customPolicy: capacity.bgp };
}

/** The documentation doesn't mention BGP and policies for these, so they are assumed to be the same as for HighPerformance. */
function fastPath(capacity: Pick<VpnGatewayCapacity, "mbps" | "connectionsPerHubWithFastPath">): VpnGatewayCapacity {
  return { ...capacity, connectionsPerHub: undefined, needsFastPath: true, bgp: true, customPolicy: true };
}
