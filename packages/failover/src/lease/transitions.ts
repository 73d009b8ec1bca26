import type { SiteName } from "@holdfast/fleet";
import { unreachable } from "@holdfast/fleet/base";
import { versionOf, awaitedStandbys } from "./lease.ts";
import type { Election, Lease, LeasePolicy, PrimaryChange, SwitchoverRequest } from "./lease.ts";
import { comparePositions } from "./position.ts";

/**
 * All possible changes of a lease. A site chooses a transition from what it has observed, which may be stale. `applyTransition` applies it with
 * compare-and-set to the lease that the voters decided: it checks every condition that safety depends on again, and returns undefined if one doesn't hold.
 */
export type Transition =
  | { readonly kind: "renew"; readonly by: SiteName; readonly term: number }
  /** The primary's database exists. From now on an empty disk means data loss, not a new store. */
  | { readonly kind: "establish"; readonly by: SiteName; readonly term: number }
  /** Commits must start to wait for this standby. It can't take over yet. */
  | {
      readonly kind: "join";
      readonly by: SiteName;
      readonly term: number;
      readonly standby: SiteName;
      readonly at: string;
    }
  /** Commits have waited for this standby since revision `since`, and it has received everything older. From now on it may take over. */
  | {
      readonly kind: "admit";
      readonly by: SiteName;
      readonly term: number;
      readonly standby: SiteName;
      readonly since: number;
      readonly at: string;
    }
  /** This standby may no longer take over. After this is decided, commits stop waiting for it. */
  | {
      readonly kind: "drop";
      readonly by: SiteName;
      readonly term: number;
      readonly standby: SiteName;
      readonly at: string;
    }
  /** Changes the TTL. A shorter one applies to the database first; once the database uses it (`isInUse`), it applies to other sites as well. */
  | {
      readonly kind: "retime";
      readonly by: SiteName;
      readonly term: number;
      readonly ttlMs: number;
      readonly isInUse: boolean;
    }
  /** The lease has expired: it has had this `version` for the whole TTL. */
  | { readonly kind: "elect"; readonly by: SiteName; readonly version: string; readonly reason: string }
  /** The primary gives up its lease because its database can't write. */
  | {
      readonly kind: "abdicate";
      readonly by: SiteName;
      readonly term: number;
      readonly reason: string;
      readonly awaitsExpiry?: true;
    }
  /** The primary's database is fenced at `position`. The target of the switchover can now take over without loss. */
  | { readonly kind: "step-down"; readonly by: SiteName; readonly term: number; readonly position: string }
  /** A candidate is fenced and reports its final WAL position. `conclude`: don't wait for the remaining candidates. */
  | {
      readonly kind: "report";
      readonly by: SiteName;
      readonly term: number;
      readonly position: string;
      readonly conclude: boolean;
      readonly at: string;
    }
  | { readonly kind: "request-switchover"; readonly request: SwitchoverRequest }
  | { readonly kind: "cancel-switchover"; readonly request: string }
  /** An operator accepted data loss: this site takes over with the data that it has. */
  | {
      readonly kind: "force";
      readonly by: SiteName;
      readonly version: string;
      readonly request: string;
      readonly reason: string;
    };

export function applyTransition(lease: Lease, transition: Transition, policy: LeasePolicy): Lease | undefined {
  switch (transition.kind) {
    case "renew":
      return isCurrentPrimary(lease, transition) ? { ...lease, renewal: lease.renewal + 1 } : undefined;
    case "establish":
      return isCurrentPrimary(lease, transition) && !lease.established
        ? revised(lease, { established: true })
        : undefined;
    case "join":
      return isCurrentPrimary(lease, transition) ? join(lease, transition.standby) : undefined;
    case "admit":
      return isCurrentPrimary(lease, transition) ? admit(lease, transition) : undefined;
    case "drop":
      return isCurrentPrimary(lease, transition) ? drop(lease, transition, policy) : undefined;
    case "retime":
      return isCurrentPrimary(lease, transition) ? retime(lease, transition) : undefined;
    case "elect":
      return elect(lease, transition);
    case "abdicate":
      return isCurrentPrimary(lease, transition) && lease.syncStandbys.length > 0
        ? abdicate(lease, transition)
        : undefined;
    case "step-down":
      return isCurrentPrimary(lease, transition) ? stepDown(lease, transition) : undefined;
    case "report":
      return report(lease, transition, policy);
    case "request-switchover":
      return canSwitchOver(lease, transition.request.to) && !lease.switchover
        ? revised(lease, { switchover: transition.request })
        : undefined;
    case "cancel-switchover":
      return lease.switchover?.request === transition.request ? revised(without(lease, "switchover"), {}) : undefined;
    case "force":
      return versionOf(lease) === transition.version ? forceElection(lease, transition) : undefined;
    default:
      return unreachable(transition);
  }
}

