import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { renderedKinds, waveOf } from "@holdfast/fleet/cluster-objects";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import { unwantedObjects } from "./unwanted-objects.ts";
import { inWaves } from "./waves.ts";

const owner = { fleet: "shop", site: "north" };
const ours = { "app.kubernetes.io/managed-by": "holdfast", "holdfast.dev/fleet": "shop", "holdfast.dev/site": "north" };

function manifest(
  apiVersion: string,
  kind: string,
  name: string,
  labels: Record<string, string> = ours,
  more = {},
): Manifest {
  return {
    apiVersion,
    kind,
    metadata: { name, ...(kind === "Namespace" ? {} : { namespace: "shop" }), labels, ...more },
  };
}
const configMap = (name: string, labels?: Record<string, string>, more?: object) =>
  manifest("v1", "ConfigMap", name, labels, more);

describe("a rollout", () => {
  it("applies what others need before what needs it", () => {
    const desired = [...renderedKinds].reverse().map(({ apiVersion, kind }) => manifest(apiVersion, kind, "x"));
    expect(inWaves(desired).map((wave) => wave.map(({ kind }) => kind).sort())).toEqual([
      ["Namespace"],
      ["ConfigMap", "NetworkPolicy", "ResourceQuota", "Role", "ServiceAccount"],
      ["RoleBinding", "Service"],
      ["DaemonSet", "Deployment", "StatefulSet"],
      ["CronJob", "HorizontalPodAutoscaler", "Job", "PodDisruptionBudget"],
      ["Certificate", "Ingress"],
    ]);
  });

  it("deletes dependents first", () => {
    const wanted = Array.from({ length: 20 }, (_, index) => configMap(`wanted-${index}`));
    const old = [
      manifest("v1", "ServiceAccount", "old"),
      manifest("apps/v1", "Deployment", "old"),
      manifest("networking.k8s.io/v1", "Ingress", "old"),
    ];
    expect(unwantedObjects(wanted, [...wanted, ...old], owner).map(({ kind }) => kind)).toEqual([
      "Ingress",
      "Deployment",
      "ServiceAccount",
    ]);
  });

  it.each([
    ["of others", configMap("x", {})],
    ["of another fleet", configMap("x", { ...ours, "holdfast.dev/fleet": "bank" })],
    ["of another site", configMap("x", { ...ours, "holdfast.dev/site": "south" })],
    ["of another manager", configMap("x", { ...ours, "app.kubernetes.io/managed-by": "Helm" })],
    ["that a controller made", configMap("x", ours, { ownerReferences: [{ kind: "Deployment", name: "web" }] })],
    ["of a cluster add-on", configMap("x", { ...ours, "holdfast.dev/addon": "kured" })],
    ["that hold data", manifest("v1", "PersistentVolumeClaim", "data-db-0")],
    ["that others may be in", manifest("v1", "Namespace", "old")],
    ["of kinds that we do not render", manifest("discovery.k8s.io/v1", "EndpointSlice", "db-rw-1")],
    ["that hold passwords", manifest("v1", "Secret", "db-app")],
  ])("never deletes objects %s", (_, object) => {
    const desired = [configMap("a"), configMap("b"), configMap("c"), configMap("d")];
    expect(unwantedObjects(desired, [...desired, object], owner)).toEqual([]);
  });

  it("deletes what an add-on no longer has, and nothing of an add-on that isn't installed by it now", () => {
    const of = (addon: string) => configMap(addon, { ...ours, "holdfast.dev/addon": addon });
    const old = unwantedObjects([], [of("kured"), of("traefik"), configMap("a")], {
      ...owner,
      addons: new Set(["kured"]),
    });
    expect(old.map(({ name }) => name)).toEqual(["kured"]);
  });

  it("knows an object in another version of its group", () => {
    const desired = [manifest("autoscaling/v2", "HorizontalPodAutoscaler", "web")];
    const observed = [manifest("autoscaling/v1", "HorizontalPodAutoscaler", "web")];
    expect(unwantedObjects(desired, observed, owner)).toEqual([]);
  });

  it("never plans to delete what is wanted, and applies each thing once, for any clusters", () => {
    const anyManifest = fc
      .record({ kind: fc.constantFrom(...renderedKinds), name: fc.constantFrom("a", "b", "c"), mine: fc.boolean() })
      .map(({ kind, name, mine }) => manifest(kind.apiVersion, kind.kind, name, mine ? ours : {}));
    const set = fc.uniqueArray(anyManifest, { selector: ({ kind, metadata }) => `${kind}/${metadata.name}` });
    fc.assert(
      fc.property(set, set, (desired, observed) => {
        const [waves, prune] = [inWaves(desired), unwantedObjects(desired, observed, owner)];
        expect(new Set(waves.flat())).toEqual(new Set(desired));
        expect(waves.flat().map(waveOf)).toEqual(
          waves
            .flat()
            .map(waveOf)
            .sort((a, b) => a - b),
        );
        for (const { kind, name } of prune) {
          expect(desired.some((each) => each.kind === kind && each.metadata.name === name)).toBe(false);
          expect(
            observed.some((each) => each.kind === kind && each.metadata.name === name && each.metadata.labels === ours),
          ).toBe(true);
        }
      }),
    );
  });
});
