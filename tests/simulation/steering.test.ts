import { describe, expect, it } from "vitest";
import type { SiteName } from "@holdfast/fleet";
import { fleet, fleetWith, host, placeAt, portland, seattle, store } from "./small-fleet.ts";

const [seattleName, portlandName] = store.sites as [SiteName, SiteName];

describe("steering", () => {
  it("answers with the preferred site, and with the other one within a second of an outage (R18, R31, R33)", async () => {
    const place = await placeAt("portland");
    expect(place.answers()).toBe(seattle.ingress);
    place.prober.behaviours.set(seattle.peering, "refusing");
    await place.clock.advance(500);
    expect(place.answers()).toBe(seattle.ingress);
    await place.clock.advance(250);
    expect(place.answers()).toBe(portland.ingress);
    place.prober.behaviours.set(seattle.peering, "healthy");
    await place.clock.advance(1000);
    expect(place.answers()).toBe(seattle.ingress);
  });

  it("detects a frozen site after a few probe intervals, not after a few timeouts", async () => {
    const place = await placeAt("portland");
    place.prober.behaviours.set(seattle.peering, "hanging");
    // The next probe, its timeout, and two quick confirmations: 500 + 300 + 125 + 300.
    await place.clock.advance(1225);
    expect(place.answers()).toBe(portland.ingress);
    expect(place.status().verdicts["seattle"]).toMatchObject({ state: "down", reason: "no answer within 300 ms" });
  });

  it("ignores two consecutive failures, which may be lost packets", async () => {
    const place = await placeAt("portland");
    for (let i = 0; i < 20; i++) {
      // Long enough for a probe and its first confirmation, 125 ms later, and too short for the second.
      place.prober.behaviours.set(seattle.peering, "refusing");
      await place.clock.advance(240);
      expect(place.answers()).toBe(seattle.ingress);
      place.prober.behaviours.set(seattle.peering, "healthy");
      await place.clock.advance(510);
      expect(place.answers()).toBe(seattle.ingress);
    }
  });

  it("probes its own site at its public address, and others over the private link", async () => {
    const place = await placeAt("seattle");
    place.prober.behaviours.set(seattle.peering, "refusing");
    place.prober.behaviours.set(portland.ingress, "refusing");
    await place.clock.advance(3000);
    expect(place.status().verdicts).toMatchObject({ seattle: { state: "up" }, portland: { state: "up" } });
    place.prober.behaviours.set(seattle.ingress, "unhealthy");
    await place.clock.advance(750);
    expect(place.answers()).toBe(portland.ingress);
  });

  it("observes and answers at the witness, which has no store", async () => {
    const place = await placeAt("boise");
    expect(place.answers()).toBe(seattle.ingress);
    expect(place.status()).toMatchObject({ role: "witness", stores: [] });
  });

  it("keeps its verdicts after a restart, even while its own cluster is unreachable", async () => {
    const { portland: place } = await fleetWith(["seattle", "portland"]);
    place.prober.behaviours.set(seattle.peering, "refusing");
    await place.clock.advance(3000);
    const kept = await place.kept();
    await place.stop();
    place.start();
    await place.clock.advance(0);
    expect(place.answers()).toBe(portland.ingress);
    expect(place.status().verdicts["seattle"]).toEqual(kept?.verdicts["seattle"]);

    await place.stop();
    place.cluster.reachable = false;
    place.start();
    await place.clock.advance(3000);
    expect(place.answers()).toBe(portland.ingress);
    place.cluster.reachable = true;
  });

  it("doesn't send users to its own site while the application there is down", async () => {
    const place = await placeAt("seattle");
    await place.clock.advance(2000);
    await place.stop();
    place.prober.behaviours.set(seattle.ingress, "refusing");
    place.start();
    await place.clock.advance(1);
    expect(place.answers()).toBe(portland.ingress);
    place.prober.behaviours.set(seattle.ingress, "healthy");
    await place.clock.advance(1000);
    expect(place.answers()).toBe(seattle.ingress);
  });

  it("sends users away from a site that is out of sync, at every name server (R33, R102)", async () => {
    // Users prefer seattle; the primary is at portland.
    const stores = [{ ...store, sites: [portlandName, seattleName] }];
    const all = await fleetWith(["seattle", "portland", "boise"], { of: { ...fleet, stores } });
    await all.clock.advance(6000);
    expect(all.seattle.store()).toMatchObject({ primary: "portland", syncStandbys: ["seattle"] });
    const answers = () => all.places.map((place) => place.answers());
    expect(answers()).toEqual([seattle.ingress, seattle.ingress, seattle.ingress]);

    all.cut("seattle", "portland");
    all.seattle.prober.behaviours.set(portland.peering, "refusing");
    all.portland.prober.behaviours.set(seattle.peering, "refusing");
    await all.clock.advance(2000);
    // Both sites look healthy to the witness, and seattle can't reach portland. Only the lease shows the problem.
    expect(all.boise.status().verdicts).toMatchObject({ seattle: { state: "up" }, portland: { state: "up" } });
    expect(all.seattle.status().verdicts).toMatchObject({ portland: { state: "down" } });
    expect(answers()).toEqual([portland.ingress, portland.ingress, portland.ingress]);

    all.heal();
    all.seattle.prober.behaviours.set(portland.peering, "healthy");
    all.portland.prober.behaviours.set(seattle.peering, "healthy");
    await all.clock.advance(4000);
    expect(all.seattle.store()).toMatchObject({ primary: "portland", syncStandbys: ["seattle"] });
    // A flapping link must not move users back and forth.
    expect(answers()).toEqual([portland.ingress, portland.ingress, portland.ingress]);
    await all.clock.advance(4000);
    expect(answers()).toEqual([seattle.ingress, seattle.ingress, seattle.ingress]);
  });

  it("answers with a site that is out of sync rather than none if the primary has failed", async () => {
    const stores = [{ ...store, sites: [portlandName, seattleName] }];
    const all = await fleetWith(["seattle", "portland", "boise"], { of: { ...fleet, stores } });
    all.cut("seattle", "portland");
    all.seattle.prober.behaviours.set(portland.peering, "refusing");
    await all.clock.advance(2000);
    expect(all.seattle.answers()).toBe(portland.ingress);
    await all.portland.vanish();
    await all.clock.advance(2000);
    expect(all.seattle.store().primary).toBe("portland");
    expect(all.seattle.answers()).toBe(seattle.ingress);
  });

  it("serves its status and metrics", async () => {
    const place = await placeAt("seattle");
    place.prober.behaviours.set(portland.peering, "refusing");
    await place.clock.advance(2000);
    expect(place.page("/readyz")).toBe("ok\n");
    expect(place.page("/metrics")).toContain('holdfast_site_verdict{site="portland",verdict="down"} 1\n');
    expect(place.page("/metrics")).toMatch(/holdfast_probes_total\{site="seattle",result="ok"\} [1-9]/);
    expect(place.status().answers).toEqual({ [host]: [seattle.ingress] });
    expect(await place.kept()).toEqual({ ...place.status(), writtenAt: expect.any(String) });
  });

  it("writes its status every 10 s even without changes, so that a dead controller can be detected", async () => {
    const place = await placeAt("boise");
    await place.clock.advance(10_000);
    const written = new Set<string | undefined>();
    for (let seconds = 0; seconds < 60; seconds++) {
      written.add((await place.kept())?.writtenAt);
      await place.clock.advance(1000);
    }
    expect([6, 7]).toContain(written.size);
  });
});
