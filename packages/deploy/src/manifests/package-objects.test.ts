import { describe, expect, it } from "vitest";
import { parseFleet } from "@holdfast/fleet";
import type { Fleet } from "@holdfast/fleet";
import { unwrap } from "@holdfast/fleet/base";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import { exampleText } from "@holdfast/fleet/testing/examples";
import { packageConflicts } from "./package-conflicts.ts";
import { renderSite } from "./site.ts";

const deployment: Manifest = {
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "search", labels: { "app.kubernetes.io/managed-by": "Helm", app: "search" } },
  spec: { selector: { matchLabels: { app: "search" } }, template: { metadata: { labels: { app: "search" } } } },
  status: {},
};
const service: Manifest = {
  apiVersion: "v1",
  kind: "Service",
  metadata: { name: "search" },
  spec: { ports: [{ port: 80, targetPort: "http" }] },
};
const ingress: Manifest = {
  apiVersion: "networking.k8s.io/v1",
  kind: "Ingress",
  metadata: { name: "search" },
  spec: { defaultBackend: { service: { name: "search", port: { number: 80 } } } },
};
const role: Manifest = {
  apiVersion: "rbac.authorization.k8s.io/v1",
  kind: "ClusterRole",
  metadata: { name: "search" },
};

/** The ratings example with a package that connects to its store, and to which a component connects. */
function fleetWith(objects: readonly Manifest[]): Fleet {
  const text = exampleText("ratings", [
    [
      "application:\n",
      "application:\n  packages: [{ name: search, kind: manifests, folder: search, connectsTo: [ratings-db] }]\n",
    ],
    ["connectsTo: [ratings-api]", "connectsTo: [ratings-api, search]"],
  ]);
  const fleet = unwrap(parseFleet(text, "holdfast.yaml"));
  const packages = fleet.application.packages.map((source) => ({
    ...source,
    objects: Object.fromEntries(fleet.sites.map(({ name }) => [name, objects])),
  }));
  return { ...fleet, application: { ...fleet.application, packages } };
}

function rendered(objects: readonly Manifest[]): (kind: string, name: string) => Manifest | undefined {
  const fleet = fleetWith(objects);
  const manifests = renderSite(fleet, fleet.sites[0]!.name);
  return (kind, name) => manifests.find((each) => each.kind === kind && each.metadata.name === name);
}

describe("packages", () => {
  it("get our namespace and labels, and keep their own selectors", () => {
    const find = rendered([deployment, role]);
    const { metadata, spec, status } = find("Deployment", "search")!;
    expect(metadata).toEqual({
      name: "search",
      namespace: "ratings",
      labels: {
        app: "search",
        "app.kubernetes.io/managed-by": "holdfast",
        "holdfast.dev/fleet": "ratings",
        "holdfast.dev/package": "search",
        "holdfast.dev/site": "seattle",
      },
    });
    expect(spec).toEqual({
      selector: { matchLabels: { app: "search" } },
      template: { metadata: { labels: { app: "search", "holdfast.dev/package": "search" } } },
    });
    expect(status).toBeUndefined();
    expect(find("ClusterRole", "search")?.metadata.namespace).toBeUndefined();
  });

  it("get a network policy from their Services, Ingresses and connectsTo", () => {
    const own = { podSelector: { matchLabels: { "holdfast.dev/package": "search" } } };
    const port = { port: "http", protocol: "TCP" };
    const policy = (objects: readonly Manifest[]) => rendered(objects)("NetworkPolicy", "holdfast-search")?.["spec"];
    const web = { podSelector: { matchLabels: expect.objectContaining({ "app.kubernetes.io/name": "ratings-web" }) } };

    expect(policy([deployment, service])).toMatchObject({
      podSelector: own.podSelector,
      ingress: [{ from: [own] }, { from: [web], ports: [port] }],
    });
    expect(policy([deployment, service, ingress])).toMatchObject({
      ingress: [{ from: [own] }, { from: [web], ports: [port] }, { ports: [port] }],
    });
  });

  it("open the policies of what they connect to and of what connects to them", () => {
    const find = rendered([deployment, service]);
    expect(JSON.stringify(find("NetworkPolicy", "ratings-db")?.["spec"])).toContain('"holdfast.dev/package":"search"');
    expect(JSON.stringify(find("NetworkPolicy", "ratings-web")?.["spec"])).toContain('"holdfast.dev/package":"search"');
  });

  it("are never rendered without their objects, which would delete them from the cluster", () => {
    const text = exampleText("ratings", [
      ["application:\n", "application:\n  packages: [{ name: search, kind: manifests, folder: search }]\n"],
    ]);
    const fleet = unwrap(parseFleet(text, "holdfast.yaml"));
    expect(() => renderSite(fleet, fleet.sites[0]!.name)).toThrow("search");
  });

  it("leave out hooks that would delete something, and know the scope of kinds that they define", () => {
    const hook = { ...role, metadata: { name: "clean-up", annotations: { "helm.sh/hook": "pre-delete" } } };
    const definition = {
      apiVersion: "apiextensions.k8s.io/v1",
      kind: "CustomResourceDefinition",
      metadata: { name: "indexes.search.example" },
      spec: { group: "search.example", names: { kind: "Index" }, scope: "Cluster", versions: [{ name: "v1" }] },
    };
    const index = { apiVersion: "search.example/v1", kind: "Index", metadata: { name: "main" } };
    const find = rendered([hook, definition, index]);
    expect(find("ClusterRole", "clean-up")).toBeUndefined();
    expect(find("Index", "main")?.metadata.namespace).toBeUndefined();
  });
});

describe("packageConflicts", () => {
  const named = (kind: string, name: string, metadata: object = {}) => ({
    apiVersion: "v1",
    kind,
    metadata: { name, ...metadata },
  });

  it.each([
    [
      "what holdfast renders",
      named("Service", "ratings-api"),
      "contains the Service ratings/ratings-api, which also belongs to holdfast",
    ],
    ["a Secret that holdfast makes", named("Secret", "ratings-db-app"), "contains the Secret ratings/ratings-db-app"],
    [
      "the system's namespace",
      named("ConfigMap", "mine", { namespace: "holdfast-system" }),
      "contains the ConfigMap holdfast-system/mine",
    ],
  ])("finds %s", (_what, object, message) => {
    expect(packageConflicts(fleetWith([object]))).toEqual([
      { index: 0, message: expect.stringContaining(`search ${message}`) as string },
    ]);
  });

  it("finds an object that stands twice, and nothing in a sound package", () => {
    expect(packageConflicts(fleetWith([deployment, service, ingress, role]))).toEqual([]);
    expect(packageConflicts(fleetWith([service, service]))).toMatchObject([
      { message: "search contains the Service ratings/search, which also belongs to the package search" },
    ]);
  });
});
