import type { Fleet } from "@holdfast/fleet";
import { canonicalJson } from "@holdfast/fleet/base";
import { storedFleet } from "@holdfast/fleet/stored-formats";
import { digest } from "./digest.ts";

/** The part of the fleet that controllers read; the same at every site. */
export interface ControllersView {
  /** One line per site and store, so that diffs in Git show which one has changed. */
  readonly json: string;
  /** Digest of `json`. */
  readonly digest: string;
}

/**
 * Contains only what controllers use, because other changes, such as an accepted finding, must not restart them. It also excludes how sites are
 * built, because each site has the list of all sites, and a ConfigMap is limited to 1 MiB, which must be enough for a thousand sites.
 */
export function controllersView(fleet: Fleet): ControllersView {
  const view = storedFleet(fleet);
  return { json: byLine(view), digest: digest(canonicalJson(view)) };
}

function byLine(fleet: object): string {
  const members = Object.entries(fleet).sort(([a], [b]) => (a < b ? -1 : 1));
  const lines = members.map(([key, value]) => {
    const items = Array.isArray(value) && value.length > 0 ? (value as readonly unknown[]) : undefined;
    const text = items ? `[\n    ${items.map(canonicalJson).join(",\n    ")}\n  ]` : canonicalJson(value);
    return `  ${JSON.stringify(key)}: ${text}`;
  });
  return `{\n${lines.join(",\n")}\n}`;
}
