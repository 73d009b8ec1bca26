import type { SiteName } from "@holdfast/fleet";
import type { Clock } from "@holdfast/fleet/base";
import {
  JOBS_LABEL,
  MIGRATION_LABEL,
  MIGRATION_RECORD,
  STORE_ANNOTATION,
  SYSTEM_NAMESPACE,
  referenceTo,
} from "@holdfast/fleet/cluster-objects";
import { statusConfigMap, statusIn } from "@holdfast/fleet/stored-formats";
import { ClusterError } from "@holdfast/kubernetes";
import type { DeploymentTarget, KubernetesObject, Manifest } from "@holdfast/kubernetes";
import { evaluateReadiness } from "./decisions/index.ts";
import { startDeadline } from "./deadline.ts";
import { lastLogLines } from "./last-log-lines.ts";
import { untilReady } from "./until-ready.ts";

/** A site where a migration may run. */
export interface MigrationSite {
  readonly name: SiteName;
  readonly cluster: DeploymentTarget;
  /** All manifests of the site, including migrations. */
  readonly rendered: readonly Manifest[];
}

/** A release of a component whose migration has not completed at any site. */
export interface PendingMigration {
  readonly component: string;
  /** Name of the Job. It identifies the release. */
  readonly job: string;
  readonly namespace: string;
  /** The store whose primary's site runs the migration. Default: the first site runs it. */
  readonly store?: string;
}

export interface MigrationOptions {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Time to wait for each migration. One that takes longer continues in the cluster. */
  readonly timeoutMs: number;
  readonly by: string;
  readonly logProgress: (site: SiteName, text: string) => void;
}

export function isMigration({ kind, metadata }: Manifest): boolean {
  return kind === "Job" && metadata.labels?.[MIGRATION_LABEL] !== undefined;
}

/** Returns the migrations that haven't completed, in the order of the fleet file. Changes nothing. */
export async function findPendingMigrations(
  sites: readonly MigrationSite[],
  signal: AbortSignal,
): Promise<readonly PendingMigration[]> {
  const jobs = sites.flatMap(({ rendered }) => rendered.filter(isMigration));
  if (jobs.length === 0) return [];
  const done = await completed(sites, signal);
  return [...new Map(jobs.map((job) => [job.metadata.name, job])).values()]
    .filter(({ metadata }) => done[metadata.name] === undefined)
    .map(({ metadata: { name, namespace = "", labels, annotations } }) => {
      const store = annotations?.[STORE_ANNOTATION];
      return {
        component: labels?.[MIGRATION_LABEL] ?? "",
        job: name,
        namespace,
        ...(store !== undefined && { store }),
      };
    });
}

/**
 * Runs each migration once, at the site of its store's primary, and waits for it. Returns why one didn't complete, or undefined. The name of the Job
 * identifies the release, so after an interruption the next call finds the Job and continues to wait.
 */
export async function runMigrations(
  pending: readonly PendingMigration[],
  sites: readonly MigrationSite[],
  options: MigrationOptions,
): Promise<string | undefined> {
  // Jobs of earlier releases are deleted below, and may have completed after an interruption.
  if (pending.length > 0) await record(sites, {}, options.signal);
  for (const migration of pending) {
    const deadline = startDeadline(options.clock, options.timeoutMs, options.signal);
    const until = AbortSignal.any([options.signal, deadline.signal]);
    try {
      const failure = await runMigration(migration, sites, options, until);
      if (failure !== undefined) return failure;
    } finally {
      deadline.clear();
    }
  }
  return undefined;
}

