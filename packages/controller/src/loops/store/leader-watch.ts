import {
  candidatesOf,
  isDownWithoutStandby,
  takeoverDelayMs,
  versionOf,
  withCurrentTtl,
} from "@holdfast/failover/lease";
import type { FailoverSettings, Lease } from "@holdfast/failover/lease";
import { elapsedMs } from "@holdfast/fleet/base";
import type { Clock, Instant } from "@holdfast/fleet/base";
import type { DatabaseReconciler } from "./database-reconciler.ts";
import { isServing } from "./lease-client.ts";
import type { LeaseClient } from "./lease-client.ts";

/** Detects from a store's lease and database that this site's leading controller has failed. Its Kubernetes Lease would show that only seconds later. */
export class LeaderWatch {
  readonly #settings: FailoverSettings;
  readonly #leases: LeaseClient;
  readonly #database: DatabaseReconciler;
  readonly #clock: Clock;
  /** When this replica last acted as leader, and on which version of the lease. */
  #lastLed: { readonly at: Instant; readonly version: string } | undefined;
  /** The latest term, and when this replica first saw it as a follower. */
  #seen: { readonly term: number; readonly at: Instant } | undefined;
  #checkedTerm = 0;

  constructor(settings: FailoverSettings, leases: LeaseClient, database: DatabaseReconciler, clock: Clock) {
    this.#settings = settings;
    this.#leases = leases;
    this.#database = database;
    this.#clock = clock;
  }

  /** Call this after each pass in which this replica was the leader. */
  recordOwnTurn(): void {
    const { lease } = this.#leases.view;
    this.#lastLed = lease && { at: this.#clock.now(), version: versionOf(lease) };
  }

  /** Returns how long the lease may be unchanged before the leader counts as failed. */
  overdueMs(lease: Lease): number {
    const { self, holdMs } = withCurrentTtl(this.#settings, lease);
    if (isServing(lease, self)) return holdMs / 2;
    return candidatesOf(lease).includes(self) ? takeoverDelayMs(lease, this.#settings) + holdMs / 2 : Infinity;
  }

  couldTakeoverHelp(lease: Lease): boolean {
    const { self, renewMs } = this.#settings;
    // The leader lets this lease expire on purpose.
    if (isServing(lease, self) && isDownWithoutStandby(lease, this.#database.state)) return false;
    if (this.#lastLed?.version !== versionOf(lease)) return true;
    // This replica has already tried. It tries again if it can reach a majority, because its successor may have failed too.
    return this.#leases.registerError === "" && elapsedMs(this.#lastLed.at, this.#clock.now()) >= renewMs;
  }

  /**
   * True, at most once per term, if the leader hasn't passed a new term to the database in time. After another site has taken over, the lease is
   * renewed again, so this is the only sign of a failed leader. The site's clients can't reach the new primary until it is replaced.
   */
  async hasMissedTerm(lease: Lease, signal: AbortSignal): Promise<boolean> {
    const { term } = lease;
    const now = this.#clock.now();
    if (this.#seen?.term !== term) this.#seen = { term, at: now };
    const isBehind = (): boolean => (this.#database.state?.term ?? term) < term;
    const isDue = elapsedMs(this.#seen.at, now) >= this.#settings.holdMs / 2;
    if (!isDue || this.#checkedTerm === term || !isBehind()) return false;
    // A follower's view of the database may be a second old.
    const { seenAt } = this.#database;
    await this.#database.observe(signal);
    // The request failed or timed out, so try again in the next pass.
    if (this.#database.seenAt === seenAt) return false;
    this.#checkedTerm = term;
    return isBehind();
  }
}
