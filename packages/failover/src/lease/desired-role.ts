import type { SiteName } from "@holdfast/fleet";
import { awaitedStandbys } from "./lease.ts";
import type { Lease } from "./lease.ts";

/**
 * The role that the lease assigns to a site's database. It depends on the lease alone, so two controllers that read the same lease send the same role.
 * It names sites; `DesiredDatabase`, which the agent receives, has their addresses instead.
 */
export interface DesiredRole {
  readonly role: "primary" | "standby" | "fenced";
  readonly term: number;
  readonly revision: number;
  /** For a standby: the primary it replicates from. */
  readonly follows?: SiteName;
  /** Commits wait for each of these sites. A fenced primary keeps the list, so that its first commit after it resumes waits as well. */
  readonly syncStandbys: readonly SiteName[];
  /** For a primary with an empty disk: true if it may create a new, empty database. */
  readonly initialize?: boolean;
}

/** The caller sends the role `primary` only together with the expiry of a lease that it holds. */
export function desiredRole(lease: Lease, self: SiteName): DesiredRole {
  const { term, revision, primary, established, phase } = lease;
  const fenced: DesiredRole = { role: "fenced", term, revision, syncStandbys: [] };
  if (phase === "electing") return fenced;
  if (primary !== self) return { role: "standby", term, revision, follows: primary, syncStandbys: [] };
  const syncStandbys = awaitedStandbys(lease);
  if (isSteppingDown(lease)) return { ...fenced, syncStandbys };
  return { role: "primary", term, revision, syncStandbys, initialize: !established };
}

/** True if the primary must stop writes for a switchover. That requires a target in sync; until then the primary continues. */
export function isSteppingDown({ phase, switchover, syncStandbys }: Lease): boolean {
  return phase === "serving" && switchover !== undefined && syncStandbys.includes(switchover.to);
}
