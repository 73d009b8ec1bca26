import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { Server } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { parseFleet } from "@holdfast/fleet";
import { unwrap } from "@holdfast/fleet/base";
import { editText } from "@holdfast/fleet/testing/edit-text";
import { startSettings } from "@holdfast/lab";
import { findClusters } from "./site-clusters.ts";
import { runCaptured } from "../testing/run-captured.ts";

const example = join(import.meta.dirname, "../../../../examples/ratings/holdfast.yaml");
let folder = "";
let lab: Server | undefined;
let environment: Record<string, string> = {};
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "holdfast-clusters-"));
  mkdirSync(join(folder, "lab"));
  environment = { HOLDFAST_LAB_DIR: folder, KUBECONFIG: join(folder, "kubeconfig") };
});
afterEach(() => {
  vi.unstubAllEnvs();
  lab?.close();
  lab = undefined;
  rmSync(folder, { recursive: true });
});

/** Its kubeconfigs lead to port 1, where no server listens. */
function kubeconfig(name: string, context: string, user: object = {}): string {
  const path = join(folder, name);
  const cluster = { server: "http://127.0.0.1:1", "insecure-skip-tls-verify": true };
  const config = {
    clusters: [{ name: context, cluster }],
    users: [{ name: context, user }],
    contexts: [{ name: context, context: { cluster: context, user: context } }],
    "current-context": context,
  };
  writeFileSync(path, JSON.stringify(config));
  return path;
}

async function runLab(fleet: string): Promise<void> {
  const sites = ["seattle", "portland", "boise"].map((name) => ({ name, kubeconfig: kubeconfig(`${name}.lab`, name) }));
  const startedWith = startSettings(unwrap(parseFleet(readFileSync(example, "utf8"), example)));
  const status = { fleet, file: example, supervisor: process.pid, addressBlock: 20, startedWith, sites };
  const server = createServer((_, response) => response.end(JSON.stringify(status)));
  lab = server;
  await new Promise<void>((listening) => server.listen(join(folder, "lab/control.sock"), listening));
}

/** How each place is reached, as far as it is. */
async function reached(file: string | undefined, contexts = {}): Promise<string> {
  const { places } = await findClusters(file, contexts, undefined, environment);
  const tried = places.map(async ({ name, connect }) => {
    try {
      await (await connect()).get({ apiVersion: "v1", kind: "ConfigMap", namespace: "default", name: "none" });
      return `${name}: reached`;
    } catch (error) {
      return `${name}: ${(error as Error).message}`;
    }
  });
  return (await Promise.all(tried)).join("\n");
}

const refused = "can't reach the API server at 127.0.0.1:1: connection refused";

it("doesn't count the time of a credential plugin as the cluster's, and runs it once", async () => {
  const script = `sleep 1.1; echo ran >> "$0"; echo '{"status":{"token":"t"}}'`;
  kubeconfig("kubeconfig", "seattle", { exec: { command: "sh", args: ["-c", script, join(folder, "runs")] } });
  const [seattle] = (await findClusters(example, {}, undefined, environment)).places;
  await Promise.all([1, 2].map(() => expect(seattle?.connect(1000)).rejects.toThrow(refused)));
  expect(readFileSync(join(folder, "runs"), "utf8")).toBe("ran\n");
});

it("takes the lab's clusters and, without a file here, its file", async () => {
  await runLab("ratings");
  expect(await reached(example)).toBe(`seattle: ${refused}\nportland: ${refused}\nboise: ${refused}`);
  const { fleet } = await findClusters(undefined, {}, undefined, environment);
  expect(fleet.name).toBe("ratings");
});

