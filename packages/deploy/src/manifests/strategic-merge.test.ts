import { describe, expect, it } from "vitest";
import { patchRendered, strategicMerge } from "./strategic-merge.ts";

const pod = {
  metadata: { labels: { app: "web" } },
  spec: {
    securityContext: { runAsUser: 65534, runAsGroup: 65534 },
    containers: [
      { name: "web", image: "web:1", args: ["a", "b"], env: [{ name: "POD_IP" }], ports: [{ containerPort: 80 }] },
    ],
    volumes: [{ name: "tmp", emptyDir: {} }],
  },
};

describe("strategicMerge", () => {
  it("returns the object itself without a patch", () => {
    expect(strategicMerge(pod, undefined)).toBe(pod);
  });

  it("adds volumes, mounts, environment and sidecars beside those that are there", () => {
    const patched = strategicMerge(pod, {
      spec: {
        containers: [
          { name: "web", env: [{ name: "TZ", value: "UTC" }], volumeMounts: [{ mountPath: "/data", name: "data" }] },
          { name: "proxy", image: "proxy:2" },
        ],
        volumes: [{ name: "data", persistentVolumeClaim: { claimName: "uploads" } }],
      },
    });
    expect(patched.spec).toEqual({
      securityContext: pod.spec.securityContext,
      containers: [
        {
          ...pod.spec.containers[0],
          env: [{ name: "POD_IP" }, { name: "TZ", value: "UTC" }],
          volumeMounts: [{ mountPath: "/data", name: "data" }],
        },
        { name: "proxy", image: "proxy:2" },
      ],
      volumes: [...pod.spec.volumes, { name: "data", persistentVolumeClaim: { claimName: "uploads" } }],
    });
  });

  it("replaces lists without names, removes what is null, and items marked for deletion", () => {
    const patched = strategicMerge(pod, {
      spec: {
        securityContext: { runAsUser: null },
        containers: [{ name: "web", args: ["c"] }],
        volumes: [
          { name: "tmp", $patch: "delete" },
          { name: "absent", $patch: "delete" },
        ],
      },
    });
    expect(patched.spec.securityContext).toEqual({ runAsGroup: 65534 });
    expect(patched.spec.containers[0]?.args).toEqual(["c"]);
    expect(patched.spec.volumes).toEqual([]);
  });

  it("replaces a map that says so", () => {
    const patched = strategicMerge(pod, { spec: { securityContext: { $patch: "replace", runAsUser: 1000 } } });
    expect(patched.spec.securityContext).toEqual({ runAsUser: 1000 });
  });

  it("takes a field called like a method of every object for a plain field", () => {
    expect(strategicMerge({ a: 1 }, { toString: [{ name: "x" }], constructor: { b: 1 } })).toEqual({
      a: 1,
      toString: [{ name: "x" }],
      constructor: { b: 1 },
    });
  });
});

it("keeps the labels that holdfast sets, whatever a component's patch says", () => {
  const patch = { metadata: { labels: { $patch: "replace", app: "other", team: "shop" } } };
  expect(patchRendered(pod, patch).metadata.labels).toEqual({ app: "web", team: "shop" });
});
