import { beforeEach, expect, it } from "vitest";
import { applyFleet, observeSite, readRevisions, recordRevision, revisionBefore } from "@holdfast/deploy/rollout";
import type { SitePlan, SiteResult } from "@holdfast/deploy/rollout";
import { membersOf } from "@holdfast/fleet";
import { SYSTEM_NAMESPACE } from "@holdfast/fleet/cluster-objects";
import type { Manifest } from "@holdfast/kubernetes";
import { SimulatedCluster, VirtualClock } from "@holdfast/simulator";
import { ratings } from "../secrets/clusters.ts";

const { signal } = new AbortController();
const fleet = { ...ratings, sites: [], stores: [] };
const sites = membersOf(ratings).map(({ name }) => name);
let clock: VirtualClock;
let clusters: ReadonlyMap<string, SimulatedCluster>;

const system = (owner: Readonly<Record<string, string>> = {}): Manifest => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name: SYSTEM_NAMESPACE, labels: owner },
});
const configMap = (name: string, data: Readonly<Record<string, string>>): Manifest => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name, namespace: SYSTEM_NAMESPACE },
  data,
});

beforeEach(async () => {
  clock = new VirtualClock();
  let seed = 1;
  const random = () => (seed = (seed * 16_807) % 2_147_483_647) / 2_147_483_647;
  clusters = new Map(
    sites.map((name) => [name, new SimulatedCluster({ now: () => clock.wallTime().getTime(), random })]),
  );
  for (const cluster of clusters.values()) {
    await cluster.apply(system());
    await cluster.apply(configMap("holdfast-status", { "status.json": '{"verdicts":{},"stores":[]}' }));
  }
});

const planSite = (name: (typeof sites)[number], manifests: readonly Manifest[]): Promise<SitePlan> =>
  observeSite({ name, role: "site", fleet, cluster: clusters.get(name)!, manifests }, signal);

/** Runs `holdfast plan` with one text per site. */
const planAll = (texts: readonly string[]): Promise<readonly SitePlan[]> =>
  Promise.all(sites.map((name, index) => planSite(name, [configMap("greeting", { text: texts[index]! })])));

/** `meanwhile` runs once the first site is healthy and soaks. */
async function applyPlans(plans: readonly SitePlan[], meanwhile?: () => void): Promise<readonly SiteResult[]> {
  const options = { clock, signal, by: "alice", newestElsewhere: 0, timeoutMs: 60_000, wait: true, soakMs: 30_000 };
  const applied = applyFleet(plans, { ...options, prepare: () => Promise.resolve(), logProgress: () => undefined });
  // It may reject while the clock moves.
  applied.catch(() => undefined);
  await clock.advance(1_000);
  meanwhile?.();
  await clock.advance(600_000);
  return await applied;
}

/** Runs `holdfast apply`. */
async function apply(
  texts: readonly string[],
  meanwhile?: () => void,
  adapt: (plan: SitePlan) => SitePlan = (plan) => plan,
): Promise<readonly SiteResult[]> {
  return await applyPlans((await planAll(texts)).map(adapt), meanwhile);
}

const numbersAt = async (site: string) => (await readRevisions(clusters.get(site)!)).map(({ number }) => number);

it("gives each rollout a number of its own, also where it changes other sites than the one before", async () => {
  await apply(["a", "a", "a"]);
  await apply(["b", "a", "a"]);
  await apply(["b", "b", "a"]);
  expect(await Promise.all(sites.map(numbersAt))).toEqual([[2, 1], [3, 1], [1]]);
});

it("goes on at the other sites when one stops responding", async () => {
  await apply(["a", "a", "a"]);
  const results = await apply(["b", "b", "b"], () => (clusters.get(sites[0]!)!.reachable = false));
  expect(results.map(({ outcome }) => outcome.kind)).toEqual(["unreachable", "applied", "applied"]);
});

it("doesn't restart a primary when a site that could take over has stopped responding", async () => {
  await apply(["a", "a", "a"]);
  const reference = { apiVersion: "apps/v1", kind: "StatefulSet", namespace: "ratings", name: "ratings-db" };
  const restart = { reference, action: "change", fields: [], restarts: true } as const;
  const results = await apply(
    ["b", "b", "b"],
    () => (clusters.get(sites[0]!)!.reachable = false),
    (plan) => (plan.site.name === sites[1] ? { ...plan, changes: [restart], primaryOf: ["ratings-db"] } : plan),
  );
  expect(results.map(({ outcome }) => outcome.kind)).toEqual(["unreachable", "skipped", "applied"]);
});

