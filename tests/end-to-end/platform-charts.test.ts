import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import { installedAt } from "@holdfast/deploy/add-ons";
import { fleetNamed, fleets } from "@holdfast/export/testing/examples";
import { KubernetesApiServer, skipWithoutKubernetes } from "../harness/kubernetes-api-server.ts";

/** Folder with CHART-VERSION.tgz for each pinned chart, as `helm pull` writes it. CI can't reach the charts' repositories. */
const archives = process.env["HOLDFAST_CHARTS"];
if (archives === undefined) console.warn("skipped: the third-party charts, whose folder HOLDFAST_CHARTS names");

const uses = [
  ...fleets.map(({ name }) => fleetNamed(name)),
  ...["traefik", "ingress-nginx"].map((controller) =>
    fleetNamed("ratings-azure-stack-hub", (text) =>
      text.replace("ingressController: f5-nginx", `ingressController: ${controller}`),
    ),
  ),
].flatMap((fleet) => fleet.sites.flatMap((site) => installedAt(fleet, { ...site, role: "site" })));
const releases = new Map(uses.map((use) => [`${use.chart.release} ${use.pin.version}`, use]));

const isMap = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value) && Object.keys(value).length > 0;

/** Helm ignores keys that a chart doesn't know. A key without a default counts as known if a comment, a subchart or the output names it. */
function unknownKeys(values: unknown, defaults: unknown, text: string): readonly string[] {
  if (!isMap(values) || !isMap(defaults)) return [];
  return Object.entries(values).flatMap(([key, value]) => {
    if (!(key in defaults)) return text.includes(`${key}:`) ? [] : [key];
    return unknownKeys(value, defaults[key], text).map((path) => `${key}.${path}`);
  });
}

describe.skipIf(archives === undefined || skipWithoutKubernetes)("third-party charts with holdfast's values", () => {
  let api: KubernetesApiServer;
  beforeAll(async () => {
    api = await KubernetesApiServer.open();
  });
  afterAll(() => api.close());

  it.each([...releases])(
    "%s knows every key, installs, and uses only the pinned images",
    (_, { chart, pin, context }) => {
      const archive = join(archives!, `${pin.chart}-${pin.version}.tgz`);
      const values = { ...chart.values(context), ...chart.fleetValues?.(context.fleet) };
      const helm = (words: readonly string[], input = "") =>
        execFileSync("helm", [...words, "--kubeconfig", api.kubeconfig, "--namespace", chart.namespace], {
          input,
          encoding: "utf8",
          maxBuffer: 2 ** 26,
        });
      // As in `holdfast apply`, because some schemas refer to the Internet. No pods run here, so hooks would never end.
      const options = ["--skip-schema-validation", "--no-hooks", "--create-namespace", "--values=-"];
      helm(["install", chart.release, archive, ...options], JSON.stringify(values));
      const installed = helm(["get", "manifest", chart.release]);
      helm(["uninstall", chart.release, "--no-hooks"]);
      const text = execFileSync("tar", ["-xOzf", archive, "--wildcards", "*/values.yaml"], { encoding: "utf8" });
      expect(unknownKeys(values, parse(helm(["show", "values", archive])), text + installed)).toEqual([]);
      const pinned = Object.keys(pin.images)
        .map(context.image)
        .map(({ registry, path, tag }) => `${registry}/${path}:${tag}`);
      const images = [...installed.matchAll(/^[ -]+image: ["']?([^\s"'@]+)/gm)].map(([, image]) => image!);
      expect(images).not.toEqual([]);
      expect(images.filter((image) => !pinned.includes(image))).toEqual([]);
    },
  );
});
