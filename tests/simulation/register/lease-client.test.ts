import { expect, it } from "vitest";
import type { DatabaseState } from "@holdfast/controller/ports";
import { failoverRules as rules } from "@holdfast/failover/lease";
import { serving, settings } from "@holdfast/failover/testing/samples";
import { instant } from "@holdfast/fleet/base";
import { LeaseClient } from "../../../packages/controller/src/loops/store/lease-client.ts";
import { PORTLAND, SEATTLE, STORE, THREE, Voters } from "./voters.ts";

const { signal } = new AbortController();
const log = { info: () => undefined, warn: () => undefined };
const by = { by: SEATTLE, term: serving().term };

function open(peers: Voters, seed: number, self = SEATTLE): LeaseClient {
  const options = { store: STORE, voters: THREE, settings: { ...settings, self }, rules, databaseTerm: () => 0 };
  return new LeaseClient(options, { clock: peers.clock, random: { next: () => seed }, peers, log });
}

it("counts the age of a lease from the response to a slow read, not from the request", async () => {
  const peers = new Voters();
  const [primary, standby] = [open(peers, 0.25), open(peers, 0.5, PORTLAND)];
  await peers.during(primary.create(serving(), signal));
  const renewed = peers.clock.sleep(200, signal).then(() => primary.change({ kind: "renew", ...by }, signal));
  for (const voter of THREE) peers.before(voter, "get", () => renewed);
  await peers.during(standby.read(peers.clock.now(), signal));
  expect(standby.view.lease).toEqual(primary.view.lease);
  expect(standby.view.age?.unchangedSince).toBeGreaterThanOrEqual(primary.heldSince!);
});

it("uses a shorter TTL as soon as it is known, even without a response to the change", async () => {
  const peers = new Voters();
  const primary = open(peers, 0.25);
  await peers.during(primary.create(serving({ ttlMs: 8000 }), signal));
  const shorten = { kind: "retime", ...by, ttlMs: 4000, isInUse: false } as const;
  // For this client, a change by another one looks like its own with a lost response.
  await peers.during(open(peers, 0.5).change(shorten, signal));
  expect((await peers.during(primary.change(shorten, signal))).outcome.kind).toBe("declined");
  expect(primary.heldUntil! - primary.heldSince!).toBe(3800);
});

it.each([
  ["at once", "the same", 0],
  ["after one TTL", "another", 1000],
])("a standby takes over a lease that was given up %s if %s controller renewed it last", async (_, who, waitMs) => {
  const peers = new Voters();
  const first = open(peers, 0.25);
  await peers.during(first.create(serving(), signal));
  await peers.during(first.change({ kind: "renew", ...by }, signal));
  await peers.clock.advance(2000);
  await peers.during((who === "another" ? open(peers, 0.5) : first).change({ kind: "renew", ...by }, signal));
  await peers.during(first.change({ kind: "abdicate", ...by, reason: "test" }, signal));

  const { lease, age } = first.view;
  const fenced = { role: "fenced", term: by.term + 1, position: "0/10" } as DatabaseState;
  const reportsAfter = (ms: number) =>
    rules.nextStandbyTransition(
      age!,
      lease!,
      fenced,
      { ...settings, self: PORTLAND },
      "",
      instant(age!.unchangedSince + ms),
    );
  expect([0, 999, 1000].find(reportsAfter)).toBe(waitMs);
});
