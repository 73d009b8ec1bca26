import type { SiteName } from "@holdfast/fleet";
import { SYSTEM_NAMESPACE, describeReference, referenceTo } from "@holdfast/fleet/cluster-objects";
import { ClusterError } from "@holdfast/kubernetes";
import { describeTermination, effectsOf, rolloutOrder } from "./decisions/index.ts";
import { applySite, isUpToDate } from "./apply-site.ts";
import type { ApplySiteOptions, SiteOutcome } from "./apply-site.ts";
import { needsStores, runMigrations, withoutPodsOf } from "./migrations.ts";
import type { MigrationSite, PendingMigration } from "./migrations.ts";
import type { SitePlan } from "./observe-site.ts";
import { requireOwn } from "./own-cluster.ts";
import { readRevisions } from "./revisions.ts";
import { RolloutConflict } from "./rollout-lock.ts";
import { untilGone } from "./until-gone.ts";
import { untilHealthy } from "./until-healthy.ts";
import { allOrFirstError, lossOf, whileLocked } from "./while-locked.ts";
import type { SkippedSite, Locked } from "./while-locked.ts";

export interface ApplyFleetOptions extends Omit<ApplySiteOptions, "logProgress" | "revision"> {
  /** User who applies the fleet, for the lock and the history, for example `alice@laptop`. */
  readonly by: string;
  /** Recorded with the revision. */
  readonly note?: string;
  readonly source?: string;
  /** Number of the newest revision at sites that aren't part of this rollout. */
  readonly newestElsewhere: number;
  /** Creates the Secrets. Runs after all sites are locked and before any is changed. */
  readonly prepare: (signal: AbortSignal) => Promise<void>;
  /** Migrations to run before any site gets new pods. `sites`: all sites that respond, including those that aren't part of this rollout. */
  readonly migrations?: { readonly pending: readonly PendingMigration[]; readonly sites: readonly MigrationSite[] };
  readonly logProgress: (site: SiteName, text: string) => void;
}

export interface SiteResult {
  readonly site: SiteName;
  readonly outcome:
    | SiteOutcome
    /** The site was skipped. The next rollout updates it. */
    | SkippedSite
    /** The site needed no changes, but it isn't healthy. */
    | { readonly kind: "unhealthy"; readonly reason: string };
}

type Results = Map<SiteName, SiteResult["outcome"]>;

/**
 * Applies the plans in the order of `rolloutOrder`. Stops at the first site that doesn't become healthy. It may be interrupted at any point: the next call
 * continues with the remaining changes.
 */
export async function applyFleet(
  plans: readonly SitePlan[],
  options: ApplyFleetOptions,
): Promise<readonly SiteResult[]> {
  const pending = plans.filter((plan) => !isUpToDate(plan));
  const results: Results = new Map();
  for (const { site } of plans) results.set(site.name, { kind: "unchanged" });
  if (pending.length > 0) {
    // Consider all sites, including those that aren't part of this rollout, because a revision number identifies one rollout of the fleet.
    const newest = plans.map(({ revisions }) => revisions[0]?.number ?? 0);
    const number = 1 + Math.max(options.newestElsewhere, ...newest);
    const steps = {
      open: async (plan: SitePlan) => await openSite(plan, options),
      check: async (plan: SitePlan) => await requireUnchanged(plan, options.signal),
      onSkipped: (site: SiteName, why: SkippedSite) => results.set(site, why),
    };
    await whileLocked(pending, options, steps, async (locked) => {
      await options.prepare(options.signal);
      if (await migrateFirst(locked, number, options, results)) await applyInOrder(locked, number, options, results);
    });
  }
  if (options.wait) await Promise.all(plans.map((plan) => checkUnchanged(plan, options, results)));
  return [...results].map(([site, outcome]) => ({ site, outcome }));
}

/** Checks the health of a site that needs no changes, so that `apply` also shows if a site works again after maintenance. */
async function checkUnchanged({ site }: SitePlan, options: ApplyFleetOptions, results: Results): Promise<void> {
  if (results.get(site.name)?.kind !== "unchanged" || site.addonsOnly === true) return;
  const logProgress = (text: string): void => options.logProgress(site.name, text);
  const reason = await untilHealthy(site, site.manifests, { ...options, soakMs: 0, logProgress });
  if (reason !== undefined) results.set(site.name, { kind: "unhealthy", reason });
}

/**
 * Runs the migrations of the release. If a store isn't running, applies everything except the new pods first, because the store may need it. Returns false
 * if the release must stop.
 */
