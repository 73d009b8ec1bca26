import type { ControlledFleet, SiteName } from "@holdfast/fleet";
import { err, ok } from "@holdfast/fleet/base";
import type { Result } from "@holdfast/fleet/base";
import type { StoredControllerConfig } from "@holdfast/fleet/stored-formats";

/** Configuration of a controller. It is read from a `StoredControllerConfig`. */
export interface ControllerConfig {
  readonly site: SiteName;
  readonly role: "site" | "witness";
  readonly fleet: ControlledFleet;
}

/**
 * Parses the configuration. The same version of holdfast has already validated the fleet before rendering it. So this only checks that the file has the
 * expected structure, and that the fleet contains the named site.
 */
export function parseControllerConfig(text: string): Result<ControllerConfig, string> {
  let read: Partial<Record<keyof StoredControllerConfig, unknown>> | null;
  try {
    read = JSON.parse(text) as typeof read;
  } catch {
    return err("it is not JSON");
  }
  const { site, role, fleet } = read ?? {};
  const { sites, witness, traffic, stores, application } = (fleet ?? {}) as Partial<StoredControllerConfig["fleet"]>;
  if (!sites || !traffic || !stores || !application) return err("`fleet` is not a parsed fleet file");
  const places = role === "witness" ? (witness ? [witness] : []) : sites;
  if (role !== "site" && role !== "witness") return err("`role` is neither site nor witness");
  if (!places.some((place) => place.name === site))
    return err(`the fleet has no ${role} named ${JSON.stringify(site)}`);
  return ok({ site: site as SiteName, role, fleet: fleet as StoredControllerConfig["fleet"] });
}