/** A switchover is planned and lossless. It needs a running primary, and a target that is in sync. */
export function canSwitchOver(lease: Lease, to: SiteName): boolean {
  return lease.phase === "serving" && lease.primary !== to && lease.syncStandbys.includes(to);
}

function isCurrentPrimary(lease: Lease, { by, term }: { readonly by: SiteName; readonly term: number }): boolean {
  return lease.phase === "serving" && lease.primary === by && lease.term === term;
}

function revised(lease: Lease, change: Partial<Lease>): Lease {
  return { ...lease, ...change, revision: lease.revision + 1, renewal: 0 };
}

function without(lease: Lease, key: "election" | "switchover" | "aloneSince" | "shortening"): Lease {
  return Object.fromEntries(Object.entries(lease).filter(([name]) => name !== key)) as unknown as Lease;
}

function join(lease: Lease, standby: SiteName): Lease | undefined {
  if (standby === lease.primary || awaitedStandbys(lease).includes(standby)) return undefined;
  return revised(lease, { joining: { ...lease.joining, [standby]: lease.revision + 1 } });
}

function retime(lease: Lease, { ttlMs, isInUse }: Extract<Transition, { kind: "retime" }>): Lease | undefined {
  // If the lease sets no TTL, the minimum from the fleet file applies.
  const agreedMs = lease.ttlMs ?? 0;
  const { shortening } = lease;
  if (ttlMs > agreedMs) return revised(without(lease, "shortening"), { ttlMs });
  if (ttlMs === agreedMs) return shortening && revised(without(lease, "shortening"), {});
  if (shortening?.ttlMs !== ttlMs) return revised(lease, { shortening: { ttlMs, since: lease.revision + 1 } });
  return isInUse ? revised(without(lease, "shortening"), { ttlMs }) : undefined;
}

function withoutSite<T>(sites: Readonly<Record<string, T>>, site: SiteName): Readonly<Record<string, T>> {
  return Object.fromEntries(Object.entries(sites).filter(([name]) => name !== site));
}

function admit(
  lease: Lease,
  { standby, since }: { readonly standby: SiteName; readonly since: number },
): Lease | undefined {
  // The standby must not have been dropped in between. Otherwise commits didn't wait for it all the time, and it may lack some.
  if (lease.joining[standby] !== since) return undefined;
  const admitted = revised(lease, {
    joining: withoutSite(lease.joining, standby),
    syncStandbys: [...lease.syncStandbys, standby],
    behindSince: withoutSite(lease.behindSince ?? {}, standby),
  });
  return without(admitted, "aloneSince");
}

function drop(
  lease: Lease,
  { standby, at }: { readonly standby: SiteName; readonly at: string },
  { requiresStandby }: LeasePolicy,
): Lease | undefined {
  const waitedFor = awaitedStandbys(lease);
  if (!waitedFor.includes(standby) || (requiresStandby && waitedFor.length === 1)) return undefined;
  const dropped = revised(lease, {
    syncStandbys: lease.syncStandbys.filter((site) => site !== standby),
    joining: withoutSite(lease.joining, standby),
    // If the standby was still joining, it has been behind since an earlier time. Keep that.
    behindSince: { [standby]: at, ...lease.behindSince },
  });
  // A switchover to a site that isn't in sync would lose commits.
  const kept = dropped.switchover?.to === standby ? without(dropped, "switchover") : dropped;
  return kept.syncStandbys.length > 0 || kept.aloneSince !== undefined ? kept : { ...kept, aloneSince: at };
}

/** Starts an election. Only a site that has every acknowledged commit may do so, and only if the lease is unchanged since it expired. */
function elect(lease: Lease, { by, version, reason }: Extract<Transition, { kind: "elect" }>): Lease | undefined {
  if (versionOf(lease) !== version) return undefined;
  if (lease.phase === "electing") {
    if (!lease.election?.candidates.includes(by)) return undefined;
    const { kind, candidates, preferred, request } = lease.election;
    const again = {
      kind,
      candidates,
      reason,
      ...(preferred && { preferred }),
      ...(request !== undefined && { request }),
    };
    return startElection(lease, again);
  }
  return lease.syncStandbys.includes(by) ? startElection(lease, { kind: "failover", reason }) : undefined;
}

