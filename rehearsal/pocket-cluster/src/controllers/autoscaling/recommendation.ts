import type { ScalingRules } from "../../objects/index.ts";

/** Deviations within this tolerance don't cause scaling. It is kube-controller-manager's default. */
const TOLERANCE = 0.1;

/** A metric's usage and target, summed over the pods that have samples. */
export interface Measurement {
  readonly usage: number;
  readonly target: number;
  readonly measuredPods: number;
  /** Number of pods, including unready ones. Pods without samples count as on target when scaling down, and as idle when scaling up. */
  readonly allPods: number;
}

/** Returns the replica count that meets the target, or `current` if usage is within the tolerance. */
export function recommendedSize(current: number, { usage, target, measuredPods, allPods }: Measurement): number {
  if (measuredPods === 0 || target === 0) return current;
  const ratio = usage / target;
  if (Math.abs(ratio - 1) <= TOLERANCE) return current;
  const missing = allPods - measuredPods;
  if (missing === 0) return Math.ceil(ratio * measuredPods);
  // For pods without samples, assume the usage that minimizes the change.
  const perPod = target / measuredPods;
  const cautious = ratio < 1 ? (usage + missing * perPod) / (perPod * allPods) : usage / (perPod * allPods);
  if (Math.abs(cautious - 1) <= TOLERANCE || cautious > 1 !== ratio > 1) return current;
  return Math.ceil(cautious * allPods);
}

/** An autoscaler's history, newest last. */
export interface History {
  readonly recommendations: readonly { readonly atMs: number; readonly size: number }[];
  readonly changes: readonly { readonly atMs: number; readonly by: number }[];
}

const DEFAULT_UP: ScalingRules = {
  stabilizationWindowSeconds: 0,
  selectPolicy: "Max",
  policies: [
    { type: "Percent", value: 100, periodSeconds: 15 },
    { type: "Pods", value: 4, periodSeconds: 15 },
  ],
};
const DEFAULT_DOWN: ScalingRules = {
  stabilizationWindowSeconds: 300,
  selectPolicy: "Max",
  policies: [{ type: "Percent", value: 100, periodSeconds: 15 }],
};

export interface Bounds {
  readonly min: number;
  readonly max: number;
  readonly up?: ScalingRules;
  readonly down?: ScalingRules;
}

/** Limits a recommendation according to autoscaling/v2 HorizontalPodAutoscalerBehavior. */
export function stabilizedSize(
  current: number,
  recommended: number,
  history: History,
  bounds: Bounds,
  nowMs: number,
): number {
  const up = { ...DEFAULT_UP, ...bounds.up };
  const down = { ...DEFAULT_DOWN, ...bounds.down };
  const within = (seconds: number | undefined): readonly number[] =>
    history.recommendations.filter(({ atMs }) => atMs > nowMs - (seconds ?? 0) * 1000).map(({ size }) => size);
  let size = recommended;
  // Use the window's lowest recommendation to scale up, and its highest to scale down.
  if (recommended > current) size = Math.max(Math.min(recommended, ...within(up.stabilizationWindowSeconds)), current);
  else if (recommended < current)
    size = Math.min(Math.max(recommended, ...within(down.stabilizationWindowSeconds)), current);
  if (size > current) size = Math.min(size, limit(current, up, history, nowMs, 1));
  if (size < current) size = Math.max(size, limit(current, down, history, nowMs, -1));
  return Math.min(Math.max(size, bounds.min), bounds.max);
}

/** Returns the policies' limit in one direction, counting earlier changes within their periods. */
function limit(
  current: number,
  { selectPolicy, policies = [] }: ScalingRules,
  history: History,
  nowMs: number,
  direction: 1 | -1,
): number {
  if (selectPolicy === "Disabled") return current;
  const limits = policies.map(({ type, value, periodSeconds }) => {
    const done = history.changes
      .filter(({ atMs, by }) => atMs > nowMs - periodSeconds * 1000 && Math.sign(by) === direction)
      .reduce((sum, { by }) => sum + by, 0);
    const start = current - done;
    if (type === "Pods") return start + direction * value;
    return direction === 1 ? Math.ceil(start * (1 + value / 100)) : Math.floor(start * (1 - value / 100));
  });
  if (limits.length === 0) return current;
  const furthest = (selectPolicy ?? "Max") === "Max";
  return furthest === (direction === 1) ? Math.max(...limits) : Math.min(...limits);
}
