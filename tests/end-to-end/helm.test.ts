import { execFile, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { renderSite } from "@holdfast/deploy/manifests";
import { loadPackages } from "@holdfast/deploy/packages";
import { applyManifests, observeSite } from "@holdfast/deploy/rollout";
import { helmFamily } from "@holdfast/export/helm";
import { examples } from "@holdfast/export/testing/example-fleets";
import { allFiles } from "@holdfast/export/testing/examples";
import { parseFleetDocument } from "@holdfast/fleet";
import { unwrap } from "@holdfast/fleet/base";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import { realClock } from "@holdfast/fleet/system";
import { exampleText } from "@holdfast/fleet/testing/examples";
import { connectKubeconfig } from "@holdfast/kubernetes/client";
import { addonLoader } from "../../packages/holdfast/src/deployment/addons.ts";
import { startPocketCluster } from "../../rehearsal/pocket-cluster/src/pocket-cluster.ts";
import { KubernetesApiServer, skipWithoutKubernetes } from "../harness/kubernetes-api-server.ts";

const hasHelm = spawnSync("helm", ["version"], { stdio: "ignore" }).status === 0;
if (!hasHelm) console.warn("skipped: the charts' installation, which needs helm");

const run = promisify(execFile);

interface ApiServer {
  readonly kubeconfig: string;
  close(): Promise<void>;
}

async function openPocketCluster(folder: string): Promise<ApiServer> {
  const cluster = await startPocketCluster(
    {
      name: "harbour",
      dataDir: folder,
      network: {
        api: { address: "127.178.0.1", port: 0 },
        externalAddress: "127.178.0.2",
        podPrefix: "127.178.1",
        servicePrefix: "127.178.2",
      },
      images: {},
      apiServerNames: [],
    },
    {},
  );
  return { kubeconfig: cluster.kubeconfig, close: () => cluster.stop(1_000) };
}

const servers = [
  // It doesn't publish the schemas of all kinds.
  { name: "a pocket cluster", isSkipped: false, open: openPocketCluster, options: ["--disable-openapi-validation"] },
  {
    name: "Kubernetes' own API server",
    isSkipped: skipWithoutKubernetes,
    open: () => KubernetesApiServer.open(),
    options: [],
  },
].filter(({ isSkipped }) => !isSkipped);

/** Some charts refer to a schema on the Internet, which a site without it can't read. */
const schemaElsewhere = JSON.stringify({ properties: { a: { $ref: "https://127.0.0.1:1/schema.json" } } });

/** Installs each example's chart with the real Helm. The images aren't available, so the pods never start. */
describe.skipIf(!hasHelm && process.env["HOLDFAST_CI"] === undefined).each(servers)(
  "helm on $name",
  ({ open, options }) => {
    const directory = mkdtempSync(join(tmpdir(), "helm-"));
    let cluster: ApiServer;

    beforeAll(async () => {
      cluster = await open(join(directory, "cluster"));
    });
    afterAll(async () => {
      await cluster.close();
      rmSync(directory, { recursive: true, force: true });
    });

    it.each(examples)("takes the chart of $name (R35, R51)", async ({ name, fleet }) => {
      const folder = join(directory, name);
      for (const { path, content } of allFiles(helmFamily, fleet)) {
        // This kind requires cert-manager, which isn't installed.
        if (path.includes("/templates/certificate-")) continue;
        mkdirSync(dirname(join(folder, path)), { recursive: true });
        writeFileSync(join(folder, path), content);
      }
      const [site] = fleet.sites;
      const helm = async (...arguments_: readonly string[]) => {
        const environment = { ...process.env, KUBECONFIG: cluster.kubeconfig, HOME: directory };
        return (await run("helm", [...arguments_, "--namespace", name], { env: environment })).stdout;
      };
      const chart = join(folder, "_charts", fleet.application.name);
      const values = join(folder, site!.name, "values.yaml");
      await helm("install", name, chart, "--create-namespace", "--values", values, ...options);
      expect(await helm("status", name)).toContain("STATUS: deployed");
      const installed = await helm("get", "manifest", name);
      for (const component of fleet.application.components) expect(installed).toContain(`name: ${component.name}\n`);
      await helm("uninstall", name);
    });

    it("gets a chart's definition and a resource of it by one holdfast apply, planned and applied with the real Helm", async () => {
      const chart = join(directory, "search");
      const files = {
        "Chart.yaml": "apiVersion: v2\nname: search\nversion: 1.0.0\n",
        "values.schema.json": schemaElsewhere,
        "crds/index.yaml": JSON.stringify({
          apiVersion: "apiextensions.k8s.io/v1",
          kind: "CustomResourceDefinition",
          metadata: { name: "indexes.search.example" },
          spec: {
            group: "search.example",
            names: { kind: "Index", listKind: "IndexList", plural: "indexes", singular: "index" },
            scope: "Cluster",
            versions: [{ name: "v1", served: true, storage: true, schema: { openAPIV3Schema: { type: "object" } } }],
          },
        }),
        "templates/index.yaml": "apiVersion: search.example/v1\nkind: Index\nmetadata: { name: {{ .Release.Name }} }\n",
      };
      for (const [path, content] of Object.entries(files)) {
        mkdirSync(dirname(join(chart, path)), { recursive: true });
        writeFileSync(join(chart, path), content);
      }
      const text = exampleText("ratings", [
        ["application:\n", "application:\n  packages: [{ name: main, kind: helm, chart: ./search }]\n"],
      ]);
      const { fleet } = await loadPackages(unwrap(parseFleetDocument(text, join(directory, "holdfast.yaml"))));
      const name = fleet.sites[0]!.name;
      const isOurs = ({ metadata }: Manifest) => metadata.labels?.["holdfast.dev/package"] === "main";
      const manifests = renderSite(fleet, name).filter(isOurs);
      const target = await connectKubeconfig(cluster.kubeconfig);
      const signal = new AbortController().signal;
      const { changes } = await observeSite({ name, role: "site", fleet, cluster: target, manifests }, signal);
      expect(changes.map(({ reference, action }) => `${action} ${reference.kind}`)).toEqual([
        "create CustomResourceDefinition",
        "create Index",
      ]);
      await applyManifests(target, manifests, { clock: realClock, timeoutMs: 60_000 });
      const index = { apiVersion: "search.example/v1", kind: "Index", name: "main" };
      expect(await target.get(index)).toMatchObject({ metadata: { name: "main" } });
    });

    it("renders an add-on from an archive in the fleet's folder, with holdfast's values", async () => {
      const chart = join(directory, "kured");
      mkdirSync(join(chart, "templates"), { recursive: true });
      mkdirSync(join(directory, "charts"));
      writeFileSync(join(chart, "Chart.yaml"), "apiVersion: v2\nname: kured\nversion: 6.0.0\n");
      writeFileSync(join(chart, "values.schema.json"), schemaElsewhere);
      writeFileSync(
        join(chart, "templates", "daemon-set.yaml"),
        'apiVersion: v1\nkind: ConfigMap\nmetadata: { name: {{ .Release.Name }} }\ndata: {{ .Values.configuration | toJson | quote | dict "all" | toJson }}\n',
      );
      await run("helm", ["package", chart, "--destination", join(directory, "charts")]);
      const text = exampleText("ratings-azure-stack-hub", [
        ["  install: [ingress-controller, cert-manager, monitoring, kured]", "  install: [kured]\n  charts: charts"],
      ]);
      const { fleet, document } = unwrap(parseFleetDocument(text, join(directory, "holdfast.yaml")));
      const { name } = fleet.sites[0]!;
      const load = addonLoader({ fleet, document, places: [] });
      const [configMap, ...more] = await load({ name });
      expect(more).toEqual([]);
      expect(configMap).toMatchObject({
        metadata: { name: "kured", namespace: "kube-system", labels: { "holdfast.dev/addon": "kured" } },
        data: { all: expect.stringMatching(/concurrency\W+1\b/) as string },
      });
    });
  },
);
