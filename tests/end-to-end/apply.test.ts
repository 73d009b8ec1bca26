import { spawn } from "node:child_process";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { LabSession } from "../harness/lab-session.ts";
import type { CommandOutcome } from "../harness/lab-session.ts";
import { LoadClient } from "../harness/load-client.ts";
import { withLongTimeouts } from "../harness/tolerant-lab.ts";

const ROOT = join(import.meta.dirname, "../..");
const COMMAND = join(ROOT, "packages/holdfast/bin/holdfast.js");
/** Kubeconfig of existing clusters to use instead of a lab. CONTRIBUTING.md says what they need. */
const EXISTING = process.env["HOLDFAST_TEST_KUBECONFIG"];
const example = readFileSync(
  process.env["HOLDFAST_TEST_FLEET"] ?? join(ROOT, "examples/ratings/holdfast.yaml"),
  "utf8",
);

const WEB_IMAGE = /image: (\S*ratings-web\S*)/.exec(example)?.[1] ?? "";
/** Another version of the same image. A lab ignores the tag. */
const NEW_IMAGE =
  EXISTING === undefined ? "holdfast.example/ratings-web:0.2.0" : process.env["HOLDFAST_TEST_NEW_IMAGE"];
if (NEW_IMAGE === undefined) console.warn("no new image is deployed: HOLDFAST_TEST_NEW_IMAGE isn't set");

/** A program that exits with an error containing a password, which must be masked. */
const BROKEN = `console.error("cannot connect: postgresql://app:" + "hush-hush" + "@db"); process.exit(3)`;
const images = `  images:\n    holdfast.example/broken: { command: [node, -e, '${BROKEN}'] }\n`;

