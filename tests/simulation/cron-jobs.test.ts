import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { fleet, SmallFleet, store } from "./small-fleet.ts";
import type { Place } from "./small-fleet.ts";

const of = { ...fleet, application: { ...fleet.application, cronJobStores: [store.name] } };
let small: SmallFleet;

beforeEach(async () => {
  small = await SmallFleet.with(["seattle", "portland", "boise"], { of });
  await small.clock.advance(5_000);
  expect(small.seattle.store()).toMatchObject({ primary: "seattle" });
});
afterEach(() => small.stop());

const run = (name: string) => ({ apiVersion: "batch/v1", kind: "Job", namespace: "ratings", name });

/** Simulates the CronJob controller of Kubernetes when a run is due. */
async function comesDue(place: Place, name: string): Promise<void> {
  await place.cluster.create({
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { name, namespace: "ratings", labels: { "holdfast.dev/follows-primary-of": store.name } },
    spec: {
      suspend: true,
      template: { spec: { restartPolicy: "Never", containers: [{ name: "invoices", image: "shop" }] } },
    },
  });
}

async function stateAt(place: Place, name: string): Promise<"started" | "waiting" | "deleted"> {
  const job = await place.cluster.get(run(name));
  if (job === undefined) return "deleted";
  return (job["spec"] as { suspend?: boolean }).suspend === true ? "waiting" : "started";
}

const states = (name: string) => Promise.all([small.seattle, small.portland].map((place) => stateAt(place, name)));

describe("a cron job that follows the primary", () => {
  it("runs at the primary's site only", async () => {
    await Promise.all([small.seattle, small.portland].map((place) => comesDue(place, "invoices-1")));
    await small.clock.advance(2_000);
    expect(await states("invoices-1")).toEqual(["started", "deleted"]);
  });

  it("runs at the new primary's site after a failover, even if it was due while there was no primary", async () => {
    await small.seattle.vanish();
    await small.clock.advance(300);
    await comesDue(small.portland, "invoices-1");
    expect(await stateAt(small.portland, "invoices-1")).toBe("waiting");
    await small.clock.advance(10_000);
    expect(await stateAt(small.portland, "invoices-1")).toBe("started");
  });

  it("runs if a new controller reads the lease of a dead primary after it has seen the run", async () => {
    await small.portland.stop();
    await small.seattle.vanish();
    await comesDue(small.portland, "invoices-1");
    small.cut("portland", "portland");
    small.portland.start();
    await small.clock.advance(100);
    small.heal();
    await small.clock.advance(10_000);
    expect(await stateAt(small.portland, "invoices-1")).toBe("started");
  });

  it("doesn't run again at a returning site, where Kubernetes creates the missed run late", async () => {
    await small.seattle.vanish();
    await small.clock.advance(10_000);
    await comesDue(small.portland, "invoices-1");
    await small.clock.advance(1_000);
    small.seattle.cluster.reachable = true;
    // The cluster starts before its controller and its database.
    await comesDue(small.seattle, "invoices-1");
    await small.clock.advance(60_000);
    expect(await states("invoices-1")).toEqual(["waiting", "started"]);
    small.seattle.return();
    await small.clock.advance(10_000);
    expect(await states("invoices-1")).toEqual(["deleted", "started"]);
  });

  it("doesn't run at an isolated primary, because another site has taken over by then", async () => {
    small.cut("seattle", "portland");
    small.cut("seattle", "boise");
    await small.clock.advance(10_000);
    await Promise.all([small.seattle, small.portland].map((place) => comesDue(place, "invoices-1")));
    await small.clock.advance(10_000);
    expect(await states("invoices-1")).toEqual(["waiting", "started"]);
    small.heal();
    await small.clock.advance(10_000);
    expect(await states("invoices-1")).toEqual(["deleted", "started"]);
  });
});
