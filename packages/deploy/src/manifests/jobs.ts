import { primaryStoreOf } from "@holdfast/fleet";
import type { Component, CronJob, JobCommand } from "@holdfast/fleet";
import {
  FOLLOWS_PRIMARY_LABEL,
  JOBS_LABEL,
  MIGRATION_LABEL,
  STORE_ANNOTATION,
  workloadLabelsOf,
} from "@holdfast/fleet/cluster-objects";
import type { Identity, Manifest } from "@holdfast/fleet/cluster-objects";
import { podTemplate } from "./component-pod.ts";
import { identityOf } from "./context.ts";
import type { SiteContext } from "./context.ts";
import { digest } from "./digest.ts";
import { imageTag } from "./images.ts";

type Configuration = Readonly<Record<string, string>> | undefined;

/** Additional workloads of a component: the migration of a release, and cron jobs. */
export function renderJobs(
  context: SiteContext,
  component: Component,
  configuration: Configuration,
): readonly Manifest[] {
  return [
    ...renderMigration(context, component, configuration),
    ...cronJobsAt(context, component).map((job) => renderCronJob(context, component, job, configuration)),
  ];
}

export function cronJobsAt(context: SiteContext, component: Component): readonly CronJob[] {
  return component.cronJobs.filter((job) => runsAt(context, component, job));
}

/** Other sites get no CronJob rather than a suspended one, because Kubernetes catches up on missed runs when it is resumed. */
function runsAt({ fleet, name }: SiteContext, component: Component, { sites }: CronJob): boolean {
  if (sites === "all") return true;
  return (sites === "primary" ? (primaryStoreOf(fleet, component)?.sites ?? []) : sites).includes(name);
}

/**
 * A Job that follows the primary is created suspended at each site of the store. The controller at the primary's site starts it, and the others
 * delete theirs. So nothing runs twice when a site returns after a failover, even if its controller starts last.
 */
export function renderCronJob(
  context: SiteContext,
  component: Component,
  { name, schedule, timeZone, sites, ...command }: CronJob,
  configuration: Configuration,
): Manifest {
  const identity = jobIdentity(context, component, name);
  const labels = workloadLabelsOf(identity);
  const store = sites === "primary" ? primaryStoreOf(context.fleet, component) : undefined;
  return {
    apiVersion: "batch/v1",
    kind: "CronJob",
    metadata: { name, namespace: context.fleet.application.namespace, labels },
    spec: {
      schedule,
      timeZone,
      concurrencyPolicy: "Forbid",
      jobTemplate: {
        ...(store === undefined ? {} : { metadata: { labels: { [FOLLOWS_PRIMARY_LABEL]: store.name } } }),
        spec: {
          ...(store === undefined ? {} : { suspend: true }),
          template: jobPod(context, component, identity, command, configuration),
        },
      },
    },
  };
}

/** `holdfast apply` creates this Job at one site only. Its name identifies the release, so the same image and command never run again. */
function renderMigration(
  context: SiteContext,
  component: Component,
  configuration: Configuration,
): readonly Manifest[] {
  const { migration, image } = component;
  if (migration === undefined) return [];
  const release = digest(JSON.stringify([component.name, image, migration.command, migration.args])).slice(0, 8);
  const name = `${component.name.slice(0, 44)}-migration-${release}`;
  const identity = jobIdentity(context, component, name);
  const store = primaryStoreOf(context.fleet, component);
  const template = jobPod(context, component, identity, migration, configuration);
  // The service account of a new component doesn't exist yet.
  const { serviceAccountName: _account, ...spec } = template.spec;
  return [
    {
      apiVersion: "batch/v1",
      kind: "Job",
      metadata: {
        name,
        namespace: context.fleet.application.namespace,
        labels: { ...workloadLabelsOf(identity), [MIGRATION_LABEL]: component.name },
        ...(store === undefined ? {} : { annotations: { [STORE_ANNOTATION]: store.name } }),
      },
      spec: {
        // A failed migration isn't repeated automatically: an operator must decide whether that is safe.
        backoffLimit: 0,
        template: { ...template, spec },
      },
    },
  ];
}

function jobIdentity(context: SiteContext, { image }: Component, name: string): Identity {
  const version = imageTag(image);
  return identityOf(context, { name, component: "application", ...(version === undefined ? {} : { version }) });
}

interface Container {
  readonly name: string;
  readonly env?: readonly object[];
}

/**
 * Returns the component's pod with another command. The configuration is inlined, because the component's ConfigMap changes with each release. The
 * labels are different, because the component's Service would otherwise send it requests. Extra containers become native sidecars, which exit with
 * the job:
 * https://kubernetes.io/docs/concepts/workloads/pods/sidecar-containers/
 */
function jobPod(
  context: SiteContext,
  component: Component,
  identity: Identity,
  { command, args }: JobCommand,
  configuration: Configuration = {},
) {
  const { metadata, spec } = podTemplate(context, component, identity, undefined);
  const variables = Object.entries(configuration).map(([name, value]) => ({ name, value }));
  const { topologySpreadConstraints: _spread, containers, ...pod } = spec;
  const isOwn = ({ name }: Container): boolean => name === component.name;
  const sidecars = (containers as readonly Container[])
    .filter((each) => !isOwn(each))
    .map((each) => ({ ...each, restartPolicy: "Always" }));
  const initial = [...((pod as { readonly initContainers?: readonly Container[] }).initContainers ?? []), ...sidecars];
  return {
    metadata: {
      ...metadata,
      labels: { ...metadata.labels, ...workloadLabelsOf(identity), [JOBS_LABEL]: component.name },
    },
    spec: {
      ...pod,
      restartPolicy: "Never",
      ...(initial.length === 0 ? {} : { initContainers: initial }),
      containers: containers.filter(isOwn).map((container): Container => {
        const { ports: _ports, lifecycle: _lifecycle, ...rest } = container;
        const { readinessProbe: _ready, livenessProbe: _live, startupProbe: _started, args: _args, ...own } = rest;
        const env = [...variables, ...own.env];
        return { ...own, env, ...(command.length === 0 ? {} : { command }), ...(args.length === 0 ? {} : { args }) };
      }),
    },
  };
}
