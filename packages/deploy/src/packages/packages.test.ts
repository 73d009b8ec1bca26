import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { analyzeDesign } from "@holdfast/check/design-rules";
import { analyzeFaults } from "@holdfast/check/fault-analysis";
import { soundPackage, withObjects } from "@holdfast/check/testing/package-findings";
import { parseFleetDocument } from "@holdfast/fleet";
import type { SiteName } from "@holdfast/fleet";
import { unwrap } from "@holdfast/fleet/base";
import type { HoldfastError } from "@holdfast/fleet/base";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import { exampleText } from "@holdfast/fleet/testing/examples";
import { renderSite } from "../manifests/index.ts";
import { loadPackages } from "./load-packages.ts";
import { readManifests as readManifestsOf } from "./read-manifests.ts";
import { runProgram } from "./run-program.ts";

const readManifests = (text: string) => readManifestsOf(text, "a.yaml");

describe("readManifests", () => {
  it("reads YAML as Kubernetes' tools do: octal modes, and dates and times as text", () => {
    const [object] = readManifests(
      "apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\nmode: 0644\nday: 2027-01-01\ntime: 10:30:00\n",
    );
    expect(object).toMatchObject({ mode: 420, day: "2027-01-01", time: "10:30:00" });
  });

  it("takes lists apart and skips empty documents", () => {
    const item = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a" } };
    const list = { apiVersion: "v1", kind: "List", items: [item, item] };
    expect(readManifests(`---\n# only a comment\n---\n${JSON.stringify(list)}\n---\n`)).toEqual([item, item]);
  });

  it("fills in what the items of a typed list leave out", () => {
    const list = { apiVersion: "v1", kind: "ConfigMapList", items: [{ metadata: { name: "a" } }] };
    expect(readManifests(JSON.stringify(list))).toEqual([
      { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a" } },
    ]);
  });

  const deployment = "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: web }\n";

  it.each([
    ["text", "\nhello", "isn't a Kubernetes object", 2],
    ["no kind", "apiVersion: v1", "no apiVersion or no kind", 1],
    ["a generated name", "apiVersion: v1\nkind: Pod\nmetadata: { generateName: a- }", "generateName", 1],
    ["bad YAML", "a: [", "]", 1],
    ["a Deployment without spec", `---\n---\n${deployment}`, "Deployment web: spec: expected object", 3],
    [
      "a number for a variable",
      `${deployment}spec:\n  template:\n    spec:\n      containers:\n        - name: web\n          env:\n            - name: PORT\n              value: 80\n`,
      "spec.template.spec.containers[0].env[0].value: expected string",
      11,
    ],
    ["an alias that never ends", "a: 1\nb: &b\n  - *b\n", "after its aliases are expanded", 3],
    ["an unknown alias", "a: *b", 'no anchor "&b"', 1],
    ["too many aliases", `a: &a b\nc: [${"*a,".repeat(1_001)}]`, "more than 1000 aliases", 2],
    ["aliases of aliases", bomb(), "alias", 2],
    ["endless nesting", "[".repeat(50_000), "nested", 1],
  ])("refuses %s, with its line", (_what, text, message, line) => {
    expect(() => readManifests(text)).toThrow(
      expect.objectContaining({
        at: expect.objectContaining({ line }) as unknown,
        message: expect.stringContaining(message) as string,
      }),
    );
  });
});

/** Ten lines that stand for ten billion values. */
function bomb(): string {
  const lines = Array.from({ length: 10 }, (_, n) => `a${n + 1}: &a${n + 1} [${`*a${n},`.repeat(10)}]`);
  return ["a0: &a0 x", ...lines].join("\n");
}

describe("odd manifests", () => {
  const [deployment, service, budget] = soundPackage();
  const metadata = { name: "search", labels: { app: "search" }, annotations: { a: "b" } };
  const template = (deployment["spec"] as { template: object }).template;
  const kinds = [
    deployment,
    service,
    budget,
    { apiVersion: "apps/v1", kind: "DaemonSet", metadata, spec: { template } },
    { apiVersion: "batch/v1", kind: "CronJob", metadata, spec: { jobTemplate: { spec: { template } } } },
    {
      apiVersion: "v1",
      kind: "Pod",
      metadata,
      spec: { containers: [{ name: "a", env: [{ name: "A", value: "b" }] }] },
    },
    { apiVersion: "v1", kind: "ConfigMap", metadata, data: { "a.yaml": "b: c" } },
    { apiVersion: "v1", kind: "Secret", metadata, data: {} },
    { apiVersion: "v1", kind: "List", items: [{ apiVersion: "v1", kind: "Secret", metadata }] },
    {
      apiVersion: "autoscaling/v2",
      kind: "HorizontalPodAutoscaler",
      metadata,
      spec: { minReplicas: 2, scaleTargetRef: { kind: "Deployment", name: "search" } },
    },
    {
      apiVersion: "networking.k8s.io/v1",
      kind: "Ingress",
      metadata,
      spec: { rules: [{ http: { paths: [{ backend: { service: { name: "search" } } }] } }] },
    },
    {
      apiVersion: "apiextensions.k8s.io/v1",
      kind: "CustomResourceDefinition",
      metadata,
      spec: { group: "a.example", names: { kind: "A" }, scope: "Cluster", versions: [{ name: "v1" }] },
    },
  ];
  const junk = fc.oneof(
    fc.constantFrom(null, "", 0, -1, 0.5, true, [], {}, [null], "a"),
    fc.jsonValue({ maxDepth: 2 }),
  );

  /** With another value in any one place, or nothing there. */
  const odd = fc.constantFrom(...kinds).chain((object) =>
    fc.tuple(fc.constantFrom(...placesIn(object)), fc.option(junk, { nil: undefined })).map(([place, value]) => {
      const copy = structuredClone(object);
      const parent = place.slice(0, -1).reduce((part: unknown, key) => (part as Record<string, unknown>)[key], copy);
      (parent as Record<string, unknown>)[place.at(-1) ?? ""] = value;
      return copy;
    }),
  );

  it("are refused, or checked and rendered", () => {
    let accepted = 0;
    const fleet = unwrap(
      parseFleetDocument(
        exampleText("ratings", [
          ["application:\n", "application:\n  packages: [{ name: search, kind: manifests, folder: search }]\n"],
          ["connectsTo: [ratings-api]", "connectsTo: [ratings-api, search]"],
        ]),
        "holdfast.yaml",
      ),
    );
    const faults = analyzeFaults(fleet.fleet);
    fc.assert(
      fc.property(fc.array(odd, { minLength: 1, maxLength: 3 }), (manifests) => {
        let objects: readonly Manifest[];
        try {
          objects = manifests.flatMap((manifest) => readManifests(JSON.stringify(manifest)));
        } catch (error) {
          expect(error).toMatchObject({ name: "ManifestError", at: { line: 1 } });
          return;
        }
        accepted += 1;
        const loaded = withObjects(fleet, objects);
        analyzeDesign(loaded, { today: "2027-01-01", faults });
        for (const { name } of loaded.fleet.sites) renderSite(loaded.fleet, name);
      }),
      { numRuns: 300 },
    );
    expect(accepted).toBeGreaterThan(20);
  });
});

function placesIn(value: unknown, path: readonly string[] = []): readonly (readonly string[])[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => [[...path, key], ...placesIn(inner, [...path, key])]);
}

