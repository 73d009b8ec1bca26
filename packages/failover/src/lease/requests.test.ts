import { describe, expect, it } from "vitest";
import type { OperatorRequest } from "@holdfast/fleet/stored-formats";
import type { DatabaseState } from "@holdfast/postgres-agent/contract";
import { progressAfterRemoval, applyTransition, evaluateRequest, firstLease, requestProgress } from "./index.ts";
import type { Lease, RequestContext, RequestStep } from "./index.ts";
import { at, electing, inWords, portland, seattle, serving, settings, tacoma } from "./testing/samples.ts";

const now = new Date("2026-01-01T00:01:00.000Z");
const switchover: OperatorRequest = { id: "r1", kind: "switchover", to: portland, reason: "maintenance", at };
const failover: OperatorRequest = { ...switchover, id: "f1", kind: "failover", reason: "seattle burned" };
const consent = { acceptDataLoss: true, beyondRpo: true } as const;
const withData = { role: "standby", term: 5, revision: 7, position: "0/7" } as DatabaseState;
/** For 40 s commits were on seattle only, and seattle hasn't responded for 10 s. */
const alone = serving({ syncStandbys: [], aloneSince: at, behindSince: { [portland]: "2026-01-01T00:00:10.000Z" } });

function consider(
  request: OperatorRequest,
  lease: Lease | undefined,
  {
    self = portland,
    rpoMs = 0,
    ...observed
  }: Partial<RequestContext> & { self?: typeof portland; rpoMs?: number } = {},
): RequestStep {
  const known = {
    lease,
    unchangedMs: 10_000,
    database: withData,
    registerError: "no majority answered in time",
    ...observed,
  };
  return evaluateRequest(request, known, { ...settings, self, sites: [seattle, portland, tacoma] }, { rpoMs }, now);
}

const words = (step: RequestStep | undefined) =>
  step === undefined ? "nothing" : step.kind === "wait" ? "wait" : `${step.kind}: ${step.message}`;

describe("a request for a switchover", () => {
  const asked = serving({ switchover: { to: portland, request: "r0", reason: "maintenance" } });
  it.each([
    {
      when: "the target is in sync",
      lease: serving(),
      is: "try: seattle stops writes, then portland takes over without data loss",
    },
    { when: "it is primary", lease: serving({ primary: portland }), is: "done: portland is already primary" },
    {
      when: "another site is in sync",
      lease: serving({ syncStandbys: [tacoma] }),
      is: "refused: portland is not in sync, so it may lack acknowledged commits. In sync: tacoma. Wait until `holdfast status` shows portland in sync",
    },
    {
      when: "no site is in sync",
      lease: alone,
      is: "refused: portland is not in sync, so it may lack acknowledged commits. No site is in sync. Wait until `holdfast status` shows portland in sync",
    },
    {
      when: "another switchover is in progress",
      lease: asked,
      is: "refused: a switchover to portland is in progress. Try again when it has finished",
    },
    {
      when: "an election is in progress",
      lease: electing(),
      is: "refused: an election is in progress. Try again when it has finished",
    },
    {
      when: "the register can't be read",
      lease: undefined,
      is: "refused: portland can't read the lease of this store: no majority answered in time",
    },
  ])("has a defined result when $when", ({ lease, is }) => {
    expect(words(consider(switchover, lease))).toBe(is);
  });

  it("can be made at any site, and is refused for an unknown target", () => {
    for (const self of [seattle, portland, tacoma]) expect(consider(switchover, serving(), { self }).kind).toBe("try");
    expect(words(consider({ ...switchover, to: "boise" }, serving()))).toBe(
      "refused: boise is not a site of this store: its sites are seattle, portland, tacoma",
    );
    expect(consider({ ...switchover, id: "r0" }, asked)).toEqual({ kind: "wait" });
  });

  it("is refused if it is old, for example after a long restart of the controller", () => {
    const late = { ...switchover, at: "2025-12-31T23:50:59.999Z" };
    expect(words(consider(late, serving()))).toContain("more than 10 minutes from the time at portland");
    expect(consider({ ...switchover, at: "2025-12-31T23:51:00.000Z" }, serving()).kind).toBe("try");
    expect(consider({ ...switchover, at: "soon" }, serving()).kind).toBe("refused");
  });

  it("leads to a valid transition, which records the reason", () => {
    const step = consider(switchover, serving());
    const next = step.kind === "try" ? applyTransition(serving(), step.transition, settings) : undefined;
    expect(inWords(next)).toBe("5.8.0 seattle serves, in sync: portland, asked to go to portland");
    expect(next?.switchover).toEqual({ to: portland, request: "r1", reason: "maintenance" });
  });
});

