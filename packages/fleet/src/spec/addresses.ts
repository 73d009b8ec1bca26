import ipaddr from "ipaddr.js";

/** An IPv4 range: its first address as a number, and the prefix length. */
export interface Ipv4Range {
  readonly first: number;
  readonly prefix: number;
}

export function isIpv4(text: string): boolean {
  // For a host name, the library throws and catches an error, which is slow.
  return /^[\d.]+$/.test(text) && ipaddr.IPv4.isValidFourPartDecimal(text);
}

/** Parses `10.0.0.1` as 167772161; undefined if the text isn't an IPv4 address. */
export function parseIpv4(text: string): number | undefined {
  if (!isIpv4(text)) return undefined;
  return ipaddr.IPv4.parse(text).octets.reduce((address, octet) => address * 256 + octet, 0);
}

/** Parses `10.1.0.0/16`; undefined if the text isn't a range, or has bits set after the prefix. */
export function parseIpv4Range(text: string): Ipv4Range | undefined {
  if (!ipaddr.IPv4.isValidCIDRFourPartDecimal(text)) return undefined;
  const [address, prefix] = ipaddr.IPv4.parseCIDR(text);
  const first = parseIpv4(address.toString());
  return first === undefined || first % rangeSize(prefix) !== 0 ? undefined : { first, prefix };
}

/** Number of addresses. */
function rangeSize(prefix: number): number {
  return 2 ** (32 - prefix);
}

export function lastAddress({ first, prefix }: Ipv4Range): number {
  return first + rangeSize(prefix) - 1;
}

export function rangesOverlap(a: Ipv4Range, b: Ipv4Range): boolean {
  return a.first < b.first + rangeSize(b.prefix) && b.first < a.first + rangeSize(a.prefix);
}

export function rangeContains(outer: Ipv4Range, inner: Ipv4Range): boolean {
  return outer.prefix <= inner.prefix && rangesOverlap(outer, inner);
}

/** Ranges that can't be reached from the public Internet (RFC 6890). The documentation ranges of RFC 5737 count as public. */
const NOT_PUBLIC = [
  "0.0.0.0/8",
  "10.0.0.0/8",
  "100.64.0.0/10",
  "127.0.0.0/8",
  "169.254.0.0/16",
  "172.16.0.0/12",
  "192.168.0.0/16",
  "224.0.0.0/3",
];

/** Returns true for host names, too, because only DNS knows their address. */
export function mayBePublic(host: string): boolean {
  return !isInRanges(host, NOT_PUBLIC);
}

/** Returns whether a host is an IPv4 address in one of the ranges. */
export function isInRanges(host: string, ranges: readonly string[]): boolean {
  const first = parseIpv4(host);
  return ranges.some((text) => {
    const range = parseIpv4Range(text);
    return first !== undefined && range !== undefined && rangeContains(range, { first, prefix: 32 });
  });
}
