import { expect, it } from "vitest";
import { kubernetesFamily } from "@holdfast/export/kubernetes";
import { fleetNamed, fleetOf } from "@holdfast/export/testing/examples";
import type { Fleet, SiteName } from "@holdfast/fleet";
import { releasedConfig, releasedFleetFile } from "@holdfast/fleet/testing/released-config";
import { controllersView } from "./controllers-view.ts";
import { renderedSites, renderSite } from "./index.ts";

const fleet = fleetNamed("ratings-azure-stack-hub");

function contents(of: Fleet): readonly string[] {
  return [...kubernetesFamily.render(of, new Set(renderedSites(of)))].flatMap(({ files }) =>
    files.map(({ path, content }) => `${path}\n${content}`),
  );
}

/** These settings don't concern the clusters, so they must not change any manifest. */
const elsewhere: Readonly<Record<string, Partial<Fleet>>> = {
  "an accepted finding": {
    checks: { suppress: [{ rule: "lease-timing", reason: "measured on this link", until: "2027-03-31" }] },
  },
  "a driver": { drivers: ["latency"] },
  "a figure that predictions go by": { assumptions: { ...fleet.assumptions, peakCpuPerSite: "7" } },
  "a link's latency": { links: fleet.links.map((link) => ({ ...link, latencyMs: 77 })) },
  "the lab's user": { lab: { ...fleet.lab, user: { ...fleet.lab.user, readsPerSecond: 7 } } },
};

it.each(Object.entries(elsewhere))("%s changes no file of a cluster", (_, change) => {
  const changed = { ...fleet, ...change };
  expect(changed).not.toEqual(fleet);
  expect(contents(changed)).toEqual(contents(fleet));
});

it("renders the same config.json as the release, so that no controller restarts because of its format", () => {
  const manifests = renderSite(fleetOf(releasedFleetFile), "north" as SiteName);
  const config = manifests.find(({ metadata }) => metadata.name === "holdfast-config");
  expect(config?.["data"]).toEqual({ "config.json": releasedConfig });
});

it("what a controller acts on changes its configuration, and restarts it", () => {
  const before = controllersView(fleet);
  const after = controllersView({ ...fleet, objectives: { ...fleet.objectives, rpoMs: 1 } });
  expect(after.json).not.toBe(before.json);
  expect(after.digest).not.toBe(before.digest);
});
