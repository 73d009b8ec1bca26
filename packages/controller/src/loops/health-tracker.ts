import { probeIntervalMs, restore, step, unjudged } from "@holdfast/failover/health";
import type { ProbeSample, SiteHealth, Thresholds, Verdict } from "@holdfast/failover/health";
import type { SiteName } from "@holdfast/fleet";
import { instant } from "@holdfast/fleet/base";
import type { Clock } from "@holdfast/fleet/base";
import type { SiteVerdict } from "@holdfast/fleet/stored-formats";

/** Keeps this observer's verdict on the health of every site. */
export class HealthTracker {
  readonly #clock: Clock;
  readonly #thresholds: Thresholds;
  readonly #onVerdictChange: (site: SiteName, health: SiteHealth) => void;
  /** `since` is wall time, for display and for restarts. No verdict depends on it. */
  readonly #sites: Map<SiteName, { readonly health: SiteHealth; readonly since: string }>;

  /** `onVerdictChange` is called when a verdict changes. */
  constructor(
    sites: readonly SiteName[],
    thresholds: Thresholds,
    clock: Clock,
    onVerdictChange: (site: SiteName, health: SiteHealth) => void,
  ) {
    this.#clock = clock;
    this.#thresholds = thresholds;
    this.#onVerdictChange = onVerdictChange;
    const since = clock.wallTime().toISOString();
    this.#sites = new Map(sites.map((site) => [site, { health: unjudged(clock.now()), since }]));
  }

  /** Restores the verdicts that this controller stored before a restart. Sites that were removed from the fleet are ignored. */
  restore(kept: Readonly<Record<string, SiteVerdict>>): void {
    for (const site of this.#sites.keys()) {
      const verdict = kept[site];
      if (!verdict || verdict.state === "unknown") continue;
      const ageMs = this.#clock.wallTime().getTime() - Date.parse(verdict.since);
      const began = instant(this.#clock.now() - (Number.isFinite(ageMs) ? ageMs : 0));
      const health = restore({ verdict: verdict.state, reason: verdict.reason }, this.#thresholds, began);
      this.#sites.set(site, { health, since: verdict.since });
    }
  }

  record(site: SiteName, sample: ProbeSample): void {
    const before = this.#sites.get(site);
    if (!before) return;
    const health = step(before.health, sample, this.#thresholds, this.#clock.now());
    const changed = health.verdict !== before.health.verdict;
    this.#sites.set(site, { health, since: changed ? this.#clock.wallTime().toISOString() : before.since });
    if (changed) this.#onVerdictChange(site, health);
  }

  verdictOn(site: SiteName): Verdict {
    return this.#sites.get(site)?.health.verdict ?? "unknown";
  }

  /** Time until the next probe of the site. */
  probeIntervalMs(site: SiteName, intervalMs: number): number {
    const known = this.#sites.get(site);
    return known ? probeIntervalMs(known.health, intervalMs) : intervalMs;
  }

  verdicts(): Readonly<Record<string, SiteVerdict>> {
    const entries = [...this.#sites].map(([site, { health, since }]) => {
      return [site, { state: health.verdict, reason: health.reason, since }] as const;
    });
    return Object.fromEntries(entries);
  }
}
