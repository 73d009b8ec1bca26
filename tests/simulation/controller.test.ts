import { describe, expect, it } from "vitest";
import type { Fleet } from "@holdfast/fleet";
import { SimulatedDatabase } from "@holdfast/simulator";
import { fleet, fleetWith, placeAt, portland, seattle, store } from "./small-fleet.ts";
import type { SmallFleet } from "./small-fleet.ts";

describe("a store", () => {
  it("starts with the primary at the first site and a standby at the other (R74, R82)", async () => {
    const { seattle: primary, portland: standby } = await fleetWith(["seattle", "portland"]);
    expect(primary.database.requests[0]).toMatchObject({
      role: "primary",
      term: 1,
      revision: 1,
      standbys: ["portland"],
      syncStandbys: [],
      initialize: true,
    });
    const upstream = { host: seattle.data, port: store.peeringPort };
    expect(standby.database.requests.at(-1)).toMatchObject({ role: "standby", term: 1, upstream });
    expect(await primary.endpoint()).toBe("127.1.1.1:5432");
    expect(await standby.endpoint()).toBe(`${upstream.host}:${upstream.port}`);
  });

  it("doesn't start while a voter is missing, or if a database was used before", async () => {
    const all = await fleetWith([]);
    all.boise.cluster.reachable = false;
    all.seattle.start();
    await all.clock.advance(2000);
    expect(all.seattle.database.requests).toEqual([]);
    expect(all.seattle.store().reason).toContain("boise didn't respond");
    await all.seattle.database.setDesired({ role: "fenced", term: 4, syncStandbys: [], standbys: [] });
    all.boise.cluster.reachable = true;
    await all.clock.advance(2000);
    expect(all.seattle.database.role).toBe("fenced");
    expect(all.seattle.store().reason).toContain("the database of seattle has been in term 4");
  });

  it("waits for the standby while it streams, and continues without it within a second of an outage (R18, R102)", async () => {
    const all = await fleetWith(["seattle"]);
    expect(all.seattle.store()).toMatchObject({ role: "primary", durability: "local-only", syncStandbys: [] });
    all.portland.start();
    await all.clock.advance(1000);
    expect(all.seattle.store()).toMatchObject({ durability: "replicated", syncStandbys: ["portland"], reason: "" });
    expect(all.seattle.database.requests.at(-1)?.syncStandbys).toEqual(["portland"]);
    await all.portland.vanish();
    await all.clock.advance(500);
    expect(all.seattle.database.requests.at(-1)?.syncStandbys).toEqual(["portland"]);
    await all.clock.advance(500);
    expect(all.seattle.database.requests.at(-1)?.syncStandbys).toEqual([]);
    expect(all.seattle.store()).toMatchObject({
      role: "primary",
      durability: "local-only",
      reason: expect.stringContaining("this site only"),
      aloneSince: expect.any(String),
    });
    expect(all.seattle.log).toContain("! the lease changed: drop");
    all.portland.return();
    await all.clock.advance(1000);
    expect(all.seattle.store()).toMatchObject({ durability: "replicated", syncStandbys: ["portland"] });
  });

  it("keeps waiting for the standby if the fleet file requires it", async () => {
    const strict = { ...fleet, stores: [{ ...store, whenAlone: "block" }] } as Fleet;
    const all = await fleetWith(["seattle"], { of: strict });
    expect(all.seattle.store()).toMatchObject({ role: "primary", durability: "blocked" });
    expect(all.seattle.database.requests.at(-1)?.syncStandbys).toEqual(["portland"]);
    all.portland.start();
    await all.clock.advance(1000);
    expect(all.seattle.store().durability).toBe("replicated");
    await all.portland.vanish();
    await all.clock.advance(5000);
    expect(all.seattle.database.requests.at(-1)?.syncStandbys).toEqual(["portland"]);
    expect(all.seattle.store().syncStandbys).toEqual(["portland"]);
  });

  it("recovers after its agent or controller was down for less than the TTL", async () => {
    const all = await fleetWith(["seattle", "portland"]);
    all.seattle.database.restart();
    expect(all.seattle.database.role).toBe("fenced");
    await all.clock.advance(100);
    expect(all.seattle.database.role).toBe("primary");
    await all.seattle.stop();
    await all.clock.advance(500);
    all.seattle.start();
    await all.clock.advance(500);
    expect(all.seattle.database.role).toBe("primary");
    expect(all.seattle.store()).toMatchObject({ term: 1, primary: "seattle" });
  });

  it("keeps its primary if a request to the agent fails while the site's API server is down", async () => {
    const all = await fleetWith(["seattle", "portland"]);
    all.seattle.cluster.reachable = false;
    all.seattle.database.answering = false;
    await all.clock.advance(300);
    all.seattle.database.answering = true;
    await all.clock.advance(10_000);
    expect(writable(all)).toEqual(["seattle"]);
  });

  it("changes nothing while the register isn't valid", async () => {
    const all = await fleetWith(["seattle", "portland"]);
    for (const { cluster } of all.places) {
      const reference = {
        apiVersion: "v1",
        kind: "ConfigMap",
        namespace: "holdfast-registers",
        name: "holdfast-register-ratings-db",
      };
      const register = await cluster.get(reference);
      await cluster.replace({ ...register!, data: { "register.json": "soon" } });
    }
    await all.clock.advance(5000);
    expect(all.seattle.database.role).toBe("fenced");
    expect(all.portland.database.requests.at(-1)).toMatchObject({ role: "standby", term: 1 });
    expect(all.portland.log.filter((line) => line.includes("holds no valid register"))).toHaveLength(1);
  });

  it("is found again after its pod has moved", async () => {
    const place = await placeAt("seattle");
    await place.placePod("127.1.1.9");
    await place.clock.advance(1000);
    expect(await place.endpoint()).toBe("127.1.1.9:5432");
    expect(place.store().role).toBe("primary");
  });

  it("with an unresponsive agent doesn't block steering or endpoints, and reports the reason", async () => {
    const place = await placeAt("seattle");
    place.database.answering = false;
    place.prober.behaviours.set(seattle.ingress, "refusing");
    await place.clock.advance(5000);
    expect(place.answers()).toBe(portland.ingress);
    expect(await place.endpoint()).toBe("");
    expect(place.store()).toMatchObject({
      role: "unreachable",
      reason: "the database agent doesn't respond: no response",
    });
    place.database.answering = true;
    await place.clock.advance(1000);
    expect(place.store().role).toBe("primary");
  });
});

