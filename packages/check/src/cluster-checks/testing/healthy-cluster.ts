import { renderSite } from "@holdfast/deploy/manifests";
import { membersOf, parseFleetDocument } from "@holdfast/fleet";
import type { ParsedFleet } from "@holdfast/fleet";
import { unwrap } from "@holdfast/fleet/base";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import { exampleText } from "@holdfast/fleet/testing/examples";
import type { Edit, ExampleName } from "@holdfast/fleet/testing/examples";
import type { ObservedCluster } from "../cluster-check.ts";
import type { Node, Pod, Service, StorageClass } from "../observed-objects.ts";

export function parsedExample(name: ExampleName, edits: readonly Edit[] = []): ParsedFleet {
  return unwrap(parseFleetDocument(exampleText(name, edits), "holdfast.yaml"));
}

const named = (apiVersion: string, kind: string, name: string, labels = {}, annotations = {}) => ({
  apiVersion,
  kind,
  metadata: { name, labels, annotations },
});

export function node(name: string, zone: string, change: Partial<Node["status"]> = {}): Node {
  return {
    ...named("v1", "Node", name, { "topology.kubernetes.io/zone": zone }),
    spec: { providerID: "openstack:///1" },
    status: { allocatable: { cpu: "4", memory: "16Gi" }, conditions: [{ type: "Ready", status: "True" }], ...change },
  };
}

export function pod(name: string, nodeName: string, memory: string): Pod {
  return {
    ...named("v1", "Pod", name),
    spec: { nodeName, containers: [{ resources: { requests: { cpu: "100m", memory } } }] },
    status: { phase: "Running" },
  };
}

export function storageClass(name: string, change: Partial<StorageClass> = {}): StorageClass {
  return {
    ...named("storage.k8s.io/v1", "StorageClass", name, {}, { "storageclass.kubernetes.io/is-default-class": "true" }),
    provisioner: "cinder.csi.openstack.org",
    allowVolumeExpansion: true,
    reclaimPolicy: "Retain",
    volumeBindingMode: "WaitForFirstConsumer",
    ...change,
  };
}

export function balanced(name: string, ip?: string): Service {
  return {
    ...named("v1", "Service", name),
    spec: { type: "LoadBalancer" },
    status: { loadBalancer: ip === undefined ? {} : { ingress: [{ ip }] } },
  };
}

export function definition(group: string, kind: string) {
  return {
    ...named("apiextensions.k8s.io/v1", "CustomResourceDefinition", `${kind}.${group}`),
    spec: { group, names: { kind } },
  };
}

export function daemonSet(name: string): Manifest {
  return named("apps/v1", "DaemonSet", name);
}

/** Returns a healthy cluster with `change` applied. */
export function healthyCluster(
  { fleet }: ParsedFleet,
  site: string,
  { objects, ...change }: Partial<ObservedCluster> = {},
): ObservedCluster {
  const member = membersOf(fleet).find(({ name }) => name === site);
  if (member === undefined) throw new Error(`no member is called ${site}`);
  return {
    member,
    kubectl: `kubectl --context ${site}`,
    manifests: renderSite(fleet, member.name),
    version: "v1.34.2",
    failing: [],
    clock: { offsetMs: 120, errorMs: 510 },
    denied: [],
    contacts: [],
    objects: {
      nodes: [node("a", "1"), node("b", "2")],
      pods: [],
      services: [balanced("old", "10.0.0.1")],
      daemonSets: [daemonSet("calico-node")],
      storageClasses: [storageClass("fast")],
      ingressClasses: [
        {
          ...named("networking.k8s.io/v1", "IngressClass", "nginx"),
          spec: { controller: "nginx.org/ingress-controller" },
        },
      ],
      definitions: [],
      clusterIssuers: [],
      ...objects,
    },
    ...change,
  };
}