async function runMigration(
  migration: PendingMigration,
  sites: readonly MigrationSite[],
  options: MigrationOptions,
  until: AbortSignal,
): Promise<string | undefined> {
  const { component, job: name } = migration;
  const { signal, logProgress, clock, by } = options;
  const jobs = await findJobs(sites, signal);
  const earlier = jobs.filter(({ job }) => job.metadata.labels?.[MIGRATION_LABEL] === component);
  for (const { site, job } of earlier) {
    if (job.metadata.name === name ? isFailed(job) : !isRunning(job))
      await site.cluster.delete(referenceTo(job), signal);
    else if (job.metadata.name !== name && !(await hasEnded(site, job, options, until)))
      return `an earlier migration of ${component} is still running at ${site.name}`;
  }
  const begun = earlier.find(({ job }) => job.metadata.name === name && !isFailed(job));
  const site = begun?.site ?? (await untilPrimary(migration, sites, options, until));
  if (site === undefined) {
    signal.throwIfAborted();
    return `the migration of ${component} can't run: ${migration.store ?? "the store"} has no primary`;
  }
  logProgress(site.name, `${begun === undefined ? "running" : "waiting for"} the migration of ${component}`);
  const job = begun?.job ?? (await begin(site, component, name, options, until));
  const [failure] = await waitFor(site, job, options, until);
  if (failure === undefined) {
    logProgress(site.name, `the migration of ${component} is complete`);
    await record(sites, { [name]: `${clock.wallTime().toISOString()} at ${site.name} by ${by}` }, signal);
    return undefined;
  }
  const live = await site.cluster.get(referenceTo(job), signal);
  const lines = live === undefined ? [] : await lastLogLines(site.cluster, referenceTo(job), [live], signal);
  logProgress(site.name, [failure.reason, ...lines].join("\n    "));
  return live !== undefined && isFailed(live)
    ? `the migration of ${component} failed at ${site.name}`
    : `the migration of ${component} at ${site.name} isn't complete yet; the next apply continues to wait for it`;
}

/** Creates the Job, and the network policies that let it reach its store. */
async function begin(
  { cluster, rendered }: MigrationSite,
  component: string,
  name: string,
  { clock, signal }: MigrationOptions,
  until: AbortSignal,
): Promise<KubernetesObject> {
  const needed = rendered.filter(
    ({ kind, metadata }) => kind === "NetworkPolicy" && metadata.labels?.[JOBS_LABEL] === component,
  );
  for (const manifest of needed) await cluster.apply(manifest, signal);
  const job = rendered.find((each) => isMigration(each) && each.metadata.name === name);
  if (job === undefined) throw new ClusterError("not-found", `no site has the migration ${name}`);
  for (;;) {
    try {
      return await cluster.create(job, signal);
    } catch (error) {
      if (!(error instanceof ClusterError) || error.code !== "conflict") throw error;
      // Another command created it, or a failed one is still being deleted.
      const existing = await cluster.get(referenceTo(job), signal);
      if (existing !== undefined && existing.metadata["deletionTimestamp"] === undefined) return existing;
      await clock.sleep(POLL_MS, until);
      until.throwIfAborted();
    }
  }
}

function waitFor(
  { name, cluster }: MigrationSite,
  job: Manifest,
  { clock, signal, logProgress }: MigrationOptions,
  until: AbortSignal,
) {
  const onProgress = ({ kind, text }: { readonly kind: string; readonly text: string }): void => {
    if (kind === "waiting") logProgress(name, text);
  };
  return untilReady(cluster, [job], { clock, signal: until, caller: signal, onProgress });
}

async function hasEnded(
  site: MigrationSite,
  job: Manifest,
  options: MigrationOptions,
  until: AbortSignal,
): Promise<boolean> {
  options.logProgress(site.name, `waiting for an earlier migration, ${job.metadata.name}`);
  await waitFor(site, job, options, until);
  const live = await site.cluster.get(referenceTo(job), options.signal);
  return live === undefined || !isRunning(live);
}

const POLL_MS = 500;

/** Waits until the store has a primary, because the store may be new as well. */
async function untilPrimary(
  migration: PendingMigration,
  sites: readonly MigrationSite[],
  { clock, logProgress }: MigrationOptions,
  until: AbortSignal,
): Promise<MigrationSite | undefined> {
  let isReported = false;
  while (!until.aborted) {
    const site = await primarySite(migration, sites, until);
    if (site !== undefined) return site;
    if (!isReported)
      for (const { name } of sites.slice(0, 1)) logProgress(name, `waiting for a primary of ${migration.store ?? ""}`);
    isReported = true;
    await clock.sleep(POLL_MS, until);
  }
  return undefined;
}

