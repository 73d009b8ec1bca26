import { hostsOf, isIpv4, membersOf } from "@holdfast/fleet";
import type { ControlledFleet, SiteName } from "@holdfast/fleet";
import type { Alternative } from "./policy.ts";

/** All records of a DNS zone. Names are lower case, without the final dot. */
export interface Zone {
  readonly origin: string;
  /** The SOA record. It is also part of every negative answer (RFC 2308). */
  readonly authority: RecordSet;
  /** One set per name and record type. A name with a CNAME has no other records (RFC 1034 3.6.2). */
  readonly sets: readonly RecordSet[];
}

export interface RecordSet {
  readonly name: string;
  readonly kind: ZoneRecord["kind"];
  readonly ttlSeconds: number;
  /**
   * Possible answers, chosen at random by weight. Usually there is only one. Each has at least one record of this set's `kind`. An empty list means that
   * the name exists but currently has no records.
   */
  readonly alternatives: readonly { readonly weight: number; readonly records: readonly ZoneRecord[] }[];
}

export type ZoneRecord =
  | { readonly kind: "A"; readonly address: string }
  | { readonly kind: "NS"; readonly target: string }
  | { readonly kind: "CNAME"; readonly target: string }
  | {
      readonly kind: "SOA";
      readonly primary: string;
      readonly mailbox: string;
      readonly serial: number;
      readonly refresh: number;
      readonly retry: number;
      readonly expire: number;
      readonly minimum: number;
    };

/** Name servers change only with the fleet file, so resolvers may cache them longer than other records. */
const NAME_SERVER_TTL_SECONDS = 300;

/** Builds the zone that every controller of the fleet serves. `alternatives` are the current answers for the hosts that users connect to. */
export function buildZone(
  fleet: Pick<ControlledFleet, "sites" | "witness" | "traffic">,
  answers: readonly Alternative[],
): Zone {
  const { traffic } = fleet;
  const origin = traffic.zone.toLowerCase();
  const servers = nameServers(fleet, origin);
  const authority = always(origin, traffic.ttlSeconds, {
    kind: "SOA",
    primary: servers[0]?.name ?? origin,
    mailbox: mailboxName(traffic.hostmaster),
    // Serial numbers matter only for zone transfers. There are none, because every site builds the zone from the same fleet file.
    serial: 1,
    refresh: 3600,
    retry: 600,
    expire: 604_800,
    // Negative answers must not be cached longer than positive ones, because both change with the verdicts.
    minimum: traffic.ttlSeconds,
  });
  const [first, ...more] = servers.map((server): ZoneRecord => ({ kind: "NS", target: server.name }));
  const glue = servers.flatMap(({ name, address }) =>
    address === undefined ? [] : [always(name, NAME_SERVER_TTL_SECONDS, { kind: "A", address })],
  );
  return {
    origin,
    authority,
    sets: [
      authority,
      ...(first ? [always(origin, NAME_SERVER_TTL_SECONDS, first, ...more)] : []),
      ...glue,
      ...hostsOf(traffic).flatMap((host) => [...challengeAlias(traffic, host), hostSet(fleet, host, answers)]),
    ],
  };
}

/**
 * Creates an alias for `_acme-challenge.<host>`. An ACME authority queries that name in our zone, but cert-manager writes the record into the solver's
 * zone. cert-manager follows the alias as well (`cnameStrategy: Follow`).
 * https://cert-manager.io/docs/configuration/acme/dns01/#delegated-domains-for-dns01
 */
function challengeAlias({ tls, zone }: ControlledFleet["traffic"], host: string): readonly RecordSet[] {
  if (tls.kind !== "cert-manager" || tls.solver?.kind !== "dns-01" || isBelow(tls.solver.zone, zone)) return [];
  const name = `_acme-challenge.${host}`.toLowerCase();
  return [always(name, NAME_SERVER_TTL_SECONDS, { kind: "CNAME", target: `${name}.${tls.solver.zone.toLowerCase()}` })];
}

function isBelow(name: string, zone: string): boolean {
  return `.${name}`.toLowerCase().endsWith(`.${zone}`.toLowerCase());
}

/** Creates a record set with a single, fixed answer. */
function always(name: string, ttlSeconds: number, first: ZoneRecord, ...more: readonly ZoneRecord[]): RecordSet {
  return { name, kind: first.kind, ttlSeconds, alternatives: [{ weight: 1, records: [first, ...more] }] };
}

/**
 * Creates the NS records. A site with an IP address gets the name `ns<n>` in the zone, with an address record (glue). A site with a DNS name uses that
 * name.
 */
function nameServers(
  fleet: Pick<ControlledFleet, "sites" | "witness">,
  origin: string,
): readonly { name: string; address?: string }[] {
  const hosts = membersOf(fleet).flatMap((place) => place.addresses.dns?.host ?? []);
  return hosts.map((host, i) =>
    isIpv4(host) ? { name: `ns${i + 1}.${origin}`, address: host } : { name: host.toLowerCase() },
  );
}

/**
 * Creates the records of a host that users connect to. Sites with an IP address get A records. A site with a DNS name, such as a cloud load balancer, gets
 * a CNAME record, which must be the only record of its name and isn't allowed at the top of the zone. If both are possible, A records are used. Without any
 * answer the name still exists, because resolvers would cache "no such name" for longer than "no data".
 */
function hostSet(
  { sites, traffic }: Pick<ControlledFleet, "sites" | "traffic">,
  host: string,
  answers: readonly Alternative[],
): RecordSet {
  const name = host.toLowerCase();
  const hostOf = (site: SiteName) => sites.find((each) => each.name === site)?.addresses.ingress?.host.toLowerCase();
  const drawn = answers.map(({ weight, sites: chosen }) => ({
    weight,
    hosts: [...new Set(chosen.flatMap((site) => hostOf(site) ?? []))],
  }));
  const setOf = (kind: "A" | "CNAME", toRecords: (hosts: readonly string[]) => readonly ZoneRecord[]): RecordSet => {
    const alternatives = drawn.map(({ weight, hosts }) => ({ weight, records: toRecords(hosts) }));
    const given = alternatives.filter(({ records }) => records.length > 0);
    return { name, kind, ttlSeconds: traffic.ttlSeconds, alternatives: given };
  };
  const addresses = setOf("A", (hosts) => hosts.filter(isIpv4).map((address) => ({ kind: "A", address })));
  if (addresses.alternatives.length > 0 || name === traffic.zone.toLowerCase()) return addresses;
  const alias = setOf("CNAME", (hosts) => hosts.slice(0, 1).map((target) => ({ kind: "CNAME", target })));
  return alias.alternatives.length > 0 ? alias : addresses;
}

/** Converts a mail address to a DNS name (RFC 1035 8). Dots in the local part are escaped. */
function mailboxName(mail: string): string {
  const at = mail.lastIndexOf("@");
  return at < 0 ? mail : `${mail.slice(0, at).replaceAll(".", "\\.")}.${mail.slice(at + 1)}`;
}
