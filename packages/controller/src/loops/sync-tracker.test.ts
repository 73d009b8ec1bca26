import { describe, expect, it } from "vitest";
import { firstLease } from "@holdfast/failover/lease";
import type { Lease } from "@holdfast/failover/lease";
import type { SiteName } from "@holdfast/fleet";
import { instant } from "@holdfast/fleet/base";
import type { Clock } from "@holdfast/fleet/base";
import { SyncTracker } from "./sync-tracker.ts";

const [seattle, portland, denver] = ["seattle", "portland", "denver"] as [SiteName, SiteName, SiteName];
/** A clock that only the test advances. */
class StillClock implements Clock {
  #ms = 0;
  readonly now = () => instant(this.#ms);
  readonly wallTime = () => new Date(this.#ms);
  readonly sleep = () => Promise.reject(new Error("the tracker must not wait"));

  advance(ms: number): void {
    this.#ms += ms;
  }
}

const store = { name: "ratings-db", sites: [seattle, portland] };

function lease(primary: SiteName, ...syncStandbys: SiteName[]): Lease {
  const first = firstLease({ sites: store.sites, requiresStandby: false }, "2026-01-01T00:00:00Z");
  return { ...first, primary, syncStandbys };
}

describe("the sync tracker", () => {
  it("reports every site as in sync until a lease is known, and always a site without the store", () => {
    const tracker = new SyncTracker([store], new StillClock());
    expect([seattle, portland, denver].map((site) => tracker.isInSync(site))).toEqual([true, true, true]);
    tracker.update("ratings-db", lease(seattle));
    expect([seattle, portland, denver].map((site) => tracker.isInSync(site))).toEqual([true, false, true]);
  });

  it("applies the first lease immediately", () => {
    const tracker = new SyncTracker([store], new StillClock());
    tracker.update("ratings-db", lease(seattle, portland));
    expect(tracker.isInSync(portland)).toBe(true);
    expect(tracker.nextChangeMs()).toBeUndefined();
  });

  it("reports a returning site as in sync after five stable seconds, and starts again if it falls behind", () => {
    const clock = new StillClock();
    const tracker = new SyncTracker([store], clock);
    tracker.update("ratings-db", lease(seattle));
    tracker.update("ratings-db", lease(seattle, portland));
    clock.advance(4000);
    tracker.update("ratings-db", lease(seattle));
    tracker.update("ratings-db", lease(seattle, portland));
    expect(tracker.nextChangeMs()).toBe(5000);
    clock.advance(4999);
    expect(tracker.isInSync(portland)).toBe(false);
    clock.advance(1);
    expect(tracker.isInSync(portland)).toBe(true);
    expect(tracker.nextChangeMs()).toBeUndefined();
  });

  it("reports a new primary as in sync immediately", () => {
    const tracker = new SyncTracker([store], new StillClock());
    tracker.update("ratings-db", lease(seattle));
    tracker.update("ratings-db", lease(seattle, portland));
    tracker.update("ratings-db", lease(portland));
    expect([seattle, portland].map((site) => tracker.isInSync(site))).toEqual([false, true]);
  });

  it("requires that a site is in sync for all of its stores", () => {
    const tracker = new SyncTracker([store, { name: "orders-db", sites: [seattle, portland] }], new StillClock());
    tracker.update("ratings-db", lease(seattle, portland));
    tracker.update("orders-db", lease(portland));
    expect([seattle, portland].map((site) => tracker.isInSync(site))).toEqual([false, true]);
  });

  it("reports only changes, and ignores stores without synchronous replication", () => {
    const tracker = new SyncTracker([store], new StillClock());
    expect(tracker.update("ratings-db", lease(seattle, portland))).toBe(true);
    expect(tracker.update("ratings-db", { ...lease(seattle, portland), renewal: 7 })).toBe(false);
    expect(tracker.update("logs-db", lease(seattle))).toBe(false);
    expect(tracker.isInSync(portland)).toBe(true);
  });
});