it("replaces the oldest revision, whatever its number", async () => {
  const cluster = clusters.get(sites[0]!)!;
  const record = (number: number) => recordRevision(cluster, [], { number, at: "", by: "alice" }, signal);
  for (const number of [3, 13, 13, 23]) await record(number);
  expect(await numbersAt(sites[0]!)).toEqual([23, 13, 3]);
  for (let number = 24; number <= 31; number += 1) await record(number);
  expect(await numbersAt(sites[0]!)).toEqual([31, 30, 29, 28, 27, 26, 25, 24, 23, 13]);
});

it("changes no cluster that runs another site, also if that site came after the plan", async () => {
  const [first = "", second = ""] = sites;
  const take = (): void =>
    void clusters.get(first)!.apply(system({ "holdfast.dev/fleet": fleet.name, "holdfast.dev/site": second }));
  const plans = await planAll(["a", "a", "a"]);
  take();
  await expect(applyPlans(plans)).rejects.toThrow(
    `cluster-foreign: ${first}: this cluster runs site ${second} of the fleet ${fleet.name}`,
  );
  expect(await numbersAt(second)).toEqual([]);
});

it("waits until a namespace that is being deleted is gone, and leaves the site alone if it stays", async () => {
  const [first = ""] = sites;
  const cluster = clusters.get(first)!;
  const namespaces = cluster.store.findKind("v1", "Namespace")!;
  const key = { type: namespaces, name: SYSTEM_NAMESPACE };
  const withNamespace = (plan: SitePlan): SitePlan => ({
    ...plan,
    site: { ...plan.site, manifests: [system(), ...plan.site.manifests] },
  });
  const plans = (await planAll(["a", "a", "a"])).map(withNamespace);
  await cluster.delete({ apiVersion: "v1", kind: "Namespace", name: SYSTEM_NAMESPACE });
  const [stuck] = await applyPlans(plans);
  expect(stuck?.outcome).toMatchObject({
    kind: "skipped",
    reason: `Namespace ${SYSTEM_NAMESPACE} is being terminated`,
  });

  const applied = applyPlans(plans.slice(0, 1), () => {
    const { spec: _, ...rest } = cluster.store.get(key);
    cluster.store.update(key, { ...rest, spec: { finalizers: [] } }, { subresource: "finalize" });
  });
  expect(await applied).toMatchObject([{ outcome: { kind: "applied" } }]);
});

it("keeps the values of Secrets out of revisions, and a rollback doesn't touch them", async () => {
  const [name] = sites as [(typeof sites)[number]];
  const cluster = clusters.get(name)!;
  const secret = (password: string): Manifest => ({
    apiVersion: "v1",
    kind: "Secret",
    metadata: { name: "login", namespace: SYSTEM_NAMESPACE },
    data: { password: Buffer.from(password).toString("base64") },
  });
  for (const password of ["first", "second"])
    await applyPlans([await planSite(name, [configMap("greeting", { text: password }), secret(password)])]);
  const [, earlier] = await readRevisions(cluster);
  await applyPlans([await planSite(name, earlier!.manifests())]);
  const get = (kind: string, called: string) =>
    cluster.get({ apiVersion: "v1", kind, namespace: SYSTEM_NAMESPACE, name: called });
  expect(await get("ConfigMap", "greeting")).toMatchObject({ data: { text: "first" } });
  expect(await get("Secret", "login")).toMatchObject({ data: secret("second")["data"] });
  expect(JSON.stringify(earlier!.manifests())).not.toContain("login");
});

