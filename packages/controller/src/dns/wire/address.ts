import ipaddr from "ipaddr.js";
import { assert } from "@holdfast/fleet/base";

export function isIpv4(text: string): boolean {
  return ipaddr.IPv4.isValidFourPartDecimal(text);
}

/** Converts a validated IPv4 address to four octets. */
export function parseIpv4(text: string): Uint8Array {
  assert(isIpv4(text), `${text} is an IPv4 address`);
  return Uint8Array.from(ipaddr.IPv4.parse(text).toByteArray());
}

/** Returns sixteen octets, or undefined if the text isn't an IPv6 address (RFC 4291 2.2). */
export function parseIpv6(text: string): Uint8Array | undefined {
  // Reject zone IDs such as fe80::1%eth0, which are local to one machine.
  if (text.includes("%") || !ipaddr.IPv6.isValid(text)) return undefined;
  return Uint8Array.from(ipaddr.IPv6.parse(text).toByteArray());
}

/** The canonical text of RFC 5952: lower case, no leading zeros, the longest run of zero groups shortened. */
export function formatIpv6(octets: Uint8Array): string {
  assert(octets.length === 16, "an IPv6 address has sixteen octets");
  return new ipaddr.IPv6([...octets]).toRFC5952String();
}
