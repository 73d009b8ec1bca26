import type { PostgresqlStore, SiteName } from "@holdfast/fleet";
import type { LeasePolicy } from "./lease.ts";

/** Failover settings of one store at one site. All times are in milliseconds. */
export interface FailoverSettings extends LeasePolicy {
  readonly self: SiteName;
  /** True if commits wait for standbys. */
  readonly replicated: boolean;
  readonly failback: PostgresqlStore["failback"];
  readonly soakMs: number;
  readonly renewMs: number;
  /** Another site may take over a lease that hasn't been renewed for this long. */
  readonly ttlMs: number;
  /** Replaces `ttlMs` while no standby is in sync. No site could take over then, so an early expiry would only stop writes. */
  readonly aloneTtlMs: number;
  /** How long the primary's database may stay writable, measured from the start of the latest renewal. Shorter than `ttlMs`. */
  readonly holdMs: number;
  /** How long commits may wait for a standby that doesn't respond. */
  readonly graceMs: number;
  /** If the primary's database can't write for this long, its site gives up the lease so that a standby can take over. */
  readonly abdicateMs: number;
  /** If the primary's server can't run for this long and no standby is in sync, its site stops renewing the lease. An operator can then force a failover. */
  readonly stopRenewingAfterMs: number;
  /** How long an election waits for candidates that may have a later WAL position. */
  readonly reportMs: number;
  /** If a switchover takes longer than this, the old primary cancels it and continues. */
  readonly switchoverMs: number;
}

/** Candidates start elections this far apart, in order, so that two sites don't compete. */
export const CANDIDATE_STAGGER_MS = 150;

export function failoverSettings(store: PostgresqlStore, self: SiteName): FailoverSettings {
  const { renewMs, ttlMs, fenceMarginMs } = store.lease;
  return {
    self,
    sites: store.sites,
    replicated: store.durability === "replicated",
    requiresStandby: store.durability === "replicated" && store.whenAlone === "block",
    failback: store.failback,
    soakMs: store.soakMs,
    renewMs,
    ttlMs,
    aloneTtlMs: Math.max(10 * ttlMs, 10_000),
    holdMs: ttlMs - fenceMarginMs,
    graceMs: Math.min(2 * renewMs + fenceMarginMs, ttlMs),
    // Long enough for a killed server to restart, so that only a server that can't start causes a failover.
    abdicateMs: Math.max(2 * ttlMs, 2000),
    stopRenewingAfterMs: Math.max(10 * ttlMs, 30_000),
    reportMs: 2 * ttlMs,
    switchoverMs: Math.max(4 * ttlMs, 10_000),
  };
}
