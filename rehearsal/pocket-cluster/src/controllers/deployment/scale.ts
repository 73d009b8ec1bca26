import { scaled } from "../../objects/index.ts";
import type { Deployment, ReplicaSet } from "../../objects/index.ts";
import { MAX, byAge } from "./revisions.ts";

/** Maximum surge and unavailability of a rolling update. */
export interface RolloutLimits {
  readonly surge: number;
  readonly unavailable: number;
}

export function rolloutLimitsOf({ spec }: Deployment): RolloutLimits {
  const wanted = spec.replicas ?? 1;
  if (spec.strategy?.type === "Recreate" || wanted === 0) return { surge: 0, unavailable: 0 };
  const rolling = spec.strategy?.rollingUpdate;
  const surge = scaled(rolling?.maxSurge ?? "25%", wanted, "up");
  const unavailable = Math.min(scaled(rolling?.maxUnavailable ?? "25%", wanted, "down"), wanted);
  // If both are zero, allow one unavailable pod so that the rollout can progress.
  return surge === 0 && unavailable === 0 ? { surge: 0, unavailable: 1 } : { surge, unavailable };
}

/** Returns the number of pods that the new ReplicaSet may have now. */
export function newReplicas(
  deployment: Deployment,
  all: readonly ReplicaSet[],
  current: ReplicaSet | undefined,
): number {
  const wanted = deployment.spec.replicas ?? 1;
  const own = replicasOf(current);
  if (deployment.spec.strategy?.type === "Recreate") return wanted;
  const limit = wanted + rolloutLimitsOf(deployment).surge;
  const total = sum(all.map(replicasOf));
  if (total >= limit) return own;
  return own + Math.min(limit - total, wanted - own);
}

/** New replica counts by ReplicaSet. */
export type Sizes = ReadonlyMap<ReplicaSet, number>;

/**
 * Returns the next sizes of the old ReplicaSets in a rolling update. Removes unavailable pods first, because they serve
 * no requests. Then removes available pods, down to the minimum availability.
 */
export function scaleDownOld(deployment: Deployment, old: readonly ReplicaSet[], current: ReplicaSet): Sizes {
  const all = [...old, current];
  const minAvailable = (deployment.spec.replicas ?? 1) - rolloutLimitsOf(deployment).unavailable;
  const newUnavailable = replicasOf(current) - availableOf(current);
  let spare = sum(all.map(replicasOf)) - minAvailable - newUnavailable;
  const sizes = new Map(old.map((set) => [set, replicasOf(set)]));
  if (spare <= 0) return new Map();

  const oldestFirst = [...old].sort(byAge);
  for (const set of oldestFirst) {
    const idle = Math.min(spare, replicasOf(set) - availableOf(set));
    if (idle <= 0) continue;
    sizes.set(set, replicasOf(set) - idle);
    spare -= idle;
  }
  let surplus = sum(all.map(availableOf)) - minAvailable;
  for (const set of oldestFirst) {
    const gone = Math.min(surplus, sizes.get(set) ?? 0);
    if (gone <= 0) continue;
    sizes.set(set, (sizes.get(set) ?? 0) - gone);
    surplus -= gone;
  }
  return changed(sizes);
}

/** Scales the ReplicaSets proportionally if a Deployment is scaled during a rollout. */
export function scaleInProportion(deployment: Deployment, active: readonly ReplicaSet[]): Sizes {
  const wanted = deployment.spec.replicas ?? 1;
  const allowed = wanted > 0 ? wanted + rolloutLimitsOf(deployment).surge : 0;
  const total = sum(active.map(replicasOf));
  const toAdd = allowed - total;
  // Sort by size, largest first. On a tie, prefer the newest when scaling up and the oldest when scaling down.
  const ordered = [...active].sort((a, b) => replicasOf(b) - replicasOf(a) || (toAdd > 0 ? byAge(b, a) : byAge(a, b)));
  const sizes = new Map<ReplicaSet, number>();
  let added = 0;
  for (const set of ordered) {
    const share = shareOf(set, deployment, allowed);
    const left = toAdd - added;
    const part = toAdd === 0 || replicasOf(set) === 0 ? 0 : toAdd > 0 ? Math.min(share, left) : Math.max(share, left);
    sizes.set(set, replicasOf(set) + part);
    added += part;
  }
  const [first] = ordered;
  if (first !== undefined) sizes.set(first, Math.max(0, (sizes.get(first) ?? 0) + toAdd - added));
  return changed(sizes);
}

function shareOf(set: ReplicaSet, deployment: Deployment, allowed: number): number {
  const own = replicasOf(set);
  if ((deployment.spec.replicas ?? 1) === 0) return -own;
  const before = Number(set.metadata.annotations?.[MAX] ?? NaN) || sum([deployment.status?.replicas ?? own]);
  return Math.round((own * allowed) / before) - own;
}

function changed(sizes: Map<ReplicaSet, number>): Sizes {
  return new Map([...sizes].filter(([set, size]) => size !== replicasOf(set)));
}

export function replicasOf(set: ReplicaSet | undefined): number {
  return set?.spec.replicas ?? 0;
}

export function availableOf(set: ReplicaSet | undefined): number {
  return set?.status?.availableReplicas ?? 0;
}

export function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
