import { beforeEach, expect, it } from "vitest";
import { deleteFleet } from "@holdfast/deploy/rollout";
import type { TargetSite } from "@holdfast/deploy/rollout";
import { REGISTER_NAMESPACE, SYSTEM_NAMESPACE } from "@holdfast/fleet/cluster-objects";
import type { Manifest } from "@holdfast/kubernetes";
import { SimulatedCluster, VirtualClock } from "@holdfast/simulator";
import { lockRollout } from "../../../packages/deploy/src/rollout/rollout-lock.ts";
import { ratings } from "../secrets/clusters.ts";

const { signal } = new AbortController();
const [{ name }] = ratings.sites as unknown as readonly [(typeof ratings.sites)[number]];
const labels = {
  "app.kubernetes.io/managed-by": "holdfast",
  "holdfast.dev/fleet": ratings.name,
  "holdfast.dev/site": name,
};
const namespace = (called: string): Manifest => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name: called, labels },
});
const configMap: Manifest = {
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "greeting", namespace: "ratings", labels },
};
const manifests = ["ratings", SYSTEM_NAMESPACE, REGISTER_NAMESPACE, "monitoring-of-a-package"].map(namespace);
let clock: VirtualClock;
let cluster: SimulatedCluster;
let site: TargetSite;

beforeEach(async () => {
  clock = new VirtualClock();
  let seed = 1;
  const random = () => (seed = (seed * 16_807) % 2_147_483_647) / 2_147_483_647;
  cluster = new SimulatedCluster({ now: () => clock.wallTime().getTime(), random });
  site = { name, role: "site", fleet: ratings, cluster, manifests: [...manifests, configMap] };
  for (const manifest of site.manifests) await cluster.apply(manifest);
});

async function remove(withData: boolean) {
  const deleted = deleteFleet([site], { withData, by: "bob@ci", clock, signal }).catch((error: unknown) => error);
  await clock.advance(15_000);
  return await deleted;
}

/** Returns the objects that exist and aren't terminating. */
async function remaining(kind: string): Promise<readonly string[]> {
  const objects = await cluster.list({ apiVersion: "v1", kind, labelSelector: "holdfast.dev/fleet" });
  return objects.filter(({ metadata }) => !("deletionTimestamp" in metadata)).map((each) => each.metadata.name);
}

it("deletes nothing while another command changes the site, and names who runs it", async () => {
  const lock = await lockRollout(cluster, "alice@laptop", clock, signal);
  expect(await remove(true)).toMatchObject({ message: "alice@laptop is changing the site now" });
  expect(await remaining("ConfigMap")).toEqual(["greeting"]);
  await Promise.all([lock.release(), clock.advance(0)]);
  expect(await remove(false)).toEqual([{ site: name, kind: "deleted", objects: 1, namespaces: [] }]);
  expect(await remaining("ConfigMap")).toEqual([]);
  expect(await remaining("Namespace")).toHaveLength(manifests.length);
});

it("deletes data with the namespaces that holdfast made, and keeps one that a package brought", async () => {
  expect(await remove(true)).toMatchObject([{ namespaces: ["ratings", REGISTER_NAMESPACE, SYSTEM_NAMESPACE] }]);
  expect(await remaining("Namespace")).toEqual(["monitoring-of-a-package"]);
  // A retry must work even if the system namespace, which holds the lock, is gone.
  expect(await remove(true)).toMatchObject([{ kind: "deleted" }]);
});

it("deletes nothing in a cluster of another fleet", async () => {
  await cluster.apply({
    ...namespace(SYSTEM_NAMESPACE),
    metadata: { name: SYSTEM_NAMESPACE, labels: { ...labels, "holdfast.dev/fleet": "payroll" } },
  });
  expect(await remove(true)).toMatchObject({ problems: [{ code: "cluster-foreign" }] });
  expect(await remaining("ConfigMap")).toEqual(["greeting"]);
});
