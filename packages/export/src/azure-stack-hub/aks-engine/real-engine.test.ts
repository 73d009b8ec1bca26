import { describe, expect, it } from "vitest";
import { isHubSite } from "@holdfast/fleet/azure-stack-hub";
import { examples } from "../../testing/example-fleets.ts";
import { buildApiModel } from "./api-model/build-api-model.ts";
import { generate, realEngine } from "./testing/real-engine.ts";

if (realEngine === undefined) console.warn("skipped: tests with the real AKS Engine, which AKS_ENGINE names");

// The build has no such program: what it said is in testdata/engine-answers.json.
describe.skipIf(realEngine === undefined)("the real AKS Engine", () => {
  const sites = examples.flatMap(({ name, fleet }) =>
    fleet.sites.filter(isHubSite).map((site) => ({ name, fleet, site, title: `${name}, ${site.name}` })),
  );

  it.each(sites)(
    "generates $title with the network that the fleet file promises (R19, R20, R36)",
    ({ fleet, site }) => {
      const { refusal, model, template } = generate(site, buildApiModel(fleet, site));
      expect(refusal).toBeUndefined();
      const { networkPlugin, networkPolicy, addons } = model.properties.orchestratorProfile.kubernetesConfig;
      expect([networkPlugin, networkPolicy]).toEqual([site.cluster.networkPlugin, site.cluster.networkPolicy]);
      const enabled = addons
        .filter((addon: { enabled: boolean }) => addon.enabled)
        .map((addon: { name: string }) => addon.name);
      expect(enabled).toEqual(expect.arrayContaining(["azure-npm-daemonset", "azuredisk-csi-driver"]));
      expect(enabled).not.toContain("calico-daemonset");
      const types = template.resources.map(({ type }: { type: string }) => type);
      // The control plane and the workers.
      expect(types.filter((type: string) => type === "Microsoft.Compute/virtualMachines")).toHaveLength(2);
    },
  );
});