describe("a request for a failover", () => {
  it.each([
    {
      when: "it is made at another site",
      lease: alone,
      observed: { self: tacoma },
      is: "refused: a failover to portland must be requested at portland, not at tacoma",
    },
    {
      when: "the primary is alive",
      lease: alone,
      observed: { unchangedMs: 999 },
      is: "refused: the lease of seattle is still valid. If seattle runs, use `holdfast switchover`; if it is lost, try again in 10s",
    },
    {
      when: "the site is in sync",
      lease: serving(),
      is: "refused: portland is in sync, so it takes over automatically and without data loss if seattle fails. Wait for the automatic failover",
    },
    {
      when: "the site is a candidate of an election",
      lease: electing(),
      is: "refused: portland is in sync, so it takes over automatically and without data loss if seattle fails. Wait for the automatic failover",
    },
    {
      when: "an election among other sites is in progress",
      lease: electing({ candidates: [seattle, tacoma] }),
      observed: { unchangedMs: 999 },
      is: "refused: an election among seattle, tacoma is in progress and will lose no data. Wait for it to finish",
    },
    {
      when: "an election waits for an extended lease to expire",
      lease: electing({ candidates: [seattle, tacoma], awaitsExpiry: true }, { ttlMs: 8000 }),
      observed: { unchangedMs: 7999 },
      is: "refused: an election among seattle, tacoma is in progress and will lose no data. Wait for it to finish",
    },
    {
      when: "it has no data",
      lease: alone,
      observed: { database: { ...withData, position: undefined } as unknown as DatabaseState },
      is: "refused: the database of portland doesn't report any data",
    },
    {
      when: "its database doesn't respond",
      lease: alone,
      observed: { database: undefined },
      is: "refused: the database of portland doesn't report any data",
    },
    { when: "it is primary", lease: serving({ primary: portland }), is: "done: portland is already primary" },
  ])("has a defined result when $when", ({ lease, observed = {}, is }) => {
    expect(words(consider({ ...failover, ...consent }, lease, observed as Partial<RequestContext>))).toBe(is);
  });

  const loss = { since: "2026-01-01T00:00:10.000Z", until: "2026-01-01T00:00:59.800Z" };
  const named = `commits that seattle acknowledged from ${loss.since} to ${loss.until} are lost if portland doesn't have them`;

  it("reports the data loss, up to the end of the failed primary's last lease, and the options that accept it", () => {
    expect(consider(failover, alone)).toEqual({
      kind: "refused",
      message: `${named} (49.8s, beyond the RPO of 0s). To continue anyway, add --accept-data-loss --beyond-rpo`,
      loss,
    });
    expect(words(consider({ ...failover, acceptDataLoss: true }, alone))).toMatch(/add --beyond-rpo$/);
    expect(words(consider({ ...failover, beyondRpo: true }, alone))).toMatch(/add --accept-data-loss$/);
    expect(words(consider(failover, alone, { rpoMs: 49_800 }))).toMatch(
      /\(49.8s, within the RPO of 49.8s\). .* add --accept-data-loss$/,
    );
    expect(consider({ ...failover, acceptDataLoss: true }, alone, { rpoMs: 49_800 }).kind).toBe("try");
    expect(consider({ ...failover, acceptDataLoss: true }, alone, { rpoMs: 40_799 }).kind).toBe("refused");
  });

  it("treats an unknown data loss as exceeding the RPO", () => {
    const unknown = serving({ syncStandbys: [], aloneSince: at });
    const step = consider({ ...failover, acceptDataLoss: true }, unknown, { rpoMs: 1e12 });
    expect(words(step)).toContain("acknowledged until 2026-01-01T00:00:59.800Z are lost");
    expect(words(step)).toMatch(/add --beyond-rpo$/);
    expect(consider({ ...failover, ...consent }, unknown).kind).toBe("try");
  });

  it("changes the primary only if the lease is unchanged, and records the accepted loss", () => {
    const step = consider({ ...failover, ...consent }, alone);
    if (step.kind !== "try") throw new Error(words(step));
    expect([step.message, step.loss]).toEqual([`portland takes over: ${named} (49.8s, beyond the RPO of 0s)`, loss]);
    const forced = applyTransition(alone, step.transition, settings)!;
    expect(inWords(forced)).toBe("6.8.0 forced to portland");
    expect(forced.election?.reason).toBe(
      `seattle burned; an operator accepted that ${named} (49.8s, beyond the RPO of 0s)`,
    );
    expect(applyTransition({ ...alone, renewal: 9 }, step.transition, settings)).toBeUndefined();
  });

  it("is possible during an election whose candidates have failed", () => {
    const lost = electing({ candidates: [seattle] }, { syncStandbys: [] });
    expect(consider({ ...failover, ...consent }, lost, { unchangedMs: 3_000 }).kind).toBe("try");
  });
});