it("doesn't run a Job again that has finished and expired, until its spec changes", async () => {
  const [name] = sites as [(typeof sites)[number]];
  const cluster = clusters.get(name)!;
  const reference = { apiVersion: "batch/v1", kind: "Job", namespace: SYSTEM_NAMESPACE, name: "migrate" };
  const migrate = (image: string): Manifest => ({
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { name: "migrate", namespace: SYSTEM_NAMESPACE },
    spec: {
      ttlSecondsAfterFinished: 60,
      template: { spec: { restartPolicy: "Never", containers: [{ name: "migrate", image }] } },
    },
  });
  const finish = (): void => {
    const key = { type: cluster.store.findKind("batch/v1", "Job")!, namespace: SYSTEM_NAMESPACE, name: "migrate" };
    const status = { conditions: [{ type: "Complete", status: "True" }] };
    cluster.store.update(key, { ...cluster.store.get(key), status }, { subresource: "status" });
    void clock.sleep(100).then(() => cluster.store.delete(key, { propagationPolicy: "Background" }));
  };
  expect(await applyPlans([await planSite(name, [migrate("web:1")])], finish)).toMatchObject([
    { outcome: { kind: "applied" } },
  ]);
  expect((await planSite(name, [migrate("web:1")])).changes).toEqual([]);
  await applyPlans([await planSite(name, [migrate("web:1"), configMap("greeting", { text: "new" })])]);
  expect(await cluster.get(reference)).toBeUndefined();
  const { changes } = await planSite(name, [migrate("web:2")]);
  expect(changes).toContainEqual(expect.objectContaining({ action: "create", reference }));
});

it("shows which values of a configuration change, although its ConfigMap gets a new name", async () => {
  const [name] = sites as [(typeof sites)[number]];
  const owner = {
    "app.kubernetes.io/managed-by": "holdfast",
    "holdfast.dev/fleet": fleet.name,
    "holdfast.dev/site": name,
  };
  const configuration = (digest: string, text: string): Manifest => {
    const manifest = configMap(`web-${digest}`, { text });
    return { ...manifest, metadata: { ...manifest.metadata, labels: owner } };
  };
  await applyPlans([await planSite(name, [configuration("0123456789", "old")])]);
  const { changes } = await planSite(name, [configuration("abcdef0123", "new")]);
  expect(changes).toMatchObject([
    {
      action: "change",
      reference: { name: "web-abcdef0123" },
      fields: [{ path: "data.text", from: "old", to: "new" }],
    },
    { action: "delete", reference: { name: "web-0123456789" } },
  ]);
});

it("brings cluster add-ons first, and leaves the application as it is where one fails or only they are asked for", async () => {
  const [name] = sites;
  const cluster = clusters.get(name!)!;
  const labels = { "holdfast.dev/addon": "proxy" };
  const applyWith = async (addon: Manifest, addonsOnly: boolean) => {
    const greeting = configMap("greeting", { text: "hello" });
    const site = {
      name: name!,
      role: "site",
      fleet,
      cluster,
      manifests: [greeting],
      addons: [addon],
      addonsOnly,
    } as const;
    const plan = await observeSite(site, signal);
    const options = { clock, signal, by: "alice", newestElsewhere: 0, timeoutMs: 60_000, wait: true, soakMs: 0 };
    const applied = applyFleet([plan], { ...options, prepare: () => Promise.resolve(), logProgress: () => undefined });
    await clock.advance(600_000);
    const [result] = await applied;
    const { apiVersion, kind, metadata } = greeting;
    return [result?.outcome.kind, (await cluster.get({ apiVersion, kind, ...metadata })) !== undefined];
  };
  const pod: Manifest = {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "proxy", namespace: SYSTEM_NAMESPACE, labels },
    spec: { containers: [{ name: "proxy", image: "proxy:1" }] },
  };
  expect(await applyWith(pod, false)).toEqual(["failed", false]);
  const settings = configMap("proxy", {});
  const ready = { ...settings, metadata: { ...settings.metadata, labels } };
  expect(await applyWith(ready, true)).toEqual(["written", false]);
  expect(await applyWith(ready, false)).toEqual(["applied", true]);
});

it("rolls back to another fleet file's revision, not to one that only caught up or put back what someone changed", () => {
  const revision = (number: number, source?: string) => {
    return { number, at: "", by: "alice", version: "", digest: "", ...(source !== undefined && { source }) };
  };
  const before = (...sources: readonly (string | undefined)[]) =>
    revisionBefore(sources.map((source, index) => revision(index + 1, source)))?.number;
  expect(before("morning", "evening", "evening", "evening")).toBe(1);
  expect(before(undefined, "morning", "evening")).toBe(2);
  expect(before(undefined, undefined)).toBe(1);
  expect(before("morning", "morning")).toBe(undefined);
});