/** Returns the sites that may write now. */
const writable = (all: SmallFleet) =>
  all.places.filter(({ database }) => database.answering && database.role === "primary").map(({ name }) => name);

describe("a store at two sites with a witness", () => {
  it("fails over shortly after the lease expires when the primary's site fails (R18, R74, R82)", async () => {
    const all = await fleetWith(["seattle", "portland"]);
    await all.clock.advance(1000);
    expect(all.portland.store().syncStandbys).toEqual(["portland"]);
    await all.seattle.vanish();
    await all.clock.advance(store.lease.ttlMs - store.lease.renewMs);
    expect(writable(all)).toEqual([]);
    await all.clock.advance(store.lease.renewMs + 100);
    expect(writable(all)).toEqual(["portland"]);
    expect(all.portland.store()).toMatchObject({
      primary: "portland",
      term: 2,
      durability: "local-only",
      change: { kind: "failover", from: "seattle", reason: "seattle has not renewed its lease for 1000 ms" },
    });
    expect(await all.portland.endpoint()).toBe("127.1.1.1:5432");
  });

  it("gives a role to a primary that returns without its volume after its lease was left to expire", async () => {
    const all = await fleetWith(["seattle", "portland"]);
    all.portland.database.answering = false;
    await all.clock.advance(5000);
    all.seattle.database.answering = false;
    await all.clock.advance(45_000);
    const empty = new SimulatedDatabase("agent-token", all.clock);
    const state = empty.state.bind(empty);
    empty.state = async () => ({ ...(await state()), role: "stopped" });
    all.seattle.databases.byHost.set("127.1.1.1", empty);
    await all.clock.advance(1000);
    expect(empty.requests.at(-1)).toMatchObject({ role: "fenced", term: 1 });
  });

  it("points the endpoints at the new primary while it is being promoted", async () => {
    const all = await fleetWith(["seattle", "portland"]);
    await all.clock.advance(1000);
    const { database } = all.portland;
    const state = database.state.bind(database);
    database.state = async () => ({ ...(await state()), ...(database.role === "primary" && { role: "starting" }) });
    await all.seattle.vanish();
    await all.clock.advance(store.lease.ttlMs + 100);
    expect(all.portland.store()).toMatchObject({ primary: "portland", role: "starting" });
    expect(await all.portland.endpoint()).toBe("127.1.1.1:5432");
  });

  it("never has two writable primaries, and no endpoints while there is none", async () => {
    const all = await fleetWith(["seattle", "portland"]);
    await all.clock.advance(1000);
    // Seattle is isolated and stays writable until its lease expires.
    all.cut("seattle", "portland");
    all.cut("seattle", "boise");
    const seen: string[] = [];
    for (let ms = 0; ms < 3000; ms += 10) {
      await all.clock.advance(10);
      const now = `${writable(all).join(" and ") || "no primary"}, from portland to ${String(await all.portland.endpoint()) || "nowhere"}`;
      if (seen.at(-1) !== now) seen.push(now);
    }
    expect(seen).toEqual(
      [
        `seattle, from portland to ${seattle.data}:5432`,
        `no primary, from portland to ${seattle.data}:5432`,
        "no primary, from portland to nowhere",
        "portland, from portland to nowhere",
        "portland, from portland to 127.1.1.1:5432",
      ].filter((line) => seen.includes(line)),
    );
    expect(seen.at(-1)).toBe("portland, from portland to 127.1.1.1:5432");
    expect(await all.seattle.endpoint()).toBe("");
  });

  it("keeps its primary if only the link is down: the primary continues alone and reports it (R102)", async () => {
    const all = await fleetWith(["seattle", "portland"]);
    await all.clock.advance(1000);
    all.cut("seattle", "portland");
    await all.clock.advance(20_000);
    expect(writable(all)).toEqual(["seattle"]);
    expect(all.seattle.store()).toMatchObject({ term: 1, durability: "local-only", syncStandbys: [] });
    expect(all.portland.store()).toMatchObject({ term: 1, primary: "seattle", syncStandbys: [] });
    // Portland lacks commits, so it must not take over although seattle has failed now.
    await all.seattle.vanish();
    await all.clock.advance(20_000);
    expect(writable(all)).toEqual([]);
    all.heal();
    all.seattle.return();
    await all.clock.advance(2000);
    expect(writable(all)).toEqual(["seattle"]);
    expect(all.seattle.store()).toMatchObject({ durability: "replicated", syncStandbys: ["portland"] });
  });

  it("has no writable primary without a majority, and the same one when the majority is back", async () => {
    const all = await fleetWith(["seattle", "portland"]);
    await all.clock.advance(1000);
    all.boise.cluster.reachable = false;
    all.cut("seattle", "portland");
    await all.clock.advance(store.lease.ttlMs);
    expect(writable(all)).toEqual([]);
    await all.clock.advance(10_000);
    expect(writable(all)).toEqual([]);
    for (const place of [all.seattle, all.portland]) {
      expect(place.store().reason).toContain("no majority of the voters");
      // It doesn't poll in a tight loop.
      expect(place.log.length).toBeLessThan(30);
    }
    all.heal();
    all.boise.cluster.reachable = true;
    await all.clock.advance(2000);
    expect(writable(all)).toHaveLength(1);
    await all.clock.advance(2000);
    const leader = all.place(writable(all)[0]!);
    expect(leader.store().durability).toBe("replicated");
  });

  it("clears the register error of a standby once the primary renews its lease again", async () => {
    const all = await fleetWith(["seattle"]);
    // Simulate a restart, after which its credentials for the other voters arrive late.
    for (const voter of ["seattle", "boise"]) all.cutFrom("portland", voter);
    all.portland.start();
    await all.clock.advance(100);
    expect(all.portland.store().reason).toContain("no majority of the voters");
    await all.clock.advance(2000);
    expect(all.portland.store().reason).toBe("");
    all.heal();
    await all.clock.advance(2000);
    expect(all.portland.store()).toMatchObject({ primary: "seattle", reason: "" });
  });

  it("detects that a voter is unreachable, and reachable again, while a primary renews its lease", async () => {
    const all = await fleetWith(["seattle", "portland"]);
    all.cutFrom("portland", "boise");
    await all.clock.advance(11_000);
    expect(all.portland.status().voters).toMatchObject({
      seattle: { reached: true, reason: "" },
      boise: { reached: false, reason: "the link is cut" },
    });
    expect(all.portland.store().reason).toBe("");
    all.heal();
    await all.clock.advance(3000);
    expect(all.portland.status().voters).toMatchObject({ boise: { reached: true, reason: "" } });
  });

  it("makes a returning site a standby that can take over again (R18, R96)", async () => {
    const all = await fleetWith(["seattle", "portland"]);
    await all.clock.advance(1000);
    await all.seattle.vanish();
    await all.clock.advance(5000);
    all.seattle.return();
    const roles = new Set<string>();
    for (let ms = 0; ms < 2000; ms += 10) {
      await all.clock.advance(10);
      roles.add(all.seattle.database.role);
    }
    expect(roles).not.toContain("primary");
    expect(all.seattle.database.requests.at(-1)).toMatchObject({ role: "standby", upstream: { host: portland.data } });
    expect(all.portland.store()).toMatchObject({ term: 2, durability: "replicated", syncStandbys: ["seattle"] });
    expect(await all.seattle.endpoint()).toBe(`${portland.data}:5432`);
    // It can take over again.
    await all.portland.vanish();
    await all.clock.advance(1500);
    expect(writable(all)).toEqual(["seattle"]);
    expect(all.seattle.store()).toMatchObject({ term: 3, change: { kind: "failover", from: "portland" } });
  });

  it("switches over without data loss on request (R129)", async () => {
    const all = await fleetWith(["seattle", "portland"]);
    await all.clock.advance(1000);
    const request = { to: "portland" as never, request: "r1", reason: "maintenance" };
    const { signal } = new AbortController();
    const asked = all.seattle.keeper().change({ kind: "request-switchover", request }, signal);
    let silentMs = 0;
    for (let ms = 0; ms < 600; ms += 10) {
      await all.clock.advance(10);
      if (writable(all).length === 0) silentMs += 10;
    }
    // Networks and databases have no delay here, so this measures only our own waiting.
    expect(silentMs).toBeLessThanOrEqual(50);
    expect((await asked)?.switchover).toEqual(request);
    expect(writable(all)).toEqual(["portland"]);
    await all.clock.advance(1000);
    expect(all.portland.store()).toMatchObject({
      term: 2,
      durability: "replicated",
      syncStandbys: ["seattle"],
      change: { kind: "switchover", from: "seattle", reason: "maintenance", request: "r1" },
    });
    expect(all.seattle.database.role).toBe("standby");
  });

  it("keeps its primary if the target of a switchover doesn't respond in time", async () => {
    const all = await fleetWith(["seattle", "portland"]);
    await all.clock.advance(1000);
    all.portland.database.answering = false;
    const request = { to: "portland" as never, request: "r1", reason: "maintenance" };
    const asked = all.seattle.keeper().change({ kind: "request-switchover", request }, new AbortController().signal);
    await all.clock.advance(5000);
    await asked;
    expect(writable(all)).toEqual(["seattle"]);
    expect(all.seattle.store()).toMatchObject({ term: 2, primary: "seattle", durability: "local-only" });
  });

  it("isn't taken over because of a failed attempt, but still after a real outage", async () => {
    const all = await fleetWith(["seattle", "portland"]);
    await all.clock.advance(1000);
    // Portland's election reaches only its own voter, not seattle and boise.
    all.seattle.cluster.reachable = false;
    await all.clock.advance(store.lease.ttlMs - 50);
    all.boise.cluster.reachable = false;
    await all.clock.advance(200);
    all.seattle.cluster.reachable = true;
    all.boise.cluster.reachable = true;
    await all.clock.advance(3000);
    expect(writable(all)).toHaveLength(1);
    const leader = all.place(writable(all)[0]!);
    const other = leader === all.seattle ? all.portland : all.seattle;
    await leader.vanish();
    await all.clock.advance(2000);
    expect(writable(all)).toEqual([other.name]);
  });

  it("replaces a primary that can't write", async () => {
    const all = await fleetWith(["seattle", "portland"]);
    await all.clock.advance(1000);
    all.seattle.database.freeBytes = 1e6;
    await all.clock.advance(3000);
    expect(writable(all)).toEqual(["portland"]);
    expect(all.portland.store().change).toMatchObject({ reason: "seattle gave up: its disk is nearly full" });
  });

  it("has one writable primary even with two controllers at one site", async () => {
    const all = await fleetWith(["seattle", "portland"]);
    await all.clock.advance(1000);
    const stop = new AbortController();
    const second = all.seattle.keeper().run(stop.signal);
    for (let ms = 0; ms < 5000; ms += 50) {
      await all.clock.advance(50);
      expect(writable(all)).toEqual(["seattle"]);
    }
    expect(all.seattle.store()).toMatchObject({ term: 1, durability: "replicated" });
    await all.portland.vanish();
    await all.clock.advance(1500);
    expect(all.seattle.database.requests.at(-1)?.syncStandbys).toEqual([]);
    stop.abort();
    await second;
  });
});
