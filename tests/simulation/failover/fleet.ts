import { readFileSync } from "node:fs";
import { parseFleet } from "@holdfast/fleet";
import type { Fleet, PostgresqlStore, SiteName } from "@holdfast/fleet";
import { unwrap } from "@holdfast/fleet/base";
import type { Drain } from "@holdfast/simulator";

/** Two sites and a witness, as in the example. */
export const fleet = readFleet("examples/ratings/holdfast.yaml");
export const store = storeOf(fleet);
export const sites = store.sites;
export const voters: readonly SiteName[] = [...sites, fleet.witness!.name];
export const { lease } = store;

/** Three sites with data and a witness: an even number of voters. */
export const threeSites = readFleet("tests/end-to-end/testdata/three-sites.yaml");

export const hostOf = (site: SiteName): string =>
  fleet.sites.find(({ name }) => name === site)!.addresses.peering.dataHost!;

/** Drains microtasks without an event loop turn: Node runs its tick queue only after all pending promise callbacks. */
export const drain: Drain = () => new Promise((resolve) => process.nextTick(resolve));

export function storeOf({ stores }: Fleet): PostgresqlStore {
  return stores[0] as PostgresqlStore;
}

function readFleet(path: string): Fleet {
  return unwrap(parseFleet(readFileSync(new URL(`../../../${path}`, import.meta.url), "utf8"), path));
}
