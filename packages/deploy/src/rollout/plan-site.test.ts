import { expect, it } from "vitest";
import type { DeploymentTarget, KubernetesObject, Manifest } from "@holdfast/kubernetes";
import { planSite } from "./plan-site.ts";

const manifest = {
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "backups", namespace: "shop" },
} satisfies Manifest;
const owner = { fleet: "shop", site: "north" } as const;

/** A cluster with one ConfigMap, to which a program writes its status `writes` times while it is compared. */
function clusterWhile(writes: number, changed: object): DeploymentTarget {
  let version = 1;
  const stored = (): KubernetesObject => ({
    ...manifest,
    metadata: { ...manifest.metadata, uid: "1", resourceVersion: String(version) },
    data: { status: String(version) },
  });
  return {
    list: () => Promise.resolve([]),
    get: () => Promise.resolve(stored()),
    applyDryRun: () => {
      if (version <= writes) version += 1;
      return Promise.resolve({ ...stored(), ...changed });
    },
  } as Partial<DeploymentTarget> as DeploymentTarget;
}

const plan = (cluster: DeploymentTarget) => planSite(cluster, [manifest], [], owner, new AbortController().signal);

it("reports no change if another program writes to the object while it is compared", async () => {
  expect(await plan(clusterWhile(3, {}))).toEqual([]);
});

it("reports a change of the fleet file although another program writes to the object", async () => {
  expect(await plan(clusterWhile(3, { immutable: true }))).toMatchObject([{ action: "change" }]);
});
