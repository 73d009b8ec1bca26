import { expect, it } from "vitest";
import type { SitePlan } from "@holdfast/deploy/rollout";
import { parseFleetDocument } from "@holdfast/fleet";
import { unwrap } from "@holdfast/fleet/base";
import { exampleText } from "@holdfast/fleet/testing/examples";
import { SimulatedCluster } from "@holdfast/simulator";
import { findLeftAddons, makeAddonCertificates, missingAddonCertificates } from "./addons.ts";
import { formatPlan, planReport } from "./plan-report.ts";
import { capture } from "../testing/run-captured.ts";

it("names an add-on's certificate that is missing, and creates it", async () => {
  const { fleet } = unwrap(parseFleetDocument(exampleText("ratings-azure-stack-hub"), "holdfast.yaml"));
  const { signal } = new AbortController();
  const cluster = new SimulatedCluster({ now: () => 0, random: () => 0.5 });
  const namespaces = ["traefik", "cert-manager", "kube-system", "monitoring", "ingress"];
  const addons = namespaces.map((name) => ({ apiVersion: "v1", kind: "Namespace", metadata: { name } }));
  const site = { name: fleet.sites[0]!.name, role: "site", fleet, cluster, manifests: [], addons } as const;
  const missing = await missingAddonCertificates({ fleet }, site, signal);
  expect(missing).toEqual([expect.objectContaining({ kind: "Secret" })]);
  await makeAddonCertificates({ fleet }, [{ site } as Partial<SitePlan> as SitePlan], signal);
  expect(await missingAddonCertificates({ fleet }, site, signal)).toEqual([]);
  expect(await missingAddonCertificates({ fleet }, { ...site, addons: [] }, signal)).toEqual([]);
});

it("names an add-on that still runs after it was taken off the list, with the command that removes it", async () => {
  const { fleet } = unwrap(parseFleetDocument(exampleText("ratings-azure-stack-hub"), "holdfast.yaml"));
  const { signal } = new AbortController();
  const cluster = new SimulatedCluster({ now: () => 0, random: () => 0.5 });
  const { name } = fleet.sites[0]!;
  await cluster.apply({ apiVersion: "v1", kind: "Namespace", metadata: { name: "kube-system" } });
  const labels = { "app.kubernetes.io/managed-by": "holdfast", "holdfast.dev/fleet": fleet.name };
  const spec = {
    selector: { matchLabels: { app: "a" } },
    template: { metadata: { labels: { app: "a" } }, spec: { containers: [{ name: "a", image: "a:1" }] } },
  };
  const daemonSet = (addon: string, fleetLabels = labels) => ({
    apiVersion: "apps/v1",
    kind: "DaemonSet",
    metadata: { name: addon, namespace: "kube-system", labels: { ...fleetLabels, "holdfast.dev/addon": addon } },
    spec,
  });
  for (const addon of ["kured", "metrics-server"]) await cluster.apply(daemonSet(addon));
  await cluster.apply(daemonSet("traefik", { ...labels, "holdfast.dev/fleet": "shop" }));
  const left = await findLeftAddons({ fleet, places: [] }, { name, cluster }, signal);
  expect(left).toEqual([{ site: name, addon: "metrics-server", remove: expect.any(String) as string }]);

  const { out } = await capture((terminal) => {
    const report = planReport(fleet.name, { plans: [], unreachable: [], leftAddons: left });
    terminal.out(formatPlan(report, { details: false, outColors: terminal.outColors }));
    return Promise.resolve();
  });
  expect(out).toContain(`${name} still runs the add-on metrics-server, which is no longer in the fleet file.`);
  expect(out).toMatch(
    /remove it: kubectl --context \S+ delete \S+ --all-namespaces --selector holdfast.dev\/addon=metrics-server/,
  );

  cluster.forbidden.add("DaemonSet");
  expect(await findLeftAddons({ fleet, places: [] }, { name, cluster }, signal)).toEqual([]);
});