describe("the time since which a site may lack commits", () => {
  const policy = { sites: [seattle, portland, tacoma], requiresStandby: false };
  const by = { by: seattle, term: 5, at: "later" };

  it("starts with the store, ends when the site is in sync, and isn't changed by a failed attempt to join", () => {
    expect(firstLease(policy, at).behindSince).toEqual({ [portland]: at, [tacoma]: at });
    const joined = applyTransition(alone, { kind: "join", ...by, standby: portland }, policy)!;
    const admitted = applyTransition(joined, { kind: "admit", ...by, standby: portland, since: 8 }, policy)!;
    expect(admitted.behindSince).toEqual({});
    const dropped = applyTransition(admitted, { kind: "drop", ...by, standby: portland }, policy)!;
    expect(dropped.behindSince).toEqual({ [portland]: "later" });
    const inVain = applyTransition(joined, { kind: "drop", ...by, standby: portland }, policy)!;
    expect(inVain.behindSince).toEqual(alone.behindSince);
  });

  it("starts at the election for candidates that lost it, and earlier for a site that was already behind", () => {
    const lease = electing({}, { behindSince: { [tacoma]: "long ago" } });
    const report = { kind: "report", by: portland, term: 6, position: "0/9", conclude: false, at } as const;
    expect(applyTransition(lease, report, policy)?.behindSince).toEqual({ [seattle]: at, [tacoma]: "long ago" });
  });
});

describe("a request that the lease mentions", () => {
  const change = { kind: "switchover", from: seattle, reason: "maintenance", at, request: "r1" } as const;
  it.each([
    { when: "it is recorded", lease: serving({ switchover: { to: portland, request: "r1", reason: "" } }), is: "wait" },
    { when: "its election runs", lease: electing({ request: "r1" }), is: "wait" },
    {
      when: "the target is primary",
      lease: serving({ term: 6, primary: portland, change }),
      is: "done: portland is primary in term 6: without loss",
    },
    {
      when: "the old primary continues",
      lease: serving({
        term: 6,
        change: { ...change, reason: "maintenance; portland wasn't in sync in time" },
      }),
      is: "failed: seattle is primary: maintenance; portland wasn't in sync in time",
    },
    { when: "the lease doesn't mention it", lease: serving(), is: "nothing" },
  ])("reports its progress when $when", ({ lease, is }) => {
    expect(words(requestProgress(switchover, lease))).toBe(is);
  });

  it("is done after a failover, and reports the recorded loss", () => {
    const forced = {
      kind: "forced",
      reason: "seattle burned; an operator accepted the loss",
      at,
      request: "f1",
    } as const;
    expect(words(requestProgress(failover, serving({ term: 6, primary: portland, change: forced })))).toBe(
      "done: portland is primary in term 6: seattle burned; an operator accepted the loss",
    );
  });

  it.each([
    {
      when: "the target fell out of sync",
      lease: alone,
      is: "failed: portland fell out of sync before it could take over. seattle is primary",
    },
    {
      when: "it was canceled",
      lease: serving(),
      is: "failed: the switchover timed out. seattle is primary: unchanged since the store was created",
    },
    { when: "another election started", lease: electing(), is: "wait" },
    {
      when: "a failover happened first",
      lease: serving({ primary: portland, change: { ...change, kind: "failover", reason: "seattle is silent" } }),
      is: "failed: portland is primary, but because of a failover: seattle is silent",
    },
  ])("reports why it failed when $when", ({ lease, is }) => {
    expect(words(progressAfterRemoval(switchover, lease))).toBe(is);
  });
});
