import { parseIpv4, parseIpv4Range } from "../spec/index.ts";
import type { Network } from "../spec/index.ts";
import { hubLimits } from "./limits.ts";

/** Consecutive IPv4 addresses as numbers, including both ends. Unlike a CIDR range, it may start and end anywhere. */
export interface AddressBlock {
  readonly first: number;
  readonly last: number;
}

/** Converts a CIDR range to a block. The range must come from a parsed fleet, so it is valid. */
export function blockOf(range: string): AddressBlock {
  const { first, prefix } = parseIpv4Range(range) ?? { first: NaN, prefix: 32 };
  return { first, last: first + sizeOf(prefix) - 1 };
}

export function blocksOverlap(a: AddressBlock, b: AddressBlock): boolean {
  return a.first <= b.last && b.first <= a.last;
}

export function blockHolds(outer: AddressBlock, inner: AddressBlock): boolean {
  return outer.first <= inner.first && inner.last <= outer.last;
}

/** Returns a single address as a block; undefined for a host name. */
export function addressBlockOf(host: string): AddressBlock | undefined {
  const address = parseIpv4(host);
  return address === undefined ? undefined : { first: address, last: address };
}

/** Formats 167772161 as `10.0.0.1`. */
export function formatAddress(address: number): string {
  return [24, 16, 8, 0].map((bits) => Math.floor(address / 2 ** bits) % 256).join(".");
}

/** Returns the addresses that AKS Engine uses for the control plane: masters, a reserve, and the API server's internal load balancer. */
export function controlPlaneBlockOf({ firstControlPlaneAddress }: Network): AddressBlock | undefined {
  const first = firstControlPlaneAddress === undefined ? undefined : parseIpv4(firstControlPlaneAddress);
  return first === undefined ? undefined : { first, last: first + hubLimits.controlPlaneAddresses - 1 };
}

/** Returns the address of a private API server: its internal load balancer, or the only control-plane node. */
export function internalApiAddressOf(network: Network, controlPlaneNodes: number): string | undefined {
  const block = controlPlaneBlockOf(network);
  if (block === undefined) return undefined;
  return formatAddress(block.first + (controlPlaneNodes > 1 ? hubLimits.internalApiOffset : 0));
}

function sizeOf(prefix: number): number {
  return 2 ** (32 - prefix);
}