/** Returns the site that must run the migration now, according to the sites' controllers. */
async function primarySite(
  { store }: PendingMigration,
  sites: readonly MigrationSite[],
  signal: AbortSignal,
): Promise<MigrationSite | undefined> {
  if (store === undefined) return sites[0];
  const primaries = await Promise.all(
    sites.map(async (site) => {
      const reference = { apiVersion: "v1", kind: "ConfigMap", ...statusConfigMap };
      const status = statusIn(await orIfLost(site.cluster.get(reference, signal), undefined));
      const isPrimary = status?.stores.some(
        ({ name, role, phase }) => name === store && role === "primary" && phase === "serving",
      );
      return isPrimary === true ? [site] : [];
    }),
  );
  return primaries.flat()[0];
}

/** Returns the manifests that can be applied before the migrations have run. */
export function withoutPodsOf(
  pending: readonly PendingMigration[],
  manifests: readonly Manifest[],
): readonly Manifest[] {
  const held = new Set(pending.map(({ component }) => component));
  return manifests.filter(({ kind, metadata }) => kind !== "Deployment" || !held.has(metadata.name));
}

/** True if a migration needs a store that isn't running yet. */
export async function needsStores(
  pending: readonly PendingMigration[],
  sites: readonly MigrationSite[],
  signal: AbortSignal,
): Promise<boolean> {
  const places = await Promise.all(pending.map((migration) => primarySite(migration, sites, signal)));
  return places.includes(undefined);
}

async function findJobs(sites: readonly MigrationSite[], signal: AbortSignal) {
  const found = sites.map(async (site) => {
    const namespace = site.rendered.find(isMigration)?.metadata.namespace;
    if (namespace === undefined) return [];
    const query = { apiVersion: "batch/v1", kind: "Job", namespace, labelSelector: MIGRATION_LABEL };
    return (await orIfLost(site.cluster.list(query, signal), [])).map((job) => ({ site, job }));
  });
  return (await Promise.all(found)).flat();
}

function isFailed(job: KubernetesObject): boolean {
  return evaluateReadiness(job).kind === "failed";
}

/** True if a pod of the Job has started. It never does if its image can't be pulled. */
function isRunning(job: KubernetesObject): boolean {
  const { ready = 0 } = (job["status"] ?? {}) as { readonly ready?: number };
  return evaluateReadiness(job).kind === "waiting" && ready > 0;
}

const RECORD = { apiVersion: "v1", kind: "ConfigMap", namespace: SYSTEM_NAMESPACE, name: MIGRATION_RECORD } as const;

/** Returns the names of completed Jobs, with time and site. Reads all sites, because one may have missed some records while it was unreachable. */
async function completed(
  sites: readonly MigrationSite[],
  signal: AbortSignal,
): Promise<Readonly<Record<string, string>>> {
  const copies = sites.map(async ({ cluster }) => {
    const copy = await orIfLost(cluster.get(RECORD, signal), undefined);
    return Object.entries((copy?.["data"] ?? {}) as Readonly<Record<string, string>>);
  });
  const jobs = (await findJobs(sites, signal)).filter(({ job }) => evaluateReadiness(job).kind === "ready");
  const unrecorded = jobs.map(({ site, job }) => [job.metadata.name, `at ${site.name}`]);
  return Object.fromEntries([...unrecorded, ...(await Promise.all(copies)).flat()]) as Record<string, string>;
}

async function record(
  sites: readonly MigrationSite[],
  news: Readonly<Record<string, string>>,
  signal: AbortSignal,
): Promise<void> {
  const data = { ...(await completed(sites, signal)), ...news };
  // Don't use the fleet's labels, or a rollout would delete the object.
  const labels = { "app.kubernetes.io/managed-by": "holdfast-rollout" };
  const metadata = { name: MIGRATION_RECORD, namespace: SYSTEM_NAMESPACE, labels };
  const manifest = { apiVersion: "v1", kind: "ConfigMap", metadata, data };
  await Promise.all(sites.map(({ cluster }) => orIfLost(cluster.apply(manifest, signal), undefined)));
}

/** Returns a fallback if the site doesn't respond or has no deployment yet, so that the other sites can continue. */
async function orIfLost<T, Fallback>(request: Promise<T>, fallback: Fallback): Promise<T | Fallback> {
  try {
    return await request;
  } catch (error) {
    if (error instanceof ClusterError && ["unreachable", "timeout", "not-found"].includes(error.code)) return fallback;
    throw error;
  }
}