it("takes contexts that are named like the sites where no lab runs this fleet, and those that are named", async () => {
  await runLab("another");
  environment["KUBECONFIG"] = [kubeconfig("a", "seattle"), kubeconfig("b", "east"), join(folder, "missing")].join(":");
  expect(await reached(example)).toBe(
    [
      `seattle: ${refused}`,
      "portland: your kubeconfig has no context portland",
      "boise: your kubeconfig has no context boise",
    ].join("\n"),
  );
  expect(await reached(example, { portland: "east", boise: "west" })).toBe(
    [`seattle: ${refused}`, `portland: ${refused}`, "boise: your kubeconfig has no context west"].join("\n"),
  );
});

it("refuses a context that two sites have, before any cluster is asked", async () => {
  environment["KUBECONFIG"] = kubeconfig("a", "seattle");
  await expect(reached(example, { portland: "seattle" })).rejects.toThrow(
    "cluster-foreign: the contexts of seattle and portland are both seattle",
  );
});

it("says what is missing when no cluster is known", async () => {
  await expect(reached(example)).rejects.toThrow(
    `clusters-unknown: found no clusters for the fleet "ratings" in ${example}: your kubeconfig has no context named like one of its sites (it has none), and no lab is running`,
  );
  await expect(reached(undefined)).rejects.toThrow("file-unreadable: cannot read holdfast.yaml");
  await expect(reached(example, { tacoma: "east" })).rejects.toThrow('site-unknown: the fleet has no site "tacoma"');
});

it("names the fleet and the file of a lab that runs another fleet", async () => {
  await runLab("another");
  await expect(reached(example)).rejects.toMatchObject({
    problems: [
      {
        message: expect.stringContaining('the running lab has the fleet "another"') as string,
        hint: `Set the contexts: --context seattle=NAME. To use the lab, pass its fleet file: ${example}`,
      },
    ],
  });
});

it("lets the first of several files say what a context is, as kubectl does", async () => {
  const [first, second] = [kubeconfig("a", "seattle"), kubeconfig("b", "seattle")];
  writeFileSync(second, "{ not: [a kubeconfig");
  environment["KUBECONFIG"] = `${first}:${second}`;
  await expect(reached(example)).rejects.toThrow(`cannot read ${second}: it is not a kubeconfig`);
  environment["KUBECONFIG"] = `${first}:${kubeconfig("c", "seattle")}`;
  expect(await reached(example)).toContain(`seattle: ${refused}`);
});

it.each(["plan", "apply", "rollback", "doctor", "rotate"])("%s reads the application's packages", async (command) => {
  const file = join(folder, "holdfast.yaml");
  const packages = "  packages: [{ name: shop, kind: manifests, folder: absent }]\n";
  writeFileSync(
    file,
    readFileSync(example, "utf8").replace(/^application:\n/m, (key) => key + packages),
  );
  const { exitCode, err } = await runCaptured([command, file, "--context", "seattle=nowhere"]);
  expect(err).toContain("error[package-unusable]: shop: cannot read absent");
  expect(exitCode).toBe(2);
});

it("says what the lab leaves out of a plan, and at once when the lab can't follow the file", async () => {
  await runLab("ratings");
  vi.stubEnv("HOLDFAST_LAB_DIR", folder);
  const file = join(folder, "holdfast.yaml");
  const text = readFileSync(example, "utf8");
  const plan = async (changed: string) => {
    writeFileSync(file, changed);
    return (await runCaptured(["plan", file])).err;
  };
  const ownImage = ["image: holdfast.example/ratings-api:0.1.0", "image: registry.example/shop:1"] as const;
  const standIn = await plan(editText(text, [ownImage]));
  expect(standIn).toContain(
    "In this lab, a placeholder page runs for ratings-api, so changes to its code have no effect",
  );
  expect(standIn).toContain("error[sites-unreachable]");
  const program = "lab:\n  images: { registry.example/shop: { command: [node, shop.js] } }\n";
  const outdated = await plan(editText(text, [ownImage, ["\nlab:\n", `\n${program}`]]));
  expect(outdated).toContain(`error[lab-outdated]: restart the lab: lab.images changed in ${file}`);
  expect(await plan(text.replaceAll("boise", "tacoma"))).toContain("error[lab-outdated]");
});
