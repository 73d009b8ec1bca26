import { describe, expect, it } from "vitest";
import { instant } from "@holdfast/fleet/base";
import type { DatabaseState } from "@holdfast/postgres-agent/contract";
import { versionOf, nextStandbyTransition, takeoverDelayMs, trackLease } from "./index.ts";
import type { Lease, LeaseAge } from "./index.ts";
import { at, electing, portland, seattle, serving, settings, tacoma } from "./testing/samples.ts";

const own = { ...settings, self: portland };
const third = { ...settings, self: tacoma, sites: [seattle, portland, tacoma] };
const fenced: DatabaseState = {
  role: "fenced",
  reason: "",
  term: 6,
  settledRevision: 1,
  revision: 8,
  position: "0/9",
  syncStandbys: [],
  replicas: [],
  clock: { id: "1", nowMs: 0 },
};
const standby: DatabaseState = { ...fenced, role: "standby", term: 5, revision: 7 };

/** Returns the transition for a lease that was first observed at 0 and hasn't changed since. */
function after(ms: number, lease: Lease, database: DatabaseState | undefined = standby, chosen = own) {
  return nextStandbyTransition(trackLease(undefined, lease, instant(0)), lease, database, chosen, at, instant(ms));
}

describe("a lease that isn't renewed", () => {
  it("is taken over by a site in sync after the TTL (R18)", () => {
    expect(after(999, serving())).toBeUndefined();
    expect(after(1000, serving())).toEqual({
      kind: "elect",
      by: portland,
      version: versionOf(serving()),
      reason: "seattle has not renewed its lease for 1000 ms",
    });
  });

  it("is never taken over by a site that may lack commits", () => {
    expect(after(60_000, serving({ syncStandbys: [] }))).toBeUndefined();
    expect(after(60_000, serving({ syncStandbys: [], joining: { [portland]: 7 } }))).toBeUndefined();
    expect(after(60_000, serving(), standby, third)).toBeUndefined();
  });

  it("is taken over by one site after the other, to avoid competing elections", () => {
    const both = serving({ syncStandbys: [portland, tacoma] });
    expect([takeoverDelayMs(both, own), takeoverDelayMs(both, third)]).toEqual([1000, 1150]);
    const candidates = electing({ candidates: [seattle, portland, tacoma] });
    expect([settings, own, third].map((each) => takeoverDelayMs(candidates, each))).toEqual([3000, 3150, 3300]);
  });
});

describe("the age of a lease", () => {
  it("starts at the last change", () => {
    const looks = [0, 200, 400, 900].reduce<LeaseAge | undefined>((watch, ms) => {
      return trackLease(watch, serving({ renewal: Math.min(ms, 400) }), instant(ms));
    }, undefined);
    expect(looks).toEqual({ version: "5.7.400", unchangedSince: 400 });
  });

  it("measures an election from its start, regardless of reports", () => {
    const begun = trackLease(undefined, electing(), instant(0));
    const reported = trackLease(begun, electing({}, { revision: 9 }), instant(500));
    expect(reported).toEqual({ version: "6.9.0", unchangedSince: 500, electing: { term: 6, since: 0 } });
    const again = trackLease(reported, electing({}, { term: 7 }), instant(900));
    expect(again.electing).toEqual({ term: 7, since: 900 });
    expect(trackLease(again, serving({ term: 7 }), instant(950)).electing).toBeUndefined();
  });
});

describe("in an election a candidate", () => {
  const report = { kind: "report", by: portland, term: 6, position: "0/9", conclude: false, at };

  it("reports when it is fenced and knows its position", () => {
    expect(after(0, electing(), fenced)).toEqual(report);
    expect(after(100, electing(), undefined)).toBeUndefined();
    for (const unready of [
      standby,
      { ...fenced, role: "standby" },
      { ...fenced, term: 5 },
      { ...fenced, position: undefined },
    ] as DatabaseState[])
      expect(after(100, electing(), unready)).toBeUndefined();
  });

  it("reports once, and again only if the position changed", () => {
    expect(after(100, electing({ reports: { [portland]: "0/9" } }), fenced)).toBeUndefined();
    expect(after(100, electing({ reports: { [portland]: "0/8" } }), fenced)).toEqual(report);
  });

  it("waits for other candidates for a limited time, then ends the election", () => {
    const waiting = electing({ candidates: [seattle, portland, tacoma], reports: { [portland]: "0/9" } });
    expect(after(1999, waiting, fenced)).toBeUndefined();
    expect(after(2000, waiting, fenced)).toEqual({ ...report, conclude: true });
  });

  it("restarts an election that timed out, for example because no database responds", () => {
    expect(after(3149, electing(), undefined)).toBeUndefined();
    expect(after(3150, electing(), undefined)).toMatchObject({
      kind: "elect",
      version: "6.8.0",
      reason: "the election of term 6 timed out",
    });
  });

  it("may be the old primary; other sites don't take part", () => {
    expect(after(0, electing(), fenced, settings)).toMatchObject({ kind: "report", by: seattle });
    expect(after(60_000, electing(), fenced, third)).toBeUndefined();
    expect(after(60_000, electing({ candidates: [portland] }), fenced, settings)).toBeUndefined();
  });
});