describe("loadPackages", () => {
  let folder = "";
  beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "holdfast-packages-"))));
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  function parsed(packages: string) {
    const text = exampleText("ratings", [["application:\n", `application:\n  packages:\n${packages}`]]);
    return unwrap(parseFleetDocument(text, join(folder, "holdfast.yaml")));
  }

  const manifest = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name} }\n`;

  it("reads a folder with its subfolders, for each site its own", async () => {
    for (const site of ["seattle", "portland"]) {
      mkdirSync(join(folder, site, "deeper"), { recursive: true });
      writeFileSync(join(folder, site, "deeper", "b.yaml"), manifest(`${site}-b`));
      writeFileSync(join(folder, site, "a.yml"), manifest(`${site}-a`));
      writeFileSync(join(folder, site, "README.md"), "no manifest");
    }
    const { fleet } = await loadPackages(parsed('    - { name: x, kind: manifests, folder: "${site}" }\n'));
    const names = (site: string) =>
      fleet.application.packages[0]?.objects?.[site as SiteName]?.map(({ metadata }) => metadata.name);
    expect(names("seattle")).toEqual(["seattle-a", "seattle-b"]);
    expect(names("portland")).toEqual(["portland-a", "portland-b"]);
  });

  it("names every package that can't be used, with its line", async () => {
    const loading = loadPackages(
      parsed("    - { name: x, kind: manifests, folder: absent }\n    - { name: y, kind: manifests, folder: . }\n"),
    );
    const error: unknown = await loading.catch((reason: unknown) => reason);
    expect((error as HoldfastError).problems).toMatchObject([
      { code: "package-unusable", message: "x: cannot read absent: ENOENT", path: "application.packages[0].folder" },
      { code: "package-unusable", message: "y: . contains no .yaml, .yml or .json file" },
    ]);
  });

  const failure = async (packages: string): Promise<unknown> => {
    const error: unknown = await loadPackages(parsed(packages)).catch((reason: unknown) => reason);
    return (error as HoldfastError).problems[0];
  };

  it("follows symbolic links, so that no object goes missing, and refuses those that lead nowhere or around", async () => {
    mkdirSync(join(folder, "shared"));
    writeFileSync(join(folder, "shared", "a.yaml"), manifest("a"));
    mkdirSync(join(folder, "x"));
    symlinkSync("../shared/a.yaml", join(folder, "x", "linked.yaml"));
    symlinkSync("../shared", join(folder, "x", "whole"));
    const { fleet } = await loadPackages(parsed("    - { name: x, kind: manifests, folder: x }\n"));
    expect(fleet.application.packages[0]?.objects?.["seattle" as SiteName]).toHaveLength(2);

    symlinkSync("absent.yaml", join(folder, "x", "broken.yaml"));
    const broken = { message: "x: cannot read x/broken.yaml: ENOENT" };
    expect(await failure("    - { name: x, kind: manifests, folder: x }\n")).toMatchObject(broken);
    rmSync(join(folder, "x", "broken.yaml"));
    symlinkSync("..", join(folder, "x", "around"));
    expect(await failure("    - { name: x, kind: manifests, folder: x }\n")).toMatchObject({
      message: expect.stringContaining("is a link to one of its parent folders") as string,
    });
  });

  it("refuses a package without objects, which an apply would delete, unless the file leaves the site out", async () => {
    mkdirSync(join(folder, "seattle"));
    mkdirSync(join(folder, "portland"));
    writeFileSync(join(folder, "seattle", "a.yaml"), manifest("a"));
    writeFileSync(join(folder, "portland", "a.yaml"), "# Switched off.\n");
    const source = 'name: x, kind: manifests, folder: "${site}"';
    expect(await failure(`    - { ${source} }\n`)).toMatchObject({
      message: "x: it has no objects at portland, so applying it would delete the existing ones",
    });
    const { fleet } = await loadPackages(parsed(`    - { ${source}, sites: [seattle] }\n`));
    expect(fleet.application.packages[0]?.objects).toMatchObject({ portland: [] });
  });

  it("points into the manifest that is wrong", async () => {
    writeFileSync(join(folder, "a.yaml"), `${manifest("a")}---\nkind: [\n`);
    const at = { file: expect.stringMatching(/a\.yaml$/) as string, line: 6 };
    expect(await failure("    - { name: x, kind: manifests, folder: a.yaml }\n")).toMatchObject({ at });
  });
});

describe("runProgram", () => {
  const run = (script: string, timeoutMs?: number) =>
    runProgram({
      program: "sh",
      args: ["-c", script],
      folder: tmpdir(),
      ...(timeoutMs !== undefined && { timeoutMs }),
    });

  it("gives what the program wrote, and its message where it fails", async () => {
    expect(await runProgram({ program: "cat", args: [], folder: tmpdir(), input: "a" })).toEqual({
      kind: "done",
      output: "a",
    });
    expect(await run("echo why >&2; exit 3")).toEqual({ kind: "failed", reason: "why" });
    expect(await runProgram({ program: "holdfast-absent", args: [], folder: tmpdir() })).toEqual({ kind: "missing" });
  });

  it("doesn't wait for a process that the program leaves behind, and ends it", async () => {
    const result = await run("sleep 600 & echo $!");
    expect(result).toMatchObject({ kind: "done" });
    const pid = Number((result as { output: string }).output);
    await expect.poll(() => isRunning(pid)).toBe(false);
  });

  it("ends a program that ignores SIGTERM when its time is over", async () => {
    expect(await run("trap '' TERM; sleep 600 & wait", 200)).toEqual({
      kind: "failed",
      reason: "no result after 0.2 s",
    });
  });
});

/** A process that has ended but was not collected by its parent doesn't run. */
function isRunning(pid: number): boolean {
  const { stdout } = spawnSync("ps", ["-o", "stat=", "-p", String(pid)], { encoding: "utf8" });
  return stdout.trim() !== "" && !stdout.startsWith("Z");
}
