import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { renderedSites } from "@holdfast/deploy/manifests";
import { kubernetesFamily } from "@holdfast/export/kubernetes";
import { fleetNamed, fleetOf } from "@holdfast/export/testing/examples";
import { unwrap } from "@holdfast/fleet/base";
import { releasedConfig, releasedFleetFile } from "@holdfast/fleet/testing/released-config";
import { parseControllerConfig } from "./config.ts";

describe("a controller's configuration", () => {
  const fleet = { sites: [{ name: "a" }], witness: { name: "w" }, traffic: {}, stores: [], application: {} };
  it.each([
    [{ site: "a", role: "site", fleet }, true],
    [{ site: "w", role: "witness", fleet }, true],
    [{ site: "w", role: "site", fleet }, 'the fleet has no site named "w"'],
    [{ site: "a", role: "witness", fleet }, 'the fleet has no witness named "a"'],
    [{ site: "a", role: "king", fleet }, "`role` is neither site nor witness"],
    [{ site: "a", role: "site" }, "`fleet` is not a parsed fleet file"],
    [null, "`fleet` is not a parsed fleet file"],
  ])("%j", (config, expected) => {
    const parsed = parseControllerConfig(JSON.stringify(config));
    expect(parsed.ok || parsed.error).toBe(expected);
  });

  it("accepts what the renderer writes, for every site and the witness", () => {
    const rendered = fleetNamed("ratings");
    const groups = [...kubernetesFamily.render(rendered, new Set(renderedSites(rendered)))];
    const configs = groups
      .flatMap(({ files }) => files)
      .filter(({ path }) => path.endsWith("config-map-holdfast-config.yaml"))
      .map(({ content }) => (parse(content) as { data: Record<string, string> }).data["config.json"] ?? "");
    expect(configs).toHaveLength(rendered.sites.length + 1);
    for (const config of configs) expect(parseControllerConfig(config)).toMatchObject({ ok: true });
  });

  it("reads the release's file into the fields of today's fleet", () => {
    const { fleet: read } = unwrap(parseControllerConfig(releasedConfig));
    const { name, objectives, traffic, sites, witness, stores } = fleetOf(releasedFleetFile);
    expect(read).toMatchObject({
      name,
      objectives,
      traffic,
      sites: sites.map(({ addresses }) => ({ addresses })),
      witness: { addresses: witness?.addresses },
      application: { namespace: "shop", cronJobStores: ["orders"] },
    });
    // The file has constants instead of the database's settings.
    const [orders, ...others] = stores;
    expect([{ ...orders, tls: "require", extensions: [] }, ...others]).toMatchObject(read.stores);
  });

  it("is refused if it isn't JSON", () => {
    expect(parseControllerConfig("site: a")).toEqual({ ok: false, error: "it is not JSON" });
  });
});
