import { elapsedMs } from "@holdfast/fleet/base";
import type { Instant } from "@holdfast/fleet/base";
import type { DatabaseState } from "@holdfast/postgres-agent/contract";
import { versionOf } from "./lease.ts";
import type { Lease } from "./lease.ts";
import { withCurrentTtl } from "./adaptive-ttl.ts";
import { CANDIDATE_STAGGER_MS } from "./settings.ts";
import type { FailoverSettings } from "./settings.ts";
import type { Transition } from "./transitions.ts";

/** When the lease last changed, and when the current election started. Both are measured on this site's own clock. */
export interface LeaseAge {
  readonly version: string;
  readonly unchangedSince: Instant;
  readonly electing?: { readonly term: number; readonly since: Instant };
}

/** `seenAt`: when the lease arrived. */
export function trackLease(before: LeaseAge | undefined, lease: Lease, seenAt: Instant): LeaseAge {
  const version = versionOf(lease);
  const { term, phase } = lease;
  const same = before?.electing?.term === term ? before.electing : { term, since: seenAt };
  return {
    version,
    unchangedSince: before?.version === version ? before.unchangedSince : seenAt,
    ...(phase === "electing" && { electing: same }),
  };
}

/**
 * Returns the next change that a site other than the primary makes to the lease. Usually there is none. During an election, a candidate reports its WAL
 * position. If the lease or an election has expired, a candidate starts a new election.
 */
export function nextStandbyTransition(
  watch: LeaseAge,
  lease: Lease,
  database: DatabaseState | undefined,
  fileSettings: FailoverSettings,
  at: string,
  now: Instant,
): Transition | undefined {
  const settings = withCurrentTtl(fileSettings, lease);
  const { self, reportMs } = settings;
  const isCandidate = candidatesOf(lease).includes(self);
  if (!isCandidate) return undefined;
  if (lease.phase === "electing" && isFencedAt(database, lease.term)) {
    const waited = watch.electing ? elapsedMs(watch.electing.since, now) : 0;
    if (lease.election?.awaitsExpiry && waited < settings.ttlMs) return undefined;
    const { position } = database;
    const conclude = waited >= reportMs;
    const reported = lease.election?.reports[self] === position;
    if (!reported || conclude) return { kind: "report", by: self, term: lease.term, position, conclude, at };
  }
  if (elapsedMs(watch.unchangedSince, now) < takeoverDelayMs(lease, fileSettings)) return undefined;
  // Without a usable database this site can't win, so an election would only interrupt writes.
  if (database?.role !== "standby" && database?.role !== "fenced") return undefined;
  const reason =
    lease.phase === "serving"
      ? `${lease.primary} has not renewed its lease for ${settings.ttlMs} ms`
      : `the election of term ${lease.term} timed out`;
  return { kind: "elect", by: self, version: watch.version, reason };
}

/** Returns how long the lease must be unchanged before this site may start an election. */
export function takeoverDelayMs(lease: Lease, settings: FailoverSettings): number {
  const { self, ttlMs, reportMs } = withCurrentTtl(settings, lease);
  const turn = Math.max(0, candidatesOf(lease).indexOf(self)) * CANDIDATE_STAGGER_MS;
  return (lease.phase === "serving" ? ttlMs : reportMs + ttlMs) + turn;
}

/** Returns the sites that can take over automatically and without loss. */
export function candidatesOf({ phase, election, syncStandbys }: Lease): readonly string[] {
  return phase === "electing" ? (election?.candidates ?? []) : syncStandbys;
}

/** True if the database is fenced in this term, so that it receives no more WAL from an older term and its position is final. */
function isFencedAt(
  database: DatabaseState | undefined,
  term: number,
): database is DatabaseState & { readonly position: string } {
  return database?.role === "fenced" && database.term === term && database.position !== undefined;
}
