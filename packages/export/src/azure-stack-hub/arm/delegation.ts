import { isIpv4, membersOf } from "@holdfast/fleet";
import type { Fleet } from "@holdfast/fleet";

/** A DNS server of the application's zone. */
export interface NameServer {
  /** Without a trailing dot. */
  readonly name: string;
  /** Glue record, only needed for servers inside the zone. */
  readonly address?: string;
}

/** Name servers change only with the fleet file. The sites' own answers have the same TTL. */
export const DELEGATION_TTL_SECONDS = 300;

/** Returns the same server names that the sites serve. An IP address becomes `ns<n>` inside the zone, and a host name stays unchanged. */
export function nameServers(fleet: Fleet): readonly NameServer[] {
  const hosts = membersOf(fleet).flatMap(({ addresses }) => addresses.dns?.host ?? []);
  return hosts.map((host, index) =>
    isIpv4(host) ? { name: `ns${index + 1}.${fleet.traffic.zone}`, address: host } : { name: host.toLowerCase() },
  );
}

/** Returns the parent zone, which contains the delegation; undefined for a name with one label. */
export function parentZone(zone: string): string | undefined {
  const dot = zone.indexOf(".");
  return dot < 0 ? undefined : zone.slice(dot + 1);
}

/** Delegation records for the parent zone, in zone file format (RFC 1035 5). */
export function delegationZone(fleet: Fleet): string | undefined {
  if (fleet.traffic.provider !== "holdfast-dns") return undefined;
  const { zone } = fleet.traffic;
  const servers = nameServers(fleet);
  const lines = [
    `; Delegates ${zone} to the sites' own DNS servers. Add this to the zone ${parentZone(zone) ?? "above"}.`,
    ...(servers.length === 0 ? ["; No name servers yet: no site has addresses.dns in the fleet file."] : []),
    ...servers.map(({ name }) => `${zone}. ${DELEGATION_TTL_SECONDS} IN NS ${name}.`),
    ...servers.flatMap(({ name, address }) =>
      address === undefined ? [] : [`${name}. ${DELEGATION_TTL_SECONDS} IN A ${address}`],
    ),
  ];
  return `${lines.join("\n")}\n`;
}
