import { isNewer, versionOf, trackLease } from "@holdfast/failover/lease";
import type { Lease, LeaseAge } from "@holdfast/failover/lease";
import type { Reading } from "@holdfast/failover/quorum";
import { elapsedMs, instant } from "@holdfast/fleet/base";
import type { Instant } from "@holdfast/fleet/base";

/**
 * This site's view of a store's lease. Only a decided lease may determine the database's role: a database refuses lower terms than the highest it has
 * received, so a term that was never decided would make it refuse the decided one.
 */
export class LeaseView {
  #decided: Lease | undefined;
  #age: LeaseAge | undefined;
  /** The newest observed lease, decided or not. An undecided one only shows that another site is alive. */
  #newest: { readonly lease: Lease; readonly since: Instant } | undefined;

  /** The latest lease that is known to be decided. */
  get lease(): Lease | undefined {
    return this.#decided;
  }

  /** Age of the decided lease. It starts again when a newer lease is observed, even if that one isn't decided. */
  get age(): LeaseAge | undefined {
    const [watch, newest] = [this.#age, this.#newest];
    return watch && newest && { ...watch, unchangedSince: instant(Math.max(watch.unchangedSince, newest.since)) };
  }

  /** Returns how long the lease has been unchanged, as observed by this site. */
  unchangedForMs(now: Instant): number {
    const { age } = this;
    return age ? elapsedMs(age.unchangedSince, now) : Infinity;
  }

  /**
   * Records a decided lease, and returns true if it is new. `at` is when the response arrived: a slow request can return a renewal that began after the
   * request did, and counting from an earlier time would allow a takeover while that renewal is valid.
   */
  decided(lease: Lease, at: Instant): boolean {
    this.#recordNewest(lease, at);
    const known = this.#decided;
    // A lease with the same numbers but a different stamp is new: the earlier one was lost before it was decided.
    if (known && (isNewer(known, lease) || versionOf(known) === versionOf(lease))) return false;
    this.#decided = lease;
    const newest = this.#newest;
    const isNewest = newest !== undefined && versionOf(newest.lease) === versionOf(lease);
    this.#age = trackLease(this.#age, lease, isNewest ? newest.since : at);
    return true;
  }

  /** Records the result of a read that arrived at `at`. Returns true if it contains a new decided lease. */
  read(reading: Reading<Lease>, at: Instant): boolean {
    if (reading.kind === "decided") return this.decided(reading.register.value, at);
    if (reading.kind === "undecided") this.#observe(reading.register.value, at);
    return false;
  }

  /** Records a lease from this site's own voter. Returns "read" if the term or phase is new, so that all voters should be read. */
  observed(lease: Lease, at: Instant): "known" | "read" {
    this.#observe(lease, at);
    const known = this.#decided;
    return known && lease.term === known.term && lease.phase === known.phase ? "known" : "read";
  }

  /** StoreRegister changes only decided values. So if a lease has been renewed, everything in it except the renewal number is decided. */
  #observe(lease: Lease, at: Instant): void {
    if (lease.renewal > 0) this.decided(lease, at);
    else this.#recordNewest(lease, at);
  }

  #recordNewest(lease: Lease, at: Instant): void {
    if (!this.#newest || isNewer(lease, this.#newest.lease)) this.#newest = { lease, since: at };
  }
}
