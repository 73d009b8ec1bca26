import { TERM_STEP_MAX } from "@holdfast/postgres-agent/fencing-rules";
import type { Lease } from "./lease.ts";

/**
 * Returns why a lease read from a voter can't be the result of valid transitions, or undefined if it can. Every site's controller may write to
 * each voter, so a compromised one could write a number so high that no change could follow. `knownTerm`: the latest term this site has seen, or 0.
 * `counterMax`: see `counterLimit` in failover/src/quorum.
 */
export function findLeaseProblem(lease: Lease, knownTerm: number, counterMax: number): string | undefined {
  const { term, revision, renewal, ttlMs = 0 } = lease;
  if (![term, revision, renewal].every((number) => Number.isInteger(number) && number >= 0 && number <= counterMax))
    return "its term, revision or renewal is out of range";
  if (!Number.isFinite(ttlMs)) return "its TTL isn't a number";
  return term > knownTerm + TERM_STEP_MAX ? `its term ${term} can't follow term ${knownTerm}` : undefined;
}
