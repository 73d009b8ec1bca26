import type { Component } from "@holdfast/fleet";
import { labelsOf, selectorOf, workloadLabelsOf } from "@holdfast/fleet/cluster-objects";
import type { Identity, Manifest } from "@holdfast/fleet/cluster-objects";
import { identityOf } from "./context.ts";
import type { SiteContext } from "./context.ts";
import { imageTag } from "./images.ts";
import { configurationName, podTemplate } from "./component-pod.ts";
import { exposeComponent, serviceAnnotations } from "./ingress.ts";
import { renderJobs } from "./jobs.ts";
import { publicService } from "./load-balancer.ts";

/** All objects of a component at one site, except its network policy. */
export function renderComponent(context: SiteContext, component: Component): readonly Manifest[] {
  const { namespace } = context.fleet.application;
  const version = imageTag(component.image);
  const identity = identityOf(context, {
    name: component.name,
    component: "application",
    ...(version === undefined ? {} : { version }),
  });
  const metadata = { name: component.name, namespace, labels: labelsOf(identity) };
  const configuration = configurationAt(context, component);
  return [
    // The component doesn't use the Kubernetes API, so its pods get no token.
    { apiVersion: "v1", kind: "ServiceAccount", metadata, automountServiceAccountToken: false },
    ...(configuration === undefined ? [] : [renderConfiguration(configuration, metadata)]),
    ...renderService(context, component, identity, metadata),
    renderDeployment(context, component, identity, configuration),
    ...renderAutoscaler(component, metadata),
    ...renderDisruptionBudget(component, identity, metadata),
    ...exposeComponent(context, component, metadata),
    ...renderJobs(context, component, configuration),
  ];
}

/** Returns the configuration sorted by name with `${site}` expanded, or undefined if it is empty. */
export function configurationAt(
  context: SiteContext,
  component: Component,
): Readonly<Record<string, string>> | undefined {
  const entries = Object.entries(component.configuration).sort(([a], [b]) => (a < b ? -1 : 1));
  if (entries.length === 0) return undefined;
  return Object.fromEntries(entries.map(([key, value]) => [key, value.replaceAll("${site}", () => context.name)]));
}

function renderConfiguration(data: Readonly<Record<string, string>>, metadata: Manifest["metadata"]): Manifest {
  return {
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { ...metadata, name: configurationName(metadata.name, data) },
    data,
  };
}

function renderDeployment(
  context: SiteContext,
  component: Component,
  identity: Identity,
  configuration: Readonly<Record<string, string>> | undefined,
): Manifest {
  const { replicas } = component;
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: {
      name: component.name,
      namespace: context.fleet.application.namespace,
      labels: workloadLabelsOf(identity),
    },
    spec: {
      // Omitted if the autoscaler sets it, because applying the manifest would reset its decision.
      ...(replicas.kind === "fixed" ? { replicas: replicas.count } : {}),
      revisionHistoryLimit: 3,
      selector: { matchLabels: selectorOf(identity) },
      strategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } },
      template: podTemplate(context, component, identity, configuration),
    },
  };
}

function renderService(
  context: SiteContext,
  component: Component,
  identity: Identity,
  metadata: Manifest["metadata"],
): readonly Manifest[] {
  if (component.ports.length === 0) return [];
  return [
    ...renderOpenPort(context, component, identity, metadata),
    {
      apiVersion: "v1",
      kind: "Service",
      metadata: { ...metadata, ...serviceAnnotations(context.fleet, component) },
      spec: {
        type: component.service === "load-balancer" ? "LoadBalancer" : "ClusterIP",
        selector: selectorOf(identity),
        ports: component.ports.map(({ name, servicePort }) => ({
          name,
          port: servicePort,
          targetPort: name,
          protocol: "TCP",
        })),
      },
    },
  ];
}

export function openPortName(component: string): string {
  return `${component}-exposed`;
}

/** Exposes a port at the ingress address, bypassing the ingress controller. */
function renderOpenPort(
  context: SiteContext,
  { exposure, ports }: Component,
  identity: Identity,
  metadata: Manifest["metadata"],
): readonly Manifest[] {
  if (exposure?.protocol !== "tcp") return [];
  const service = publicService(context, context.addresses.ingress?.host);
  return [
    {
      apiVersion: "v1",
      kind: "Service",
      metadata: { ...metadata, ...service.metadata, name: openPortName(metadata.name) },
      spec: {
        ...service.spec,
        selector: selectorOf(identity),
        ports: ports
          .filter(({ name }) => name === exposure.port)
          .map(({ name, servicePort }) => ({ name, port: servicePort, targetPort: name, protocol: "TCP" })),
      },
    },
  ];
}

function renderAutoscaler(component: Component, metadata: Manifest["metadata"]): readonly Manifest[] {
  const { replicas } = component;
  if (replicas.kind === "fixed") return [];
  return [
    {
      apiVersion: "autoscaling/v2",
      kind: "HorizontalPodAutoscaler",
      metadata,
      spec: {
        scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: component.name },
        minReplicas: replicas.min,
        maxReplicas: replicas.max,
        metrics: [
          {
            type: "Resource",
            resource: { name: "cpu", target: { type: "Utilization", averageUtilization: replicas.targetCpuPercent } },
          },
        ],
      },
    },
  ];
}

/**
 * A drain may stop one pod at a time. With a single replica, a budget would either block every drain or have no effect, so there is none. Unhealthy
 * pods never block a drain.
 */
function renderDisruptionBudget(
  { replicas }: Component,
  identity: Identity,
  metadata: Manifest["metadata"],
): readonly Manifest[] {
  const fewest = replicas.kind === "fixed" ? replicas.count : replicas.min;
  return fewest < 2 ? [] : [disruptionBudget(selectorOf(identity), metadata)];
}

export function disruptionBudget(
  matchLabels: Readonly<Record<string, string>>,
  metadata: Manifest["metadata"],
): Manifest {
  return {
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
    metadata,
    spec: { maxUnavailable: 1, selector: { matchLabels }, unhealthyPodEvictionPolicy: "AlwaysAllow" },
  };
}
