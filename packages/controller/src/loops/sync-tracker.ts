import { isInSync } from "@holdfast/failover/lease";
import type { Lease } from "@holdfast/failover/lease";
import type { SiteName } from "@holdfast/fleet";
import { elapsedMs, instant } from "@holdfast/fleet/base";
import type { Clock, Instant } from "@holdfast/fleet/base";

/** How long a site must be in sync again before users are sent there. Otherwise a flapping link would move them back and forth. */
const RETURN_MS = 5000;
/** Start time for sites that were already in sync when this controller started. */
const ALWAYS = instant(-Infinity);

interface StoreSync {
  readonly primary: SiteName;
  /** Sites that are in sync, and since when. */
  readonly inSyncSince: ReadonlyMap<SiteName, Instant>;
}

/**
 * Tracks which sites have the latest data of all stores, according to the leases. A site behind a broken link may respond to probes but can't
 * serve users, so traffic steering needs this in addition to health.
 */
export class SyncTracker {
  readonly #clock: Clock;
  readonly #sitesOf: ReadonlyMap<string, readonly SiteName[]>;
  readonly #stores = new Map<string, StoreSync>();

  /** `stores` lists only stores with synchronous replication. Without it, no standby is ever known to have the latest data. */
  constructor(stores: readonly { readonly name: string; readonly sites: readonly SiteName[] }[], clock: Clock) {
    this.#clock = clock;
    this.#sitesOf = new Map(stores.map(({ name, sites }) => [name, sites]));
  }

  get knowsAllLeases(): boolean {
    return this.#stores.size === this.#sitesOf.size;
  }

  /** Returns true if the sites in sync changed. */
  update(store: string, { primary, syncStandbys }: Lease): boolean {
    const sites = this.#sitesOf.get(store);
    if (!sites) return false;
    const before = this.#stores.get(store);
    const now = this.#clock.now();
    const inSync = sites.filter((site) => isInSync({ primary, syncStandbys }, site));
    if (before?.primary === primary && inSync.join(" ") === [...before.inSyncSince.keys()].join(" ")) return false;
    const since = (site: SiteName) => (before ? (before.inSyncSince.get(site) ?? now) : ALWAYS);
    this.#stores.set(store, { primary, inSyncSince: new Map(inSync.map((site) => [site, since(site)])) });
    return true;
  }

  /** Stores whose lease isn't known yet are ignored. */
  isInSync(site: SiteName): boolean {
    return this.#storesAt(site).every(
      (observed) => observed.primary === site || this.#untilReturnMs(observed, site) === 0,
    );
  }

  /** Returns the time until the next site counts as in sync, or undefined if none is about to. */
  nextChangeMs(): number | undefined {
    const waitsMs = [...this.#stores.values()].flatMap((observed) =>
      [...observed.inSyncSince.keys()].map((site) => this.#untilReturnMs(observed, site)),
    );
    const pending = waitsMs.filter((waitMs) => waitMs > 0);
    return pending.length === 0 ? undefined : Math.min(...pending);
  }

  #storesAt(site: SiteName): readonly StoreSync[] {
    return [...this.#stores].flatMap(([store, observed]) =>
      this.#sitesOf.get(store)?.includes(site) ? [observed] : [],
    );
  }

  #untilReturnMs({ inSyncSince }: StoreSync, site: SiteName): number {
    const since = inSyncSince.get(site);
    return since === undefined ? Infinity : Math.max(0, RETURN_MS - elapsedMs(since, this.#clock.now()));
  }
}