/** Deploys to empty clusters, then changes the fleet. Each test depends on the previous one. */
describe("holdfast apply", { timeout: EXISTING === undefined ? 300_000 : 900_000 }, () => {
  let lab: LabSession;
  /** Number of the revision with the greeting "good morning". */
  let morning = 0;
  let folder: string;
  let file: string;

  /** Writes the example fleet file with these replacements. */
  const writeFleet = (...changes: readonly (readonly [from: string, to: string])[]): void => {
    const text = changes.reduce((before, [from, to]) => {
      expect(before).toContain(from);
      return before.replace(from, to);
    }, example);
    writeFileSync(file, withLongTimeouts(text.replace(/^lab:\n/m, `lab:\n${images}`)));
  };
  const greeting = (text: string) =>
    [
      "        API: http://ratings-api:3000\n",
      `        API: http://ratings-api:3000\n        GREETING: ${text}\n`,
    ] as const;

  const apply = (...args: readonly string[]): Promise<CommandOutcome> =>
    lab.run("apply", file, "--yes", "--soak", "0s", ...args);

  /** Starts an apply and resolves when it has printed that many lines of progress. */
  async function applyUntil(lines: number, ...args: readonly string[]) {
    const child = spawn(process.execPath, [COMMAND, "apply", file, "--yes", ...args], {
      env: lab.environment,
      stdio: ["ignore", "ignore", "pipe"],
    });
    const exited = once(child, "exit");
    let seen = 0;
    await new Promise<void>((resolve) => {
      child.stderr.setEncoding("utf8").on("data", (text: string) => {
        seen += text.split("\n").length - 1;
        if (seen >= lines) resolve();
      });
      void exited.then(() => resolve());
    });
    return { child, exited };
  }

  const kubectl = async (site: string, ...args: readonly string[]): Promise<string> => {
    const login =
      EXISTING === undefined
        ? ["--kubeconfig", (await lab.status()).sites.find(({ name }) => name === site)?.kubeconfig ?? ""]
        : ["--context", site];
    return execFileSync("kubectl", [...login, "--namespace", "ratings", ...args], { encoding: "utf8" });
  };

  const newestRevision = async (): Promise<number> => {
    const { stdout } = await lab.run("history", file);
    return Math.max(0, ...[...stdout.matchAll(/^ *(\d+) /gm)].map(([, number]) => Number(number)));
  };

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "holdfast-apply-"));
    file = join(folder, "holdfast.yaml");
    writeFleet();
    lab = await LabSession.create({ port: 18_091, file });
    if (EXISTING === undefined) {
      await lab.up("--empty");
      return;
    }
    vi.stubEnv("KUBECONFIG", EXISTING);
    // The last test deletes the fleet with its data.
    const deployed = await newestRevision();
    if (deployed > 0)
      throw new Error(`these clusters run the fleet already (revision ${deployed}): see holdfast delete`);
  });
  afterAll(async () => {
    if (EXISTING !== undefined && morning > 0) await lab.run("delete", file, "--yes", "--delete-data");
    vi.unstubAllEnvs();
    await lab.dispose();
    rmSync(folder, { recursive: true });
  });

  it("finds nothing that the empty clusters lack (holdfast doctor)", async () => {
    const well = await lab.run("doctor", file, "--format", "json");
    expect(well, well.stdout).toMatchObject({ exitCode: 0 });
    expect(well.stdout).not.toContain("load-balancer-address");
  });

  it.skipIf(EXISTING)("finds from inside the clusters a link that is cut (holdfast doctor)", async () => {
    await lab.run("lab", "cut", "seattle", "portland");
    const cut = await lab.run("doctor", file, "--format", "json", "--site", "seattle");
    expect(await lab.run("lab", "heal", "seattle", "portland")).toMatchObject({ exitCode: 0 });
    const { problems } = JSON.parse(cut.stdout) as { problems: { code: string; severity: string; message: string }[] };
    expect(problems.filter(({ severity }) => severity === "error")).toEqual([
      expect.objectContaining({
        code: "site-connections",
        message: expect.stringContaining("seattle: pods can't connect to the Kubernetes API at portland") as string,
      }),
    ]);
    expect(cut.exitCode).toBe(1);
  });

  it("brings up the application on empty clusters, however often it is interrupted on the way", async () => {
    expect(await lab.run("plan", file)).toMatchObject({ exitCode: 1, stdout: expect.stringContaining("new objects") });
    // Each of the three clusters prints at least one line, and the soak time keeps the command from finishing first.
    const killed = await applyUntil(3, "--soak", "1h");
    killed.child.kill("SIGKILL");
    expect(await killed.exited).toEqual([null, "SIGKILL"]);
    const interrupted = await applyUntil(3, "--soak", "1h");
    interrupted.child.kill("SIGINT");
    expect(await interrupted.exited).toEqual([2, null]);
    const done = await apply();
    expect(done, done.stderr).toMatchObject({ exitCode: 0 });
    if (EXISTING === undefined) await expect.poll(async () => (await fetch(lab.url)).status).toBe(200);
    await expect.poll(async () => (await lab.run("status", file)).exitCode).toBe(0);
    expect(await lab.run("plan", file)).toMatchObject({ exitCode: 0 });
  });

  it.skipIf(EXISTING)("touches no cluster that belongs to another site or fleet, whatever the context", async () => {
    const { sites } = await lab.status();
    vi.stubEnv("KUBECONFIG", sites.map(({ kubeconfig }) => kubeconfig).join(delimiter));
    const swapped = ["--context", "seattle=portland", "--context", "portland=seattle"];
    for (const command of [["plan"], ["apply", "--yes"], ["delete", "--yes", "--delete-data"], ["rotate"]]) {
      const [name = "", ...options] = command;
      const refused = await lab.run(name, file, ...options, ...swapped);
      expect(refused, name).toMatchObject({ exitCode: 2, stderr: expect.stringContaining("error[cluster-foreign]") });
    }
    vi.unstubAllEnvs();
    expect(await lab.run("plan", file)).toMatchObject({ exitCode: 0 });
  });

  it.skipIf(EXISTING)("renews all secrets under load, without a failed request", async () => {
    const password = ["get", "secret", "ratings-db-app", "--output", "jsonpath={.data.password}"];
    const before = await kubectl("seattle", ...password);
    await lab.untilWhole();
    const client = await LoadClient.start(lab.url, { readsPerSecond: 4, ratingsPerSecond: 4 });
    const rotated = await lab.run("rotate", file);
    const { records, acknowledged } = await client.stop();
    expect(rotated, rotated.stderr).toMatchObject({ exitCode: 0 });
    expect(records.filter(({ status }) => status !== 200)).toEqual([]);
    expect(acknowledged).toBeGreaterThan(0);
    // Compared here, so that a failure doesn't print the password.
    expect((await kubectl("seattle", ...password)) === before).toBe(false);
    // The backup pods load the new certificates, too.
    await expect
      .poll(() => lab.run("backup", "ratings-db", file, "--timeout", "30s"), { timeout: 90_000, interval: 2_000 })
      .toMatchObject({ exitCode: 0 });
    expect(await lab.run("plan", file)).toMatchObject({ exitCode: 0 });
  });

  it("deploys a Helm chart and a Kustomize folder with each site's values, and deletes them when they are removed", async () => {
    const configMap = (name: string, site: string) =>
      `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: ${name}, labels: { brought: along } }\ndata:\n  site: ${site}\n`;
    const write = (path: string, text: string) => {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    };
    write("chart/Chart.yaml", "apiVersion: v2\nname: search\nversion: 1.0.0\n");
    write("chart/templates/settings.yaml", configMap("search", "{{ .Values.site }}"));
    for (const site of ["seattle", "portland"]) {
      write(`values-${site}.yaml`, `site: helm-${site}\n`);
      write(`overlays/${site}/kustomization.yaml`, "resources: [settings.yaml]\n");
      write(`overlays/${site}/settings.yaml`, configMap("legacy", `kustomize-${site}`));
    }
    const packages = [
      { name: "search", kind: "helm", chart: "chart", values: ["values-${site}.yaml"] },
      { name: "legacy", kind: "kustomize", folder: "overlays/${site}" },
    ];
    const brought = ["get", "configmaps", "--selector", "brought=along", "--output", "jsonpath={..data.site}"];

    writeFleet(["  components:\n", `  packages: ${JSON.stringify(packages)}\n  components:\n`]);
    const done = await apply();
    expect(done, done.stderr).toMatchObject({ exitCode: 0 });
    for (const site of ["seattle", "portland"])
      expect(await kubectl(site, ...brought)).toBe(`kustomize-${site} helm-${site}`);

    writeFleet();
    expect(await apply()).toMatchObject({ exitCode: 0 });
    expect(await kubectl("seattle", ...brought)).toBe("");
  });

  it("applies a new configuration, and sets back what others changed", async () => {
    writeFleet(greeting("hello"));
    await kubectl("portland", "scale", "deployment", "ratings-api", "--replicas", "3");
    const { stdout } = await lab.run("plan", file);
    expect(stdout).toContain("GREETING hello");
    expect(stdout).toContain("spec.replicas: 3 → 2 (set by kubectl");
    const done = await apply();
    expect(done, done.stderr).toMatchObject({ exitCode: 0 });
    const replicas = ["get", "deployment", "ratings-api", "--output", "jsonpath={.spec.replicas}"];
    expect(await kubectl("portland", ...replicas)).toBe("2");
  });

  it("names and restores whatever others deleted, also if nothing else differs", async () => {
    const own = ["--selector", "holdfast.dev/site=seattle", "--output", "name"];
    const system = ["--namespace", "holdfast-system"];
    const made = ["get", "secrets", "--selector", "holdfast.dev/made-secret", "--output", "name"];
    const lines = (text: string) => text.split("\n").filter((line) => line !== "");
    const deleted = {
      application: lines(await kubectl("seattle", ...made)),
      system: [
        ...lines(await kubectl("seattle", ...system, ...made)),
        ...lines(await kubectl("seattle", ...system, "get", "roles,rolebindings", ...own)),
      ],
    };
    expect(deleted.application).toContain("secret/ratings-db-tls");
    expect(deleted.system).toContain("secret/holdfast-peer-portland");
    await kubectl("seattle", "delete", ...deleted.application);
    await kubectl("seattle", ...system, "delete", ...deleted.system);
    const { stdout } = await lab.run("plan", file, "--details");
    for (const name of Object.values(deleted).flat())
      expect(stdout).toMatch(new RegExp(`\\+ \\w+ [\\w-]+/${name.replace(/^.*\//, "")}\\b`));
    expect(await apply("--only", "secrets")).toMatchObject({ exitCode: 0 });
    await kubectl("seattle", "get", ...deleted.application);
    expect(await kubectl("seattle", ...system, "get", "roles", ...own)).toBe("");
    const done = await apply();
    expect(done, done.stderr).toMatchObject({ exitCode: 0 });
    await kubectl("seattle", ...system, "get", ...deleted.system);
    expect(await lab.run("plan", file)).toMatchObject({ exitCode: 0 });
  });

  it("refuses a second command while the first one runs, and names who runs it", async () => {
    writeFleet(greeting("good morning"));
    const first = await applyUntil(1, "--soak", "5s");
    const second = await apply();
    expect(second).toMatchObject({
      exitCode: 2,
      stderr: expect.stringMatching(/rollout-conflict.*@.* is changing the site now/),
    });
    expect(await first.exited).toEqual([0, null]);
    morning = await newestRevision();
  });

  it("returns a site to its last good revision when a new image fails, and leaves the next one alone", async () => {
    const image = EXISTING === undefined ? "holdfast.example/broken:0.2.0" : `${WEB_IMAGE}-missing`;
    writeFleet(greeting("good morning"), [WEB_IMAGE, image]);
    // Kubernetes retries for a while before an image counts as missing.
    const failed = await apply("--timeout", EXISTING === undefined ? "15s" : "2m");
    expect(failed, failed.stderr).toMatchObject({ exitCode: 1 });
    expect(failed.stderr).toContain(EXISTING === undefined ? "cannot connect: postgresql://app:***@db" : image);
    expect(failed.stdout).toMatch(/did not become healthy; rolled back to revision \d+/);
    expect(failed.stdout).toMatch(/skipped/);
    writeFleet(greeting("good morning"));
    expect(await lab.run("plan", file)).toMatchObject({ exitCode: 0 });
  });

  it("deploys a new image", async () => {
    writeFleet(greeting("good afternoon"), [WEB_IMAGE, NEW_IMAGE ?? WEB_IMAGE]);
    const done = await apply();
    expect(done, done.stderr).toMatchObject({ exitCode: 0 });
    const image = ["get", "deployment", "ratings-web", "--output", "jsonpath={..containers[0].image}"];
    for (const site of ["seattle", "portland"]) expect(await kubectl(site, ...image)).toBe(NEW_IMAGE ?? WEB_IMAGE);
  });

  it.skipIf(EXISTING)("leaves out a site that is away, and brings it up to date when it is back", async () => {
    const { stores } = await lab.untilWhole();
    const away = stores[0]?.primary === "seattle" ? "portland" : "seattle";
    await lab.order("kill", away);
    writeFleet(greeting("good evening"));
    expect(await apply()).toMatchObject({
      exitCode: 1,
      stdout: expect.stringMatching(new RegExp(`${away}.*unreachable`)),
    });
    await lab.order("start", away);
    const done = await apply();
    expect(done, done.stderr).toMatchObject({ exitCode: 0 });
    expect(await lab.run("plan", file)).toMatchObject({ exitCode: 0 });
  });

  it("goes back to an earlier revision, and deletes everything but the data", async () => {
    const back = await lab.run("rollback", file, "--to", String(morning), "--yes", "--soak", "0s");
    expect(back, back.stderr).toMatchObject({ exitCode: 0 });
    const selected = ["--selector", "app.kubernetes.io/name=ratings-web"];
    const configuration = ["configmaps", ...selected, "--output", "jsonpath={.items[*].data.GREETING}"];
    for (const site of ["seattle", "portland"])
      expect(await kubectl(site, "get", ...configuration)).toBe("good morning");
    expect((await lab.run("history", file)).stdout).toMatch(/rollback to revision/);
    expect(await lab.run("delete", file)).toMatchObject({ exitCode: 2, stderr: expect.stringContaining("--yes") });
    expect(await lab.run("delete", file, "--yes")).toMatchObject({ exitCode: 0 });
    expect(await kubectl("seattle", "get", "deployments,statefulsets", "--output", "name")).toBe("");
    expect(await kubectl("seattle", "get", "persistentvolumeclaims,secrets", "--output", "name")).toMatch(/ratings-db/);
  });
});
