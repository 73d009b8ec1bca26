import type { Clock } from "@holdfast/fleet/base";
import { describeReference } from "@holdfast/fleet/cluster-objects";
import type { Revision } from "@holdfast/fleet/stored-formats";
import type { Manifest } from "@holdfast/kubernetes";
import { unwantedObjects } from "./decisions/index.ts";
import { applyManifests } from "./apply-manifests.ts";
import { lastLogLines } from "./last-log-lines.ts";
import type { SitePlan, TargetSite } from "./observe-site.ts";
import { ownedObjects } from "./plan-site.ts";
import { withoutFinishedJobs } from "./finished-jobs.ts";
import { digestOf, recordRevision } from "./revisions.ts";
import { requireResponse } from "./require-response.ts";
import { RolloutError } from "./rollout-report.ts";
import type { RolloutProgress } from "./rollout-report.ts";
import { untilHealthy } from "./until-healthy.ts";

export interface ApplySiteOptions {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Time for everything to become ready and healthy. A rollback gets the same time again. */
  readonly timeoutMs: number;
  /** If false, writes the objects without checking that they become healthy. */
  readonly wait: boolean;
  /** How long a site must stay healthy before the next one is changed. */
  readonly soakMs: number;
  readonly revision: Omit<Revision, "digest" | "version">;
  /** Reports progress. */
  readonly logProgress: (text: string) => void;
}

export type SiteOutcome =
  | { readonly kind: "unchanged" }
  | { readonly kind: "applied"; readonly revision: number }
  | { readonly kind: "written" }
  /** `rolledBackTo`: number of the last good revision, which the site runs again. */
  | {
      readonly kind: "failed";
      readonly reasons: readonly string[];
      readonly rolledBackTo?: number;
      /** Why the site couldn't be rolled back. */
      readonly rollbackProblem?: string;
    };

/** True if the site needs no changes and its revision is recorded. An interrupted rollout may have changed everything without recording it. */
export function isUpToDate({ site, changes, revisions }: SitePlan): boolean {
  return changes.length === 0 && (site.addonsOnly === true || revisions[0]?.digest === digestOf(site.manifests));
}

/** Applies the manifests of one site and waits until it is healthy for the soak time. Otherwise rolls it back to its last good revision. */
export async function applySite(plan: SitePlan, options: ApplySiteOptions): Promise<SiteOutcome> {
  const { site, changes, revisions } = plan;
  const { signal, logProgress, revision } = options;
  if (isUpToDate(plan)) return { kind: "unchanged" };
  const prune = changes.filter(({ action }) => action === "delete").map(({ reference }) => reference);
  const { addons = [], addonsOnly = false } = site;
  const unready = await write(site, addons, addonsOnly ? prune : [], options);
  if (unready.length > 0) {
    for (const reason of unready) logProgress(reason);
    return {
      kind: "failed",
      reasons: unready,
      rollbackProblem: "the application was not changed, and add-ons stay as they are",
    };
  }
  if (addonsOnly) return { kind: "written" };
  const previous = revisions[0]?.manifests() ?? [];
  const manifests = await withoutFinishedJobs(site.cluster, site.manifests, previous, signal);
  const reasons = await applyAndWait(site, manifests, prune, { ...options, summary: summarize(changes) });
  if (reasons.length === 0 && !options.wait) return { kind: "written" };
  if (reasons.length === 0) {
    const isKept = await recordRevision(site.cluster, site.manifests, revision, signal);
    if (!isKept) logProgress("this revision is too large to store, so a rollback can't restore it");
    return { kind: "applied", revision: revision.number };
  }
  // If the cluster no longer responds, that is the reason for the failure, and a rollback isn't possible either.
  await requireResponse(site.cluster, signal);
  for (const reason of reasons) logProgress(reason);
  const [good] = revisions;
  if (good === undefined) return { kind: "failed", reasons, rollbackProblem: "there is no earlier revision" };
  logProgress(`rolling back to revision ${good.number}`);
  const { fleet, name, cluster } = site;
  const earlier = await withoutFinishedJobs(cluster, previous, previous, signal);
  const added = unwantedObjects(earlier, await ownedObjects(cluster, fleet.name, site.manifests, signal), {
    fleet: fleet.name,
    site: name,
  });
  const [problem] = await applyAndWait(site, earlier, added, { ...options, wait: true, soakMs: 0 });
  return { kind: "failed", reasons, ...(problem ? { rollbackProblem: problem } : { rolledBackTo: good.number }) };
}

/** Summarizes the changes with the same numbers as in the plan, except deletions, which happen later. */
function summarize(changes: SitePlan["changes"]): string {
  const count = (...actions: readonly string[]): number =>
    changes.filter(({ action }) => actions.includes(action)).length;
  return `objects written: ${count("create")} new, ${count("change", "replace")} changed`;
}

/** Applies the manifests and returns the reasons why the site isn't healthy, if any. */
async function applyAndWait(
  site: TargetSite,
  manifests: readonly Manifest[],
  prune: Parameters<typeof applyManifests>[2]["prune"] & object,
  options: ApplySiteOptions & { readonly summary?: string },
): Promise<readonly string[]> {
  const { clock, timeoutMs, wait } = options;
  const began = clock.now();
  const reasons = await write(site, manifests, prune, options);
  if (!wait || reasons.length > 0) return reasons;
  const problem = await untilHealthy(site, manifests, { ...options, timeoutMs: timeoutMs - (clock.now() - began) });
  return problem === undefined ? [] : [`not healthy in time: ${problem}`];
}

/** Applies the manifests and waits until they are ready. Returns why some are not. */
async function write(
  site: TargetSite,
  manifests: readonly Manifest[],
  prune: Parameters<typeof applyManifests>[2]["prune"] & object,
  { clock, signal, timeoutMs, wait, logProgress, summary }: ApplySiteOptions & { readonly summary?: string },
): Promise<readonly string[]> {
  if (manifests.length === 0) return [];
  const waited = new Set<string>();
  const onProgress = ({ kind, reference, text }: RolloutProgress): void => {
    const name = reference === undefined ? "" : describeReference(reference);
    switch (kind) {
      case "applied":
        if (summary !== undefined) logProgress(summary);
        break;
      case "waiting":
        waited.add(name);
        break;
      case "ready":
        // Don't report objects that were ready from the start.
        if (waited.has(name)) logProgress(text);
        break;
      case "still-waiting":
      case "pruned":
        logProgress(text);
        break;
      case "failed":
        // Failures are explained at the end, with the last log lines of the pods.
        break;
    }
  };
  try {
    await applyManifests(site.cluster, manifests, { clock, signal, timeoutMs, wait, prune, onProgress });
  } catch (error) {
    if (!(error instanceof RolloutError)) throw error;
    return await explain(site, manifests, error, signal);
  }
  return [];
}

async function explain(
  { cluster }: TargetSite,
  manifests: readonly Manifest[],
  { failures }: RolloutError,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const described = failures.map(async ({ reference, reason }) => {
    const lines = await lastLogLines(cluster, reference, manifests, signal);
    const about = reason.includes(reference.name) ? reason : `${describeReference(reference)}: ${reason}`;
    return [about, ...lines].join("\n    ");
  });
  return await Promise.all(described);
}
