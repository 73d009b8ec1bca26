import { membersOf } from "@holdfast/fleet";
import type { EgressDestination, Fleet, Member } from "@holdfast/fleet";
import type { EgressNeed } from "../egress-needs.ts";
import { egressNeeds } from "../egress-needs.ts";
import { hostMatches, siteOfHost } from "../hosts.ts";
import type { DesignRule, Path, Violation } from "../rule.ts";

export const egressPlanned: DesignRule = {
  id: "egress-planned",
  severity: "error",
  requirements: ["R7", "R54", "R60", "R61", "R62", "R68", "R69", "R70"],
  asks: "The firewall of each site allows all outgoing connections that the fleet needs.",
  why: "A missing entry often goes unnoticed until a node is replaced or a certificate is renewed. Then it affects all sites at once.",
  example: {
    broken: "- { purpose: pipelines, host: visualstudio.com }",
    fixed: "- { purpose: pipelines, host: dev.azure.com }",
  },
  *check(fleet) {
    for (const [index, place] of membersOf(fleet).entries()) {
      const path = place.role === "site" ? ["sites", index] : ["witness"];
      yield* checkPlace(fleet, place, [...path, "network", "egress"]);
    }
  },
};

function* checkPlace(fleet: Fleet, place: Member, path: Path): Iterable<Violation> {
  const { allowed, destinations } = place.network.egress;
  if (allowed === "all") return;
  const missing = new Map<string, EgressNeed>();
  for (const need of egressNeeds(fleet, place)) {
    if (allowed === "listed" && destinations.some((destination) => serves(destination, need))) continue;
    if (need.to !== undefined && siteOfHost(fleet, need.to.host)?.name === place.name) continue;
    const key = need.to === undefined ? need.purpose : `${need.to.host}:${need.to.port}`;
    if (!missing.has(key)) missing.set(key, need);
  }
  for (const { purpose, what, to, severity, from } of missing.values()) {
    const where = to === undefined ? purpose : to.port === 443 ? to.host : `${to.host}:${to.port}`;
    yield {
      path: [...path, allowed === "none" ? "allowed" : "destinations"],
      severity,
      message:
        allowed === "none"
          ? `${place.name} allows no outgoing connections, but ${what} needs ${where}`
          : `the firewall of ${place.name} blocks ${where}, which is needed for ${what}`,
      hint: `Add to egress.destinations: { purpose: ${purpose}, host: ${quoted(to?.host ?? "...")}${to === undefined || to.port === 443 ? "" : `, port: ${to.port}`} }`,
      related: [{ path: from, message: "required by this setting" }],
    };
  }
}

/** A firewall checks host and port, not the purpose. If the exact host isn't known, any entry with the same purpose is accepted. */
function serves(destination: EgressDestination, { purpose, to }: EgressNeed): boolean {
  if (to === undefined) return destination.purpose === purpose;
  if (destination.port !== to.port) return false;
  return (
    hostMatches(destination.host, to.host) ||
    (destination.purpose === purpose && to.host.startsWith("*.") && hostMatches(to.host, destination.host))
  );
}

/** Quotes are needed because an asterisk starts an alias in YAML. */
function quoted(host: string): string {
  return host.startsWith("*") ? JSON.stringify(host) : host;
}
