import { expect, it } from "vitest";
import { desiredRole } from "./index.ts";
import { electing, portland, seattle, serving, tacoma } from "./testing/samples.ts";

const lease = serving({ joining: { [tacoma]: 7 } });
const switchover = { to: portland, request: "r1", reason: "maintenance" };

it.each([
  {
    when: "the lease names it as primary",
    desired: desiredRole(lease, seattle),
    is: "primary for portland tacoma",
  },
  { when: "another site is primary", desired: desiredRole(lease, portland), is: "standby of seattle" },
  {
    when: "another site is primary and this one is joining",
    desired: desiredRole(lease, tacoma),
    is: "standby of seattle",
  },
  { when: "an election is running", desired: desiredRole(electing(), seattle), is: "fenced" },
  {
    when: "an election is running and it is a candidate",
    desired: desiredRole(electing(), portland),
    is: "fenced",
  },
  { when: "it steps down for a switchover", desired: desiredRole(serving({ switchover }), seattle), is: "fenced" },
  {
    when: "the target of a switchover isn't in sync yet",
    desired: desiredRole(serving({ switchover: { ...switchover, to: tacoma } }), seattle),
    is: "primary for portland",
  },
  {
    when: "no standby is in sync",
    desired: desiredRole(serving({ syncStandbys: [] }), seattle),
    is: "primary for no standby",
  },
])("a site's database is $is when $when", ({ desired, is }) => {
  const { role, follows, syncStandbys } = desired;
  const words = role === "primary" ? ` for ${syncStandbys.join(" ") || "no standby"}` : follows ? ` of ${follows}` : "";
  expect(`${role}${words}`).toBe(is);
});

it("contains the term and revision, so that databases can refuse stale requests", () => {
  for (const site of [seattle, portland]) expect(desiredRole(lease, site)).toMatchObject({ term: 5, revision: 7 });
  expect(desiredRole(electing(), portland)).toMatchObject({ term: 6, revision: 8 });
});

it("allows a new database on an empty disk only if the store has never held data", () => {
  expect(desiredRole(lease, seattle).initialize).toBe(false);
  expect(desiredRole(serving({ established: false }), seattle).initialize).toBe(true);
  expect(desiredRole(serving({ established: false }), portland).initialize).toBeUndefined();
});
