import { describe, expect, it } from "vitest";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import { effectsOf } from "./effects.ts";
import { changeOf, refusedChange } from "./object-change.ts";

interface Web {
  readonly image?: string;
  readonly replicas?: number;
  readonly env?: readonly object[];
  readonly managedFields?: readonly object[];
}

function web({ image = "web:1", replicas = 2, env = [], managedFields = [] }: Web = {}): Manifest {
  const containers = [
    { name: "log", image: "log:1" },
    { name: "web", image, env },
  ];
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: "web", namespace: "shop", resourceVersion: image, generation: replicas, managedFields },
    spec: { replicas, template: { spec: { containers } } },
    status: { replicas },
  };
}

const fieldsOf = (live: Manifest, next: Manifest) =>
  (changeOf(live, next, "holdfast")?.fields ?? []).map(
    ({ path, from, to }) => `${path}: ${JSON.stringify(from)} -> ${JSON.stringify(to)}`,
  );

describe("the difference between a live object and a dry run", () => {
  it("is nothing where only the server's own record differs", () => {
    const live = { ...web(), status: { replicas: 1 } };
    expect(changeOf(live, { ...web(), metadata: { ...web().metadata, resourceVersion: "9" } }, "holdfast")).toBe(
      undefined,
    );
  });

  it("names each field, and items of lists by their names", () => {
    expect(fieldsOf(web({ env: [{ name: "A", value: "1" }] }), web({ image: "web:2", replicas: 3 }))).toEqual([
      "spec.replicas: 2 -> 3",
      'spec.template.spec.containers[web].image: "web:1" -> "web:2"',
      'spec.template.spec.containers[web].env[A]: {"name":"A","value":"1"} -> undefined',
    ]);
  });

  it("shows a command line as a whole, without the passwords in it", () => {
    const withArgs = (...args: readonly string[]): Manifest => ({
      apiVersion: "batch/v1",
      kind: "CronJob",
      metadata: { name: "report" },
      spec: { jobTemplate: { spec: { template: { spec: { containers: [{ name: "report", args }] } } } } },
    });
    const path = "spec.jobTemplate.spec.template.spec.containers[report].args";
    expect(fieldsOf(withArgs("--password", "hunter2"), withArgs("--password", "hunter3"))).toEqual([
      `${path}: ["--password","***"] -> ["--password","***"]`,
    ]);
  });

  it("is a restart only where the pods change", () => {
    expect(changeOf(web(), web({ replicas: 3 }), "holdfast")?.restarts).toBe(false);
    expect(changeOf(web(), web({ image: "web:2" }), "holdfast")?.restarts).toBe(true);
  });

  it("names who set a value that we own, and no manager for our own", () => {
    const owns = (manager: string, fieldsV1: object, more = {}) => ({
      ...{ manager, operation: "Update", time: "2026-12-01T10:00:00Z", fieldsV1 },
      ...more,
    });
    const image = { 'k:{"name":"web"}': { "f:image": {} } };
    const containers = { "f:spec": { "f:template": { "f:spec": { "f:containers": image } } } };
    const managedFields = [
      owns("holdfast", { "f:spec": { "f:replicas": {} } }),
      owns("kube-controller-manager", { "f:spec": { "f:replicas": {} } }, { subresource: "status" }),
      owns("kubectl-set", containers),
    ];
    const change = changeOf(web({ image: "web:hotfix", managedFields }), web({ replicas: 3 }), "holdfast");
    expect(change?.fields.map(({ path, setBy }) => [path, setBy?.manager])).toEqual([
      ["spec.replicas", undefined],
      ["spec.template.spec.containers[web].image", "kubectl-set"],
    ]);
  });

  it("never shows a secret: not of a Secret, and not where someone put one elsewhere", () => {
    const secret = (data: string): Manifest => ({
      apiVersion: "v1",
      kind: "Secret",
      metadata: { name: "a" },
      data: { key: data },
    });
    expect(fieldsOf(secret("aHVzaA=="), secret("c2lsZW5jZQ=="))).toEqual(['data.key: "***" -> "***"']);
    const env = (value: string) => [{ name: "DB_PASSWORD", value }];
    const shown = [
      ...fieldsOf(web({ env: env("hush") }), web({ env: env("silence") })),
      ...fieldsOf(web({ env: env("hush") }), web()),
    ].join();
    expect(shown).toContain("***");
    expect(shown).not.toMatch(/hush|silence/);
  });
});

describe("a change that the server refuses", () => {
  const desired = (kind: string): Manifest => ({
    apiVersion: "apps/v1",
    kind,
    metadata: { name: "db", namespace: "shop" },
  });
  const immutable =
    'StatefulSet.apps "db" is invalid: spec: Forbidden: updates to statefulset spec for fields other than ...';

  it.each([
    ["StatefulSet", immutable, "replace"],
    ["Job", 'Job.batch "db" is invalid: spec.template: Invalid value: field is immutable', "replace"],
    ["Deployment", 'Deployment.apps "db" is invalid: spec.selector: Invalid value: field is immutable', "refused"],
    ["StatefulSet", "spec.replicas: Invalid value: -1", "refused"],
  ])("of a %s (%s) is %s", (kind, message, action) => {
    expect(refusedChange(desired(kind), desired(kind), message).action).toBe(action);
  });

  it("says what to do where holdfast doesn't replace it", () => {
    const { reason } = refusedChange(desired("Deployment"), desired("Deployment"), "field is immutable");
    expect(reason).toContain("kubectl delete deployment db --namespace shop");
  });
});

it("tells the restart of a primary from others", () => {
  const set = (name: string) => refusedChange(desired(name), desired(name), "field is immutable");
  const desired = (name: string): Manifest => ({ apiVersion: "apps/v1", kind: "StatefulSet", metadata: { name } });
  expect(effectsOf([set("orders"), set("stock")], ["stock"])).toEqual([
    { kind: "restart", workload: "orders" },
    { kind: "switchover", store: "stock" },
  ]);
});
