import type { SiteName } from "@holdfast/fleet";
import { firstLease } from "./lease.ts";
import type { Lease, LeasePolicy } from "./lease.ts";
import { forceElection } from "./transitions.ts";

export interface RebuildRequest {
  readonly to: SiteName;
  readonly request: string;
  /** The operator's reason. It is recorded in the lease. */
  readonly reason: string;
  /** ISO 8601, from the operator's clock. */
  readonly at: string;
  /** Terms reported by the databases that respond. The new term must be higher than all of them, or they would refuse it. */
  readonly terms: readonly number[];
}

/**
 * Creates the lease for a register whose voters lost their state. `newest` is the latest value that any voter still has. Later decisions may be
 * lost, so no site is known to have every commit. The operator chooses the new primary: only `to` can win the election, and its database is fenced first.
 */
export function rebuiltLease(newest: Lease | undefined, rebuild: RebuildRequest, policy: LeasePolicy): Lease {
  const { to, request, reason, at, terms } = rebuild;
  // The store has held data. An empty disk must not become a new, empty database.
  const base = { ...(newest ?? firstLease(policy, at)), established: true };
  return forceElection({ ...base, term: Math.max(base.term, ...terms) }, { by: to, request, reason });
}