async function migrateFirst(
  plans: readonly Locked<SitePlan>[],
  number: number,
  options: ApplyFleetOptions,
  results: Results,
): Promise<boolean> {
  const { pending, sites } = options.migrations ?? { pending: [], sites: [] };
  if (pending.length === 0) return true;
  if (await needsStores(pending, sites, options.signal)) {
    const early = plans.map((plan) => {
      const manifests = withoutPodsOf(pending, plan.site.manifests);
      return { ...plan, site: { ...plan.site, manifests } };
    });
    // A new fleet can't be healthy without its pods.
    const wait = options.wait && plans.every(({ revisions }) => revisions.length > 0);
    await applyInOrder(early, number, { ...options, wait }, results);
    if ([...results.values()].some(({ kind }) => kind === "failed")) return false;
  }
  const reason = await runMigrations(pending, sites, options);
  if (reason === undefined) return true;
  for (const { site } of plans) results.set(site.name, { kind: "skipped", reason });
  return false;
}

async function applyInOrder(
  plans: readonly Locked<SitePlan>[],
  number: number,
  options: ApplyFleetOptions,
  results: Results,
): Promise<void> {
  const { by, note, source, clock, logProgress } = options;
  const recorded = { ...(note !== undefined && { note }), ...(source !== undefined && { source }) };
  const revision = { number, by, at: clock.wallTime().toISOString(), ...recorded };
  const order = rolloutOrder(
    plans.map(({ site, revisions, primaryOf }) => ({ ...site, isDeployed: revisions.length > 0, primaryOf })),
  );
  let failed: SiteName | undefined;
  for (const names of order) {
    const group = plans.filter(({ site }) => names.includes(site.name));
    if (failed !== undefined) {
      const reason = `${failed} did not become healthy`;
      for (const { site } of group) results.set(site.name, { kind: "skipped", reason });
      continue;
    }
    // Wait for all sites, even after an error, because the locks are released next.
    await allOrFirstError(
      group.map(async (plan) => {
        const { name } = plan.site;
        const reason = needsLostSite(plan, results);
        if (reason !== undefined) {
          results.set(name, { kind: "skipped", reason });
          return;
        }
        const signal = AbortSignal.any([options.signal, plan.lost]);
        try {
          const outcome = await applySite(plan, {
            ...options,
            signal,
            revision,
            logProgress: (text) => logProgress(name, text),
          });
          results.set(name, outcome);
          if (outcome.kind === "failed") failed = name;
        } catch (error) {
          results.set(name, lossOf(name, error));
        }
      }),
    );
  }
}

/**
 * Returns why a site's primary database must not restart now. During the restart another site takes over. If a site stopped responding after the plan was
 * confirmed, there may be no site left to take over. The next plan shows that site as unreachable, and the user who confirms it accepts the interruption.
 */
function needsLostSite({ changes, primaryOf }: SitePlan, results: Results): string | undefined {
  const restart = effectsOf(changes, primaryOf).find(({ kind }) => kind === "switchover");
  const [lost] = [...results].find(([, { kind }]) => kind === "unreachable") ?? [];
  if (restart === undefined || lost === undefined) return undefined;
  return `${lost} no longer responds, and may be needed while a database restarts`;
}

/** Creates the namespaces of a site. Runs before the site is locked, because the lock is in the system namespace. */
async function openSite({ site }: SitePlan, options: ApplyFleetOptions): Promise<string | undefined> {
  const { cluster, manifests, name, fleet } = site;
  // The cluster may have been taken over by another fleet since the plan was made.
  await requireOwn(cluster, { fleet: fleet.name, site: name }, options.signal);
  const namespaces = manifests.filter(({ kind }) => kind === "Namespace");
  for (const namespace of namespaces) {
    const reference = referenceTo(namespace);
    const termination = describeTermination(await cluster.get(reference, options.signal));
    if (termination === undefined) continue;
    options.logProgress(name, `waiting: ${describeReference(reference)} ${termination}`);
    try {
      await untilGone(cluster, reference, options);
    } catch (error) {
      if (error instanceof ClusterError && error.code === "timeout") return error.message;
      throw error;
    }
  }
  const system = namespaces.find(({ metadata }) => metadata.name === SYSTEM_NAMESPACE);
  if (system !== undefined) await cluster.apply(system, options.signal);
  return undefined;
}

/** Rejects if another command applied a revision between the plan and the lock, because the confirmed plan is stale then. */
async function requireUnchanged({ site, revisions }: SitePlan, signal: AbortSignal): Promise<void> {
  const [newest] = await readRevisions(site.cluster, signal);
  if (newest !== undefined && newest.number !== revisions[0]?.number)
    throw new RolloutConflict(`${newest.by} applied revision ${newest.number} at ${site.name} after this was planned`);
}
