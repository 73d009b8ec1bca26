import { describe, expect, it } from "vitest";
import type { Lease } from "@holdfast/failover/lease";
import type { Reading } from "@holdfast/failover/quorum";
import type { SiteName } from "@holdfast/fleet";
import { instant } from "@holdfast/fleet/base";
import { LeaseView } from "./lease-view.ts";

const lease = (term: number, revision: number, renewal: number, change: Partial<Lease> = {}): Lease => ({
  term,
  revision,
  renewal,
  phase: "serving",
  primary: "seattle" as SiteName,
  syncStandbys: ["portland" as SiteName],
  joining: {},
  established: true,
  change: { kind: "begun", reason: "", at: "" },
  ...change,
});
const at = (ms: number) => instant(ms);
const reading = (kind: "decided" | "undecided", value: Lease): Reading<Lease> => ({
  kind,
  register: { voters: {}, value },
  ballot: { n: 1, by: "p" },
});
const moment = (view: LeaseView) => `${view.age?.version ?? "none"} since ${view.age?.unchangedSince ?? "never"}`;

function viewOf(first: Lease): LeaseView {
  const view = new LeaseView();
  view.decided(first, at(0));
  return view;
}

describe("a site's view of a lease", () => {
  it("is updated by every renewal at its own voter, without reading the other voters", () => {
    const view = viewOf(lease(5, 7, 0));
    expect(view.observed(lease(5, 7, 1), at(200))).toBe("known");
    expect([view.lease?.renewal, moment(view), view.unchangedForMs(at(900))]).toEqual([1, "5.7.1 since 200", 700]);
  });

  it("contains only decided leases, because a change at its own voter may never be decided", () => {
    const view = viewOf(lease(5, 7, 3));
    expect(view.observed(lease(5, 8, 0, { syncStandbys: [] }), at(200))).toBe("known");
    expect(view.lease?.revision).toBe(7);
    view.observed(lease(5, 8, 1, { syncStandbys: [] }), at(400));
    expect(view.lease?.revision).toBe(8);
  });

  it("needs a read of all voters for a new term, unless it has been renewed already", () => {
    const view = viewOf(lease(5, 7, 3));
    expect(view.observed(lease(6, 8, 0, { phase: "electing" }), at(200))).toBe("read");
    expect(view.lease?.term).toBe(5);
    expect(view.read(reading("undecided", lease(6, 8, 0, { phase: "electing" })), at(300))).toBe(false);
    expect(view.observed(lease(6, 9, 1), at(400))).toBe("known");
    expect(view.lease).toMatchObject({ term: 6, revision: 9 });
  });

  // Found by `holdfast simulate`, seed 1, run 5487: a renewal that only the witness had was lost when its cluster was restored from a backup, and
  // the next one had the same number. The standby had seen the lost one, and mistook the lease for an expired one.
  it("distinguishes a new value from one that a voter lost, even if the numbers are the same", () => {
    const view = viewOf(lease(5, 7, 16, { stamp: "a.1" }));
    view.read(reading("undecided", lease(5, 7, 17, { stamp: "a.2" })), at(100));
    expect(view.observed(lease(5, 7, 16, { stamp: "a.1" }), at(1900))).toBe("known");
    expect(view.observed(lease(5, 7, 17, { stamp: "a.3" }), at(2000))).toBe("known");
    expect([moment(view), view.unchangedForMs(at(2100))]).toEqual(["5.7.17 a.3 since 2000", 100]);
  });

  it("never returns to an older lease", () => {
    const view = viewOf(lease(5, 7, 3));
    view.observed(lease(4, 6, 9), at(200));
    expect(view.decided(lease(5, 7, 2), at(300))).toBe(false);
    expect(view.read(reading("decided", lease(5, 6, 9)), at(400))).toBe(false);
    expect([view.lease?.renewal, moment(view)]).toEqual([3, "5.7.3 since 0"]);
  });
});

describe("the time since the last change of a lease", () => {
  it("starts at the last observed change, decided or not", () => {
    const view = viewOf(lease(5, 7, 3));
    view.read(reading("undecided", lease(5, 8, 0)), at(300));
    expect([moment(view), view.unchangedForMs(at(1000))]).toEqual(["5.7.3 since 300", 700]);
    view.read(reading("decided", lease(5, 8, 0)), at(600));
    expect(moment(view)).toBe("5.8.0 since 300");
  });

  it("isn't reset by the site's own failed election", () => {
    const view = viewOf(lease(5, 7, 3));
    view.observed(lease(6, 8, 0, { phase: "electing" }), at(1000));
    for (let renewal = 4; renewal < 10; renewal++) view.observed(lease(5, 7, renewal), at(1000 + renewal));
    expect([view.lease?.term, moment(view), view.unchangedForMs(at(2009))]).toEqual([5, "5.7.9 since 1009", 1000]);
  });

  it("is infinite while no lease is known", () => {
    expect(new LeaseView().unchangedForMs(at(5))).toBe(Infinity);
  });
});
