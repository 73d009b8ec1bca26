import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { Lease } from "./lease.ts";

let lease: Lease;
let ends: number;
const until = (untilMs: number) => ({ clock: lease.clock, untilMs });
/** Simulates the end of a freeze: time has passed, but no timer has fired yet. */
const freeze = (ms: number): void => void vi.spyOn(performance, "now").mockReturnValue(performance.now() + ms);

beforeEach(() => {
  vi.useFakeTimers();
  ends = 0;
  lease = new Lease(() => (ends += 1));
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

describe("Lease", () => {
  it("expires once, and not early", () => {
    lease.set(until(lease.nowMs + 1_000));
    vi.advanceTimersByTime(999);
    expect(ends).toBe(0);
    vi.advanceTimersByTime(1);
    expect(ends).toBe(1);
    vi.advanceTimersByTime(10_000);
    lease.check();
    expect(ends).toBe(1);
  });

  it("doesn't expire while it is renewed, or if the expiry is removed", () => {
    for (let n = 0; n < 10; n += 1) {
      lease.set(until(lease.nowMs + 600));
      vi.advanceTimersByTime(200);
    }
    expect(ends).toBe(0);
    lease.set(undefined);
    vi.advanceTimersByTime(10_000);
    expect(ends).toBe(0);
  });

  it("can be shortened", () => {
    lease.set(until(lease.nowMs + 1_000));
    lease.set(until(lease.nowMs + 100));
    vi.advanceTimersByTime(100);
    expect(ends).toBe(1);
  });

  it("expires at the first check after a freeze, before its timer fires", () => {
    lease.set(until(lease.nowMs + 1_000));
    freeze(1_000);
    expect(ends).toBe(0);
    lease.check();
    expect(ends).toBe(1);
  });

  it("expires immediately if it is set to a time in the past", () => {
    lease.set(until(lease.nowMs));
    expect(ends).toBe(1);
  });

  it("supports an expiry beyond the maximum delay of a timer", () => {
    lease.set(until(lease.nowMs + 2 ** 40));
    vi.advanceTimersByTime(2 ** 31);
    expect(ends).toBe(0);
    expect(vi.getTimerCount()).toBe(1);
  });

  it("has a new clock ID after each start", () => {
    expect(new Lease(() => undefined).clock).not.toBe(lease.clock);
  });
});
