import type { Instant } from "@holdfast/fleet/base";

/** An observer's verdict on a site. `unknown`: not enough probes yet. */
export type Verdict = "unknown" | "up" | "down";

/** Result of one probe. `reason` describes the response, for display. */
export interface ProbeSample {
  readonly ok: boolean;
  readonly reason: string;
}

/** Number of consecutive failures until a site is down, and of consecutive successes until it is up again. Both are at least 1. */
export interface Thresholds {
  readonly fall: number;
  readonly rise: number;
}

/** Health of one site, as plain data so that it can be stored across restarts. */
export interface SiteHealth {
  readonly verdict: Verdict;
  readonly since: Instant;
  /** Number of consecutive samples that contradict the verdict. At the threshold the verdict changes. */
  readonly contradictions: number;
  /** Reason from the sample that caused the verdict. */
  readonly reason: string;
}

export function unjudged(now: Instant): SiteHealth {
  return { verdict: "unknown", since: now, contradictions: 0, reason: "not probed yet" };
}

/**
 * Restores a verdict that was stored before a restart, so that the restart doesn't change DNS answers. The verdict may be stale, especially `up` after the
 * outage of a whole site. So a single failed probe is enough to change `up`, while `down` needs the usual number of successes.
 */
export function restore(
  kept: { readonly verdict: Exclude<Verdict, "unknown">; readonly reason: string },
  thresholds: Thresholds,
  since: Instant,
): SiteHealth {
  return { ...kept, since, contradictions: kept.verdict === "up" ? thresholds.fall - 1 : 0 };
}

/**
 * Updates the health with a new sample. Only consecutive contradicting samples change the verdict, so that single lost packets don't (hysteresis).
 * From `unknown` one success is enough, because a new fleet should serve users immediately and no earlier verdict could flap.
 */
export function step(health: SiteHealth, sample: ProbeSample, thresholds: Thresholds, now: Instant): SiteHealth {
  if (sample.ok === (health.verdict === "up") && health.verdict !== "unknown") {
    return health.contradictions === 0 ? health : { ...health, contradictions: 0 };
  }
  if (sample.ok && health.verdict === "unknown") return withVerdict("up", sample, now);
  const contradictions = health.contradictions + 1;
  if (contradictions < (sample.ok ? thresholds.rise : thresholds.fall)) return { ...health, contradictions };
  return withVerdict(sample.ok ? "up" : "down", sample, now);
}

/** A site whose last probe failed is probed this many times more often. */
const SUSPECT_PROBE_FACTOR = 4;

/**
 * Returns the time until the next probe. After the first failure of a healthy site, probes are more frequent (like HAProxy's `fastinter`). So an outage is
 * detected quickly although the normal interval is long and cheap. A site that comes back is probed at the normal interval, because there is no
 * hurry to send users to it.
 */
export function probeIntervalMs(health: SiteHealth, intervalMs: number): number {
  return health.verdict !== "down" && health.contradictions > 0 ? intervalMs / SUSPECT_PROBE_FACTOR : intervalMs;
}

function withVerdict(verdict: Verdict, sample: ProbeSample, now: Instant): SiteHealth {
  return { verdict, since: now, contradictions: 0, reason: sample.reason };
}
