import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { buildApiModel } from "@holdfast/export/azure-stack-hub/aks-engine";
import { examples } from "@holdfast/export/testing/example-fleets";
import { addonManifests, generate } from "@holdfast/export/testing/real-engine";
import { Sandbox } from "@holdfast/export/testing/sandbox";
import { fleetText } from "@holdfast/export/testing/seattle";
import { isHubSite } from "@holdfast/fleet/azure-stack-hub";
import { AzureStackHub } from "../harness/azure-stack-hub.ts";
import { KubernetesApiServer, skipWithoutKubernetes } from "../harness/kubernetes-api-server.ts";

const program = process.env["AKS_ENGINE"];
if (program === undefined)
  console.warn("skipped: the rendered scripts with the real AKS Engine, which AKS_ENGINE names");

/** CI doesn't have AKS Engine. Its tests use a fake that is modelled on these results. */
describe.skipIf(program === undefined)(
  "rendered scripts, the real AKS Engine and a stand-in for the Hub",
  { timeout: 900_000 },
  () => {
    const folder = mkdtempSync(join(tmpdir(), "holdfast-hub-"));
    const sandbox = new Sandbox(fleetText);
    let afterChange: (() => void) | undefined;
    const hub = new AzureStackHub({
      name: "seattle.azurestack.contoso.com",
      folder,
      baseImage: "2026.139.1",
      // The fake `az` reads the machines from the sandbox.
      changed: (machines) => {
        sandbox.machines = machines.map(({ name, id }) => `${name}\t${id}\tSucceeded`);
        afterChange?.();
      },
    });
    /** `changes`: presses Ctrl-C when the Hub has created or deleted machines that many times, before AKS Engine gets the response. */
    const run = (script: string, changes = Infinity) => {
      const path = `${join(folder, "bin")}:${sandbox.programs}`;
      const securityGroup = `/x/k8s-master-${hub.machines[0]?.tags["resourceNameSuffix"]}-nsg`;
      const environment = {
        ...hub.environment,
        AZ_SECURITY_GROUPS: securityGroup,
        PATH: path,
        HOLDFAST_CHECKPOINT_SECONDS: "1",
      };
      const { process: child, ended } = sandbox.start(`seattle/${script}`, [], environment);
      let left = changes;
      afterChange = () => {
        if (--left === 0) process.kill(-child.pid!, "SIGINT");
      };
      return ended;
    };
    const expectExit = async (code: number, script: string, changes?: number) => {
      const ended = await run(script, changes);
      expect(ended.code, ended.stderr).toBe(code);
    };
    const versions = () => hub.machines.map(({ tags }) => `${tags["poolName"]} ${tags["orchestrator"]}`).sort();
    const upgraded = ["master", "workers"].flatMap((pool) => Array<string>(3).fill(`${pool} Kubernetes:1.35.0`));
    const workers = () => hub.machines.filter(({ tags }) => tags["poolName"] === "workers").length;

    beforeAll(async () => {
      mkdirSync(join(folder, "bin"));
      symlinkSync(resolve(program!), join(folder, "bin/aks-engine-azurestack"));
      await hub.start();
    });
    afterAll(() => {
      hub.stop();
      sandbox.close();
      rmSync(folder, { recursive: true, force: true });
    });

    it("build a cluster once the Hub has room for it (R19, R49)", async () => {
      hub.machinesMax = 5;
      const refused = await run("deploy.sh");
      expect(refused.code, refused.stderr).toBe(1);
      expect(refused.stderr).toContain("QuotaExceeded");
      expect(hub.machines).toEqual([]);
      hub.machinesMax = 7;
      await expectExit(130, "deploy.sh", 1);
      await expectExit(0, "deploy.sh");
      await expectExit(0, "attach-network.sh");
      expect(hub.machines).toHaveLength(6);
    });

    it("add workers, and none where there is no room (R41, R49)", async () => {
      sandbox.render(fleetText.replace("name: workers, count: 3", "name: workers, count: 4"));
      await expectExit(130, "scale.sh", 1);
      await expectExit(0, "scale.sh");
      expect(workers()).toBe(4);
      sandbox.render(fleetText.replace("name: workers, count: 3", "name: workers, count: 5"));
      const refused = await run("scale.sh");
      expect(refused.stderr).toContain("You can run any script");
      expect([refused.code, workers()]).toEqual([1, 4]);
    });

    it("leave the cluster usable where AKS Engine refuses a version (R125)", async () => {
      sandbox.render(
        fleetText.replaceAll("1.34.4", "1.33.10").replace("name: workers, count: 3", "name: workers, count: 4"),
      );
      const refused = await run("upgrade.sh");
      expect(refused.stderr).toContain("upgrading from Kubernetes version 1.34.4 to version 1.33.10 is not supported");
      expect(refused.stderr).toContain("You can run any script");
      expect(await run("scale.sh")).toMatchObject({ code: 0 });
    });

    it("remove a worker, with an interruption (R41)", async () => {
      sandbox.render(fleetText);
      await expectExit(130, "scale.sh", 1);
      await expectExit(0, "scale.sh");
      expect(workers()).toBe(3);
    });

    it("upgrade Kubernetes, interrupted after every machine that is deleted or created (R19, R125)", async () => {
      sandbox.render(fleetText.replaceAll("1.34.4", "1.35.0"));
      // Each of the six machines is deleted once and created once.
      for (let step = 0; step < 12; step += 1) await expectExit(130, "upgrade.sh", 1);
      await expectExit(0, "upgrade.sh");
      expect(versions()).toEqual(upgraded);
    });

    it.each([
      ["a control plane machine is missing", 3],
      ["there is an extra worker", 7],
      ["an old worker was deleted", 8],
    ])("replace every machine's image after an interruption when %s", async (_, changes) => {
      const before = hub.machines.map(({ id }) => id);
      await expectExit(130, "upgrade-os-image.sh", changes);
      await expectExit(0, "upgrade-os-image.sh");
      expect(versions()).toEqual(upgraded);
      expect(hub.machines.filter(({ id }) => before.includes(id))).toEqual([]);
    });

    it("asked the Hub nothing that it doesn't know", () => {
      expect(hub.unknown).toEqual([]);
    });
  },
);

const hubSites = examples.flatMap(({ name, fleet }) =>
  fleet.sites.filter(isHubSite).map((site) => ({ fleet, site, title: `${name}, ${site.name}` })),
);

describe.skipIf(program === undefined || skipWithoutKubernetes)("add-ons that the real AKS Engine installs", () => {
  it.each(hubSites)("are accepted by Kubernetes' own API server: $title (R20, R36)", async ({ fleet, site }) => {
    const { model, template } = generate(site, buildApiModel(fleet, site));
    const addons = addonManifests(template);
    expect(addons.map(({ metadata }) => metadata.name)).toEqual(
      expect.arrayContaining(["azure-npm", "coredns", "csi-azuredisk-node", "kube-proxy"]),
    );
    const api = await KubernetesApiServer.open(model.properties.orchestratorProfile.kubernetesConfig.serviceCidr);
    try {
      for (const manifest of addons) await api.cluster.apply(manifest);
    } finally {
      await api.close();
    }
  });
});
