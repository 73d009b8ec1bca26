import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { connectKubeconfig } from "@holdfast/kubernetes/client";
import { LabSession } from "../harness/lab-session.ts";
import { withLongTimeouts } from "../harness/tolerant-lab.ts";

const ROOT = join(import.meta.dirname, "../..");

const read = (path: string): string => readFileSync(join(ROOT, path), "utf8");

/** The example of the guide, whose image is `testdata/shop.mjs`, on the sites of the sample fleet. */
function fleetWith(release: string, configuration: Readonly<Record<string, string>>): string {
  const guide = read("docs/guide/your-application.md");
  const [, components = ""] = /## Migrations and scheduled jobs\n+```yaml\n(.*?)```/s.exec(guide) ?? [];
  const variables = JSON.stringify({ RELEASE: release, SITE_NAME: "${site}", ...configuration });
  const command = JSON.stringify([process.execPath, join(import.meta.dirname, "testdata/shop.mjs")]);
  const changes: readonly (readonly [from: string | RegExp, to: string])[] = [
    [/^application:\n.*?(?=^stores:)/ms, `application:\n  name: shop\n${components.replaceAll(/^/gm, "  ")}\n`],
    ["registry.example/shop:2.4.0", `registry.example/shop:${release}`],
    ["connectsTo: [shop-db]", `connectsTo: [shop-db]\n      configuration: ${variables}`],
    [/^ {2}- name: ratings-db\n/m, "  - name: shop-db\n"],
    ["path: /healthz", "path: /"],
    [/^backups:\n.*?(?=^# Where)/ms, ""],
    [/^lab:\n.*/ms, `lab: { images: { registry.example/shop: { command: ${command} } } }\n`],
  ];
  return changes.reduce((text, [from, to]) => {
    expect(typeof from === "string" ? text.includes(from) : from.test(text), String(from)).toBe(true);
    return text.replace(from, () => to);
  }, read("examples/ratings/holdfast.yaml"));
}

interface Shop {
  readonly release: string;
  readonly migrations: readonly { readonly release: string; readonly site: string }[];
  /** The site that sent each invoice. */
  readonly invoices: readonly string[];
}

/** Each test depends on the previous one. */
describe("the jobs of an application", () => {
  let lab: LabSession;
  let folder: string;
  let file: string;

  const writeFleet = (release: string, configuration: Readonly<Record<string, string>> = {}): void =>
    writeFileSync(file, withLongTimeouts(fleetWith(release, configuration)));

  const shop = async (): Promise<Shop> => (await fetch(lab.url)).json() as Promise<Shop>;
  const apply = () => lab.run("apply", file, "--yes", "--soak", "0s");

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "holdfast-jobs-"));
    file = join(folder, "holdfast.yaml");
    writeFleet("2.4.0");
    lab = await LabSession.create({ port: 18_099, file });
    await lab.up("--empty");
  });
  afterAll(async () => {
    await lab.dispose();
    rmSync(folder, { recursive: true });
  });

  it("migrates the new database of a new fleet before its first pod starts", async () => {
    const done = await apply();
    expect(done, done.stderr).toMatchObject({ exitCode: 0 });
    await expect.poll(async () => (await fetch(lab.url)).status).toBe(200);
    expect((await shop()).migrations).toEqual([{ release: "2.4.0", site: "seattle" }]);
  });

  it("keeps the old version when a migration fails, and shows why", async () => {
    writeFleet("2.5.0", { BROKEN: "price" });
    const failed = await apply();
    expect(failed).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('shop migrate: column "price" does not exist') as unknown,
      stdout: expect.stringContaining("skipped: the migration of shop failed at seattle") as unknown,
    });
    expect((await shop()).release).toBe("2.4.0");
  });

  it("starts a failed migration again, and runs none a second time", async () => {
    writeFleet("2.5.0");
    expect((await lab.run("plan", file)).stdout).toContain("the migration of shop runs first");
    const done = await apply();
    expect(done, done.stderr).toMatchObject({ exitCode: 0 });
    writeFleet("2.4.0");
    expect(await apply()).toMatchObject({ exitCode: 0 });
    writeFleet("2.5.0");
    expect(await apply()).toMatchObject({ exitCode: 0 });
    const { release, migrations } = await shop();
    expect(release).toBe("2.5.0");
    expect(migrations.map((each) => each.release)).toEqual(["2.4.0", "2.5.0"]);
  });

  /** Creates a run at each site, as Kubernetes does when the schedule is due, and resolves with the sites that executed it. */
  const runCronJob = async (run: string, ...sites: readonly string[]): Promise<readonly string[]> => {
    const before = (await shop()).invoices.length;
    const status = await lab.status();
    const kubeconfigs = status.sites.filter(({ name }) => sites.includes(name)).map(({ kubeconfig }) => kubeconfig);
    const clusters = await Promise.all(kubeconfigs.map(connectKubeconfig));
    const place = { apiVersion: "batch/v1", namespace: "shop" };
    for (const cluster of clusters) {
      const cronJob = await cluster.get({ ...place, kind: "CronJob", name: "invoices" });
      const { jobTemplate } = cronJob?.["spec"] as { jobTemplate: { metadata: object; spec: object } };
      const { metadata, spec } = jobTemplate;
      await cluster.create({ ...place, kind: "Job", metadata: { ...metadata, namespace: "shop", name: run }, spec });
    }
    // Each run ends: it is executed at the primary's site, and deleted at the others.
    for (const cluster of clusters)
      await expect
        .poll(async () => {
          const job = await cluster.get({ ...place, kind: "Job", name: run });
          return job === undefined || (job["status"] as { succeeded?: number } | undefined)?.succeeded === 1;
        })
        .toBe(true);
    for (const cluster of clusters) cluster.close();
    return (await shop()).invoices.slice(before);
  };

  it("runs a cron job at the site of the primary only, also after a failover", async () => {
    expect(await runCronJob("first", "seattle", "portland")).toEqual(["seattle"]);
    await lab.untilWhole();
    await lab.order("kill", "seattle");
    await lab.until(({ stores }) => stores[0]?.primary === "portland" && stores[0].phase === "serving");
    await expect.poll(async () => (await fetch(lab.url)).status).toBe(200);
    expect(await runCronJob("second", "portland")).toEqual(["portland"]);
    await lab.order("start", "seattle");
    await lab.untilWhole();
    expect(await runCronJob("third", "seattle", "portland")).toEqual(["portland"]);
  });
});
