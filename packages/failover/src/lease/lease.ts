import type { SiteName } from "@holdfast/fleet";

/**
 * The lease of a store: which site may write, and which sites may take over. The voters decide it by majority (failover/src/quorum), and the role of
 * every database follows from it (desired-role.ts).
 *
 * Two invariants make a failover lossless. They hold at all times:
 *   A. Every site in `syncStandbys` has every commit that was acknowledged in this term or an earlier one.
 *   B. The primary acknowledges a commit only after all sites in `syncStandbys` and `joining` have flushed it to disk.
 *
 * B holds because the agent configures the database with this list, and refuses requests with an older `revision`. A holds because a standby enters
 * `syncStandbys` only after commits wait for it and it has received everything written before that (transition `admit`). To remove a
 * standby, the register drops it first; only then does the database stop waiting for it. So A never outlives B.
 */
export interface Lease {
  /** Increases with every election. It is the fencing token: databases refuse requests with an older term. */
  readonly term: number;
  /** Increases with every change except renewals. A new term doesn't reset it. */
  readonly revision: number;
  /** Increases with every renewal of the same revision. While it changes, the primary's controller is alive. */
  readonly renewal: number;
  /**
   * Unique ID of the proposal that wrote this value. If only one voter accepted a value and then lost it, the next proposal reuses its term, revision
   * and renewal. Without this ID, a site that saw the lost value would mistake the new one for a lease that hasn't been renewed.
   */
  readonly stamp?: string;
  readonly phase: "serving" | "electing";
  /** The site that may write. During an election: the previous primary. */
  readonly primary: SiteName;
  readonly syncStandbys: readonly SiteName[];
  /** Standbys that commits wait for, but that may still lack older commits. The value is the revision in which each one joined. */
  readonly joining: Readonly<Record<string, number>>;
  /** True once the store has held data. From then on an empty disk means data loss, not a new store. */
  readonly established: boolean;
  /** How long other sites wait before they take over. Default: the value in the fleet file. See adaptive-ttl.ts. */
  readonly ttlMs?: number;
  /** A shorter TTL that the database uses first, from revision `since`. Other sites use it only after the database does. */
  readonly shortening?: { readonly ttlMs: number; readonly since: number };
  /** Set during an election. */
  readonly election?: Election;
  /** A requested switchover that hasn't started. */
  readonly switchover?: SwitchoverRequest;
  /** How the current primary was chosen. */
  readonly change: PrimaryChange;
  /** When commits began to be stored at only one site. Wall time of the primary's site, for display. */
  readonly aloneSince?: string;
  /**
   * Sites that may lack acknowledged commits, and since when. Used to estimate the data loss if an operator forces a failover to one of them. `aloneSince`
   * isn't enough: with three sites, one may fall behind long before the other does.
   */
  readonly behindSince?: Readonly<Record<string, string>>;
}

export interface Election {
  /** The previous primary gave up its lease, but may still be writable. Candidates wait for one TTL before they report. */
  readonly awaitsExpiry?: true;
  /** Sites that may win the election. Except in a forced failover, each has every acknowledged commit. */
  readonly candidates: readonly SiteName[];
  /** WAL position of each candidate, reported after its database was fenced, so it can't receive more from the older term. */
  readonly reports: Readonly<Record<string, string>>;
  readonly kind: PrimaryChange["kind"];
  /** The target of a switchover. It wins unless another candidate has a later WAL position. */
  readonly preferred?: SiteName;
  readonly reason: string;
  /** ID of the operator request that caused the election, if any. */
  readonly request?: string;
}

export interface SwitchoverRequest {
  readonly to: SiteName;
  readonly request: string;
  readonly reason: string;
}

export interface PrimaryChange {
  /** `forced`: an operator accepted data loss. */
  readonly kind: "begun" | "failover" | "switchover" | "forced";
  readonly from?: SiteName;
  readonly reason: string;
  /** Wall time of the site that decided it, for display. */
  readonly at: string;
  readonly request?: string;
}

export type Durability = "replicated" | "local-only" | "blocked";

/** Returns the durability of new commits under this lease. */
export function durabilityOf({ syncStandbys, joining }: Pick<Lease, "syncStandbys" | "joining">): Durability {
  if (syncStandbys.length > 0) return "replicated";
  return Object.keys(joining).length > 0 ? "blocked" : "local-only";
}

/** Settings from the fleet file that lease transitions depend on. */
export interface LeasePolicy {
  /** In order of preference as primary. */
  readonly sites: readonly SiteName[];
  /** True: block commits rather than acknowledge one that is on a single site. */
  readonly requiresStandby: boolean;
}

/** Creates the lease of a new store. The first site in the fleet file becomes primary. */
export function firstLease({ sites, requiresStandby }: LeasePolicy, at: string): Lease {
  const [primary, ...others] = sites;
  if (primary === undefined) throw new Error("a store has at least one site");
  return {
    term: 1,
    revision: 1,
    renewal: 0,
    phase: "serving",
    primary,
    syncStandbys: [],
    joining: requiresStandby ? Object.fromEntries(others.slice(0, 1).map((site) => [site, 1])) : {},
    established: false,
    ...(!requiresStandby && { aloneSince: at }),
    behindSince: Object.fromEntries(others.map((site) => [site, at])),
    change: { kind: "begun", reason: "unchanged since the store was created", at },
  };
}

/** Returns the standbys that the primary's commits wait for. */
export function awaitedStandbys({
  syncStandbys,
  joining,
}: Pick<Lease, "syncStandbys" | "joining">): readonly SiteName[] {
  return [...syncStandbys, ...(Object.keys(joining) as SiteName[])];
}

/** True if the site has every acknowledged commit, so it can serve reads without stale data and take over without loss. */
export function isInSync({ primary, syncStandbys }: Pick<Lease, "primary" | "syncStandbys">, site: SiteName): boolean {
  return site === primary || syncStandbys.includes(site);
}

/** Identifies one version of the lease. Every renewal changes it, so a lease with an unchanged version isn't being renewed. */
export function versionOf({ term, revision, renewal, stamp }: Lease): string {
  return `${term}.${revision}.${renewal}${stamp === undefined ? "" : ` ${stamp}`}`;
}

/** True if `a` was written after `b`. */
export function isNewer(a: Lease, b: Lease): boolean {
  return a.term - b.term > 0 || (a.term === b.term && (a.revision - b.revision || a.renewal - b.renewal) > 0);
}
