import type { DatabaseState } from "@holdfast/controller/ports";
import { failoverRules } from "@holdfast/failover/lease";
import type { FailoverRules, Lease, PrimaryMemory } from "@holdfast/failover/lease";
import type { SiteName } from "@holdfast/fleet";
import type { Mutant } from "./mutation.ts";

const { applyTransition, observePrimary, nextPrimaryTransition, nextStandbyTransition, desiredRole } = failoverRules;

const waits = "commits wait for the sync set";
const joins = "a standby joins the sync set only when it has all earlier commits";
const drops = "the register drops a standby, then the database";
const alone = "no site takes over from a primary that continues alone";

/** The database waits only for some of the standbys. */
function waitingFor(isWaitedFor: (site: SiteName, lease: Lease) => boolean): Partial<FailoverRules> {
  return {
    desiredRole: (lease, self) => {
      const desired = desiredRole(lease, self);
      return { ...desired, syncStandbys: desired.syncStandbys.filter((site) => isWaitedFor(site, lease)) };
    },
  };
}

/** Sets wrong marks for joining standbys. */
function marking(
  position: (site: string, lease: Lease, database: DatabaseState) => string | undefined,
): FailoverRules["observePrimary"] {
  return (memory, lease, database, settings, now) => {
    const next = observePrimary(memory, lease, database, settings, now);
    if (database?.role !== "primary") return next;
    const marks = Object.entries(lease.joining).map(([site, revision]) => {
      const before = memory.joining[site];
      const mark = (before?.revision === revision ? before.position : undefined) ?? position(site, lease, database);
      const known = next.joining[site] ?? { revision, since: database.clock };
      return [site, { ...known, ...(mark !== undefined && { position: mark }) }] as const;
    });
    return { ...next, joining: Object.fromEntries(marks) };
  };
}

/** Adds sites that can be elected. */
function electing(more: (lease: Lease) => readonly string[]): () => Partial<FailoverRules> {
  const widen = (lease: Lease): Lease => {
    if (lease.phase === "electing") return lease;
    const syncStandbys = [...new Set([...lease.syncStandbys, ...(more(lease) as SiteName[])])];
    return { ...lease, syncStandbys };
  };
  return () => ({
    nextStandbyTransition: (watch, lease, ...rest) => nextStandbyTransition(watch, widen(lease), ...rest),
    applyTransition: (lease, transition, policy) =>
      applyTransition(transition.kind === "elect" ? widen(lease) : lease, transition, policy),
  });
}

/** Keeps the marks of dropped standbys, and uses them when they return. */
function rememberMarks(): Partial<FailoverRules> {
  const marks = new Map<string, string>();
  const mark = marking((site) => marks.get(site));
  return {
    observePrimary: (...args): PrimaryMemory => {
      const next = mark(...args);
      for (const [site, { position }] of Object.entries(next.joining))
        if (position !== undefined) marks.set(site, position);
      return next;
    },
  };
}

/** Stops waiting for a standby before the register has dropped it. */
function stopWaitingFirst(): Partial<FailoverRules> {
  let leaving: string | undefined;
  return {
    nextPrimaryTransition: (...args) => {
      const next = nextPrimaryTransition(...args);
      leaving = next?.kind === "drop" ? next.standby : undefined;
      return next;
    },
    ...waitingFor((site) => site !== leaving),
  };
}

interface Keeping extends Lease {
  readonly unheard?: readonly string[];
}

/** The database stops waiting, but the register still lists the standby as in sync. */
const keepInRegister: Partial<FailoverRules> = {
  applyTransition: (lease, transition, policy) => {
    const next = applyTransition(lease, transition, policy);
    if (!next || transition.kind !== "drop") return next;
    const { unheard = [] } = lease as Keeping;
    const kept: Keeping = { ...next, syncStandbys: lease.syncStandbys, unheard: [...unheard, transition.standby] };
    return kept;
  },
  ...waitingFor((site, lease) => !((lease as Keeping).unheard ?? []).includes(site)),
};

export const syncSetMutants = {
  waitsForNobody: {
    rule: waits,
    name: "they wait only for joining standbys",
    mutation: { rules: () => waitingFor((site, { joining }) => site in joining) },
  },
  waitsForOne: {
    rule: waits,
    name: "they wait for only one standby",
    mutation: {
      rules: () => waitingFor((site, { syncStandbys, joining }) => site in joining || site === syncStandbys[0]),
    },
  },
  joinsAtOnce: {
    rule: joins,
    name: "it is in the sync set as soon as it joins",
    mutation: {
      rules: () => ({
        applyTransition: (lease, transition, policy) => {
          const next = applyTransition(lease, transition, policy);
          if (!next || transition.kind !== "join") return next;
          return { ...next, joining: lease.joining, syncStandbys: [...lease.syncStandbys, transition.standby] };
        },
      }),
    },
  },
  markBeforeWaiting: {
    rule: joins,
    name: "the mark is noted before the database waits for it",
    mutation: { rules: () => ({ observePrimary: marking((_site, _lease, { position }) => position) }) },
  },
  noMark: {
    rule: joins,
    name: "its position is not compared with the mark",
    mutation: {
      rules: () => ({
        nextPrimaryTransition: (memory, lease, database, ...rest) => {
          const replicas = database?.replicas.map((replica) =>
            replica.flushPosition !== undefined && replica.name in lease.joining
              ? { ...replica, flushPosition: "FFFFFFFF/FFFFFFFF" }
              : replica,
          );
          return nextPrimaryTransition(memory, lease, database && { ...database, replicas: replicas ?? [] }, ...rest);
        },
      }),
    },
  },
  noSettling: {
    rule: joins,
    name: "the mark is noted as soon as the server says that it waits",
    mutation: {
      rules: () => ({
        observePrimary: marking((site, lease, { term, revision, syncStandbys, position }) =>
          term === lease.term && revision >= (lease.joining[site] ?? 0) && syncStandbys.includes(site)
            ? position
            : undefined,
        ),
      }),
    },
  },
  markFromBefore: {
    rule: joins,
    name: "the mark of an earlier joining counts",
    mutation: { rules: rememberMarks },
  },
  stopsWaitingFirst: {
    rule: drops,
    name: "the database stops waiting first",
    mutation: { rules: stopWaitingFirst },
  },
  keptInRegister: {
    rule: drops,
    name: "the register keeps it",
    mutation: { rules: () => keepInRegister },
  },
  joiningIsElectable: {
    rule: "only members of the sync set are elected",
    name: "a joining standby can be elected",
    mutation: { rules: electing(({ joining }) => Object.keys(joining)) },
  },
  aloneIsFollowed: {
    rule: alone,
    name: "a dropped standby may take over",
    mutation: {
      rules: electing(({ syncStandbys, behindSince, primary }) =>
        syncStandbys.length > 0 ? [] : Object.keys(behindSince ?? {}).filter((site) => site !== primary),
      ),
    },
  },
} satisfies Record<string, Mutant>;
