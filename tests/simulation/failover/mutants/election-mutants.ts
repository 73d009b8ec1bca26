import { evaluateRequest, failoverRules, versionOf } from "@holdfast/failover/lease";
import type { FailoverRules, Lease } from "@holdfast/failover/lease";
import type { SiteName } from "@holdfast/fleet";
import type { Mutant } from "./mutation.ts";

const { applyTransition, nextPrimaryTransition, nextStandbyTransition, desiredRole } = failoverRules;

const moment = "a site takes over only after the lease was unchanged for its whole TTL";
const reports = "candidates stop replicating before they report, and the one with the most WAL wins";
const switchovers = "a switchover's target has all commits";

/** Makes the election choose the wrong winner. */
function concluding(
  choose: (election: NonNullable<Lease["election"]>, right: SiteName) => SiteName,
): Partial<FailoverRules> {
  return {
    applyTransition: (lease, transition, policy) => {
      const next = applyTransition(lease, transition, policy);
      const { election } = lease;
      if (transition.kind !== "report" || next?.phase !== "serving" || !election) return next;
      const all = { ...election.reports, [transition.by]: transition.position };
      const winner = choose({ ...election, reports: all }, next.primary);
      const others = Object.keys(all).filter((site) => site !== winner);
      const joining = Object.fromEntries(others.map((site) => [site, next.revision]));
      return { ...next, primary: winner, joining };
    },
  };
}

const sitesOf = (all: Readonly<Record<string, string>>) => Object.keys(all) as SiteName[];

/** Compares positions as text, which works here because simulated positions have the same length. */
const least = ({ reports: all }: NonNullable<Lease["election"]>): SiteName =>
  sitesOf(all).reduce((a, b) => ((all[a] ?? "") <= (all[b] ?? "") ? a : b));

const toAnybody = (lease: Lease): Lease =>
  lease.switchover && !lease.syncStandbys.includes(lease.switchover.to)
    ? { ...lease, syncStandbys: [...lease.syncStandbys, lease.switchover.to] }
    : lease;

/** Starts a switchover immediately, regardless of the state of its target. */
const switchOverToAnybody: Partial<FailoverRules> = {
  applyTransition: (lease, transition, policy) => {
    if (transition.kind !== "request-switchover")
      return applyTransition(transition.kind === "step-down" ? toAnybody(lease) : lease, transition, policy);
    const { to } = transition.request;
    if (lease.phase !== "serving" || lease.switchover || lease.primary === to) return undefined;
    return { ...lease, switchover: transition.request, revision: lease.revision + 1, renewal: 0 };
  },
  nextPrimaryTransition: (memory, lease, ...rest) => nextPrimaryTransition(memory, toAnybody(lease), ...rest),
  desiredRole: (lease, ...rest) => desiredRole(toAnybody(lease), ...rest),
};

/** Evaluates a request as if the target were in sync. */
const considerAnybody: typeof evaluateRequest = (request, context, ...rest) => {
  const { lease } = context;
  const syncStandbys = lease ? [...new Set([...lease.syncStandbys, request.to as SiteName])] : [];
  return evaluateRequest(request, { ...context, lease: lease && { ...lease, syncStandbys } }, ...rest);
};

const preferredWins = concluding(({ preferred, reports: all }, right) =>
  preferred !== undefined && all[preferred] !== undefined ? preferred : right,
);

export const electionMutants = {
  momentUnchecked: {
    rule: moment,
    name: "a site takes over without a check that the lease is unchanged",
    mutation: {
      rules: () => ({
        applyTransition: (lease, transition, policy) =>
          applyTransition(
            lease,
            transition.kind === "elect" ? { ...transition, version: versionOf(lease) } : transition,
            policy,
          ),
      }),
    },
  },
  tooSoon: {
    rule: moment,
    name: "it waits a third of the TTL",
    mutation: {
      rules: () => ({
        nextStandbyTransition: (watch, lease, database, settings, at, now) =>
          nextStandbyTransition(watch, lease, database, { ...settings, ttlMs: settings.ttlMs / 3 }, at, now),
      }),
    },
  },
  reportsWhileReceiving: {
    rule: reports,
    name: "it reports while it still receives",
    mutation: {
      rules: () => ({
        nextStandbyTransition: (watch, lease, database, ...rest) =>
          nextStandbyTransition(watch, lease, database && { ...database, role: "fenced", term: lease.term }, ...rest),
      }),
    },
  },
  leastWins: { rule: reports, name: "the one with the least WAL wins", mutation: { rules: () => concluding(least) } },
  winsWithoutReport: {
    rule: reports,
    name: "a candidate wins that has not reported",
    mutation: {
      rules: () =>
        concluding(
          ({ candidates, reports: all }, right) => candidates.find((site) => all[site] === undefined) ?? right,
        ),
    },
  },
  switchoverToAnySite: {
    rule: switchovers,
    name: "any site may be the target, and the one with the most WAL wins",
    mutation: { consider: considerAnybody, rules: () => switchOverToAnybody },
  },
  targetWins: {
    rule: switchovers,
    name: "a target in the sync set wins with less WAL",
    mutation: { rules: () => preferredWins },
  },
  anyTargetWins: {
    rule: switchovers,
    name: "any target wins with less WAL",
    mutation: {
      consider: considerAnybody,
      rules: () => ({
        ...switchOverToAnybody,
        applyTransition: (lease, transition, policy) =>
          (transition.kind === "report" ? preferredWins : switchOverToAnybody).applyTransition!(
            lease,
            transition,
            policy,
          ),
      }),
    },
  },
} satisfies Record<string, Mutant>;
