import { renderSite } from "@holdfast/deploy/manifests";
import { findPendingMigrations, runMigrations, withoutPodsOf } from "@holdfast/deploy/rollout";
import type { MigrationSite, PendingMigration } from "@holdfast/deploy/rollout";
import type { Fleet, SiteName } from "@holdfast/fleet";
import { HoldfastError } from "@holdfast/fleet/base";
import { realClock } from "@holdfast/fleet/system";
import type { DeploymentTarget, Manifest } from "@holdfast/kubernetes";

interface DeployedSite {
  readonly member: { readonly plan: { readonly name: SiteName } };
  readonly cluster: DeploymentTarget;
  readonly fleet: Fleet;
}

/** Runs the migrations of a new fleet, after its databases have started and before the pods that depend on them. */
export class LabMigrations {
  readonly #pending: readonly PendingMigration[];
  readonly #sites: readonly MigrationSite[];
  readonly #signal: AbortSignal;

  private constructor(pending: readonly PendingMigration[], sites: readonly MigrationSite[], signal: AbortSignal) {
    this.#pending = pending;
    this.#sites = sites;
    this.#signal = signal;
  }

  /** Undefined if the fleet has none. */
  static async find(sites: readonly DeployedSite[], signal: AbortSignal): Promise<LabMigrations | undefined> {
    const places = sites
      .map(({ member, cluster, fleet }) => ({ name: member.plan.name, cluster, fleet }))
      .filter(({ name, fleet }) => fleet.sites.some((site) => site.name === name))
      .map(({ name, cluster, fleet }): MigrationSite => ({ name, cluster, rendered: renderSite(fleet, name) }));
    const pending = await findPendingMigrations(places, signal);
    return pending.length === 0 ? undefined : new LabMigrations(pending, places, signal);
  }

  withoutPods(manifests: readonly Manifest[]): readonly Manifest[] {
    return withoutPodsOf(this.#pending, manifests);
  }

  async run(timeoutMs: number, onEvent: (text: string) => void): Promise<void> {
    const lines: string[] = [];
    const failure = await runMigrations(this.#pending, this.#sites, {
      clock: realClock,
      signal: this.#signal,
      timeoutMs,
      by: "holdfast lab up",
      logProgress: (site, text) => {
        lines.push(text);
        onEvent(`${site}: ${text}`);
      },
    });
    if (failure === undefined) return;
    throw new HoldfastError([{ code: "lab-site-failed", message: [failure, ...lines.slice(-1)].join("\n    ") }]);
  }
}