/** Starts an election. The previous primary is a candidate unless `election` says otherwise, because it has every commit that it acknowledged. */
function startElection(lease: Lease, election: Pick<Election, "kind" | "reason"> & Partial<Election>): Lease {
  return {
    ...revised(without(without(lease, "switchover"), "shortening"), { phase: "electing", term: lease.term + 1 }),
    election: { candidates: [lease.primary, ...lease.syncStandbys], reports: {}, ...election },
  };
}

/** If a switchover is in progress, its target is preferred, and the operator's request succeeds if it wins. */
function abdicate(lease: Lease, { reason, awaitsExpiry }: Extract<Transition, { kind: "abdicate" }>): Lease {
  const { syncStandbys: candidates, switchover } = lease;
  const requested = switchover && { preferred: switchover.to, request: switchover.request };
  return startElection(lease, {
    kind: "failover",
    reason,
    candidates,
    ...requested,
    ...(awaitsExpiry && { awaitsExpiry }),
  });
}

function stepDown(
  lease: Lease,
  { by, position }: { readonly by: SiteName; readonly position: string },
): Lease | undefined {
  const { switchover } = lease;
  if (!switchover || !lease.syncStandbys.includes(switchover.to)) return undefined;
  const { to, request, reason } = switchover;
  return startElection(lease, { kind: "switchover", preferred: to, request, reason, reports: { [by]: position } });
}

/** Starts an election with a single candidate, even if it lacks commits. Only an operator may request this. */
export function forceElection(
  lease: Lease,
  { by, request, reason }: Pick<Extract<Transition, { kind: "force" }>, "by" | "request" | "reason">,
): Lease {
  return startElection(lease, { kind: "forced", candidates: [by], preferred: by, request, reason });
}

function report(
  lease: Lease,
  transition: Extract<Transition, { kind: "report" }>,
  policy: LeasePolicy,
): Lease | undefined {
  const { by, term, position, conclude: mayConclude, at } = transition;
  const { election } = lease;
  if (lease.phase !== "electing" || lease.term !== term || !election?.candidates.includes(by)) return undefined;
  const reports = { ...election.reports, [by]: position };
  // After a failure, don't wait for the previous primary.
  const awaited = election.candidates.filter((site) => site !== lease.primary || election.kind === "switchover");
  const complete = awaited.every((site) => reports[site] !== undefined);
  if (complete || mayConclude) return concludeElection(lease, { ...election, reports }, at, policy);
  return reports[by] === election.reports[by] ? undefined : revised(lease, { election: { ...election, reports } });
}

/**
 * Ends the election. Every candidate has every acknowledged commit, so each one that reported could win. The one with the latest WAL position wins:
 * otherwise another site would be ahead of the new primary and would have to be cloned again. The preferred site wins a tie.
 */
function concludeElection(
  lease: Lease,
  election: Election,
  at: string,
  { sites, requiresStandby }: LeasePolicy,
): Lease {
  const { reports, preferred, kind, reason, request } = election;
  const reporters = Object.keys(reports) as SiteName[];
  const furthest = reporters.reduce((a, b) => (comparePositions(reports[a] ?? "", reports[b] ?? "") >= 0 ? a : b));
  const firstChoice = preferred !== undefined && reports[preferred] !== undefined ? preferred : furthest;
  const winner = comparePositions(reports[firstChoice] ?? "", reports[furthest] ?? "") >= 0 ? firstChoice : furthest;
  const missed = preferred !== undefined && winner !== preferred ? `; ${preferred} wasn't in sync in time` : "";
  const change: PrimaryChange = {
    kind,
    reason: reason + missed,
    at,
    ...(winner !== lease.primary && { from: lease.primary }),
    ...(request !== undefined && { request }),
  };
  // Sites that reported are alive, so the new primary's first commit already waits for them. Any that doesn't replicate is dropped later.
  const alive = reporters.filter((site) => site !== winner);
  const firstStandby = sites.filter((site) => site !== winner).slice(0, 1);
  const waitedFor = alive.length === 0 && requiresStandby ? firstStandby : alive;
  // These sites had every commit until now.
  const wereInSync = [lease.primary, ...lease.syncStandbys];
  const concluded = revised(without(without(lease, "election"), "aloneSince"), {
    phase: "serving",
    primary: winner,
    syncStandbys: [],
    joining: Object.fromEntries(waitedFor.map((site) => [site, lease.revision + 1])),
    behindSince: withoutSite(
      { ...Object.fromEntries(wereInSync.map((site) => [site, at])), ...lease.behindSince },
      winner,
    ),
    change,
  });
  return waitedFor.length > 0 ? concluded : { ...concluded, aloneSince: at };
}
