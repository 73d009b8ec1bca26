import type { SiteName } from "@holdfast/fleet";

/** Shortens a resource name that is too long, but keeps its end, which describes the resource. */
export function resourceName(site: string, what: string, lengthMax = 80): string {
  return `${site.slice(0, lengthMax - what.length - 1).replace(/-+$/, "")}-${what}`;
}

/** Name of a site's connection to a peer. */
export function pairName(site: string, peer: string): string {
  const half = (name: string) => name.slice(0, 38).replace(/-+$/, "");
  return `${half(site)}-to-${half(peer)}`;
}

/** Parameters must be identifiers. Site names contain hyphens but no underscores, so the names stay unique. */
export function parameterFor(what: string, site: SiteName): string {
  return `${what}_${site.replaceAll("-", "_")}`;
}

/** Derives a parameter name from a group or role name, avoiding the names in `taken`. */
export function parameterForText(what: string, text: string, taken: ReadonlySet<string>): string {
  const base = `${what}_${text.replaceAll(/[^A-Za-z0-9]+/g, "_")}`;
  // Resource Manager ignores the case of parameter names.
  const isTaken = (name: string) => [...taken].some((other) => other.toLowerCase() === name.toLowerCase());
  let name = base;
  for (let number = 2; isTaken(name); number += 1) name = `${base}_${number}`;
  return name;
}

/** Name of the secret for a link's shared key, the same in both vaults. */
export function sharedKeySecret(site: SiteName, peer: SiteName): string {
  const [first, second] = [site, peer].toSorted().map((name) => name.slice(0, 60).replace(/-+$/, ""));
  return `vpn-${first}-${second}`;
}

/** Returns the shell variable that the instructions use for a value that is only known at deployment time. */
export function shellVariable(what: string, name: string): string {
  return `$${what}_${name.replaceAll(/[^A-Za-z0-9]+/g, "_").toUpperCase()}`;
}
