import { expect, it } from "vitest";
import { membersOf, parseFleetDocument } from "@holdfast/fleet";
import { unwrap } from "@holdfast/fleet/base";
import { exampleText } from "@holdfast/fleet/testing/examples";
import { SimulatedCluster } from "@holdfast/simulator";
import type { FleetPlaces } from "../fleet/site-clusters.ts";
import { findTargets, planTargets } from "./target-sites.ts";

const { fleet, document } = unwrap(parseFleetDocument(exampleText("ratings"), "holdfast.yaml"));

/** Empty clusters, of which the test may break one. */
function places(seen = fleet): { readonly found: FleetPlaces; readonly clusters: readonly SimulatedCluster[] } {
  const members = membersOf(fleet);
  const clusters = members.map(() => new SimulatedCluster({ now: () => 0, random: () => 0.5 }));
  const all = members.map(({ name, role }, index) => ({
    name,
    role,
    context: name,
    fleet: seen,
    connect: () => Promise.resolve(clusters[index]!),
  }));
  return { found: { fleet, document, places: all }, clusters };
}

it("goes on without a site that doesn't respond", async () => {
  const { found, clusters } = places();
  clusters[0]!.reachable = false;
  const { reachable, unreachable } = await findTargets(found, []);
  expect(reachable.map(({ name }) => name)).toEqual(["portland", "boise"]);
  expect(unreachable).toMatchObject([{ site: "seattle", reason: expect.stringContaining("cannot be reached") }]);
});

it("calls neither a missing permission nor an error of its own an unreachable site", async () => {
  const { found, clusters } = places();
  const targets = await findTargets(found, []);
  clusters[1]!.forbidden.add("Deployment");
  await expect(planTargets(targets)).rejects.toMatchObject({
    code: "refused",
    message: expect.stringContaining("portland: ") as string,
  });
  const packages = [{ name: "search", kind: "manifests", folder: "search", connectsTo: [] }] as const;
  const unloaded = { ...fleet, application: { ...fleet.application, packages: packages as never } };
  await expect(findTargets(places(unloaded).found, [])).rejects.toThrow("the objects of the package search");
});
