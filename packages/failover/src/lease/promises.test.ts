import fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { LeasePolicy } from "./index.ts";
import { happenings, soundRules, StoreModel } from "./testing/store-model.ts";
import type { Happening, Rules } from "./testing/store-model.ts";
import { portland, seattle, tacoma } from "./testing/samples.ts";

const policies: readonly LeasePolicy[] = [
  { sites: [seattle, portland], requiresStandby: false },
  { sites: [seattle, portland, tacoma], requiresStandby: false },
  { sites: [seattle, portland, tacoma], requiresStandby: true },
];
/** Derives 300 events from one seed, because fast-check would take longer to generate them than the model takes to run them. */
const courses = fc.noBias(fc.integer({ min: 1, max: 2 ** 31 - 2 })).map((seed): readonly Happening[] => {
  let state = seed;
  const below = (limit: number) => (state = (state * 48_271) % (2 ** 31 - 1)) % limit;
  return Array.from({ length: 300 }, () => ({
    kind: happenings[below(happenings.length)]!,
    a: below(12),
    b: below(12),
  }));
});

/** Returns the first broken guarantee for this sequence of events, and the events that led to it. */
function follow(course: readonly Happening[], policy: LeasePolicy, rules: Rules): string {
  const model = new StoreModel(policy, rules);
  for (const each of course) {
    const broken = model.happen(each);
    if (broken !== undefined) return [...model.transcript.map((entry) => JSON.stringify(entry)), broken].join("\n");
  }
  return "";
}

/** A fixed seed makes failures reproducible. */
const parameters = { seed: 7, endOnFailure: true };

function neverBroken(policy: LeasePolicy, rules = soundRules) {
  return fc.property(courses, (course) => {
    expect(follow(course, policy, rules)).toBe("");
  });
}

describe("for any sequence of events", () => {
  it.each(policies)("a site that may take over has every acknowledged commit (R18, R82): %j", (policy) => {
    fc.assert(neverBroken(policy), { ...parameters, numRuns: 1500 });
  });

  it("the sequences include elections and acknowledged commits", () => {
    const reached = fc.sample(courses, { numRuns: 200, seed: 7 }).map((course) => {
      const model = new StoreModel(policies[1]!);
      for (const each of course) model.happen(each);
      return { term: model.lease.term, acknowledged: model.acknowledged };
    });
    expect(reached.filter(({ term, acknowledged }) => term > 3 && acknowledged > 3).length).toBeGreaterThan(20);
  });
});

describe("the model detects a bug when", () => {
  const breaking: Readonly<Record<string, Partial<Rules>>> = {
    "a standby is admitted before it has what was written before": { reaches: () => true },
    "a standby that was dropped and joined again is admitted for the time before": {
      apply: (lease, transition, policy) => {
        const since = transition.kind === "admit" ? lease.joining[transition.standby] : undefined;
        return soundRules.apply(lease, since === undefined ? transition : ({ ...transition, since } as never), policy);
      },
    },
    "the database stops waiting for a standby before the register drops it": {
      apply: (lease, transition, policy) => {
        const next = soundRules.apply(lease, transition, policy);
        return next && transition.kind === "drop"
          ? { ...next, syncStandbys: lease.syncStandbys, aloneSince: "soon" }
          : next;
      },
      desiredRole: (lease, self) => {
        const desired = soundRules.desiredRole(lease, self);
        return lease.aloneSince === "soon" ? { ...desired, syncStandbys: [] } : desired;
      },
    },
    "any site may take over": {
      apply: (lease, transition, policy) =>
        transition.kind === "elect" && lease.phase === "serving"
          ? soundRules.apply(
              { ...lease, syncStandbys: policy.sites.filter((site) => site !== lease.primary) },
              transition,
              policy,
            )
          : soundRules.apply(lease, transition, policy),
    },
    "a database applies an older revision": { refuses: ({ term }, memory) => term < memory.term },
    "a database applies an older term": { refuses: () => false },
    "a candidate reports before it has stopped receiving": { mayReport: () => true },
  };
  it.each(Object.keys(breaking))("%s", (name) => {
    const rules = { ...soundRules, ...breaking[name] };
    expect(fc.check(neverBroken(policies[1]!, rules), { ...parameters, numRuns: 4000 }).failed).toBe(true);
  });
});
