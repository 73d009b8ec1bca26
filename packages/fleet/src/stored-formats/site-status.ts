import type { Manifest } from "../cluster-objects/index.ts";

/**
 * A controller's status: GET /v1/status, and the `status.json` of the ConfigMap `holdfast-status` in the namespace holdfast-system, so that it can also
 * be read with kubectl. Times are ISO 8601.
 */
export interface SiteStatus {
  readonly site: string;
  readonly role: "site" | "witness";
  /** This observer's own verdict on every site, by name. */
  readonly verdicts: Readonly<Record<string, SiteVerdict>>;
  /** Current DNS answers, by name. */
  readonly answers: Readonly<Record<string, readonly string[]>>;
  readonly stores: readonly StoreStatus[];
  /** Connection state of each other voter, by name. Older controllers omit this field. */
  readonly voters?: Readonly<Record<string, VoterContact>>;
  /** Members of MongoDB replica sets at this site. Absent if there are none. */
  readonly replicaSetMembers?: readonly ReplicaSetMember[];
}

/** The self-reported state of a MongoDB replica set member. MongoDB elects the primary, not holdfast. */
export interface ReplicaSetMember {
  readonly store: string;
  /** `host:port`, which identifies a member in its set. */
  readonly host: string;
  /** `other`: it runs, but is neither primary, secondary nor arbiter, for example while it copies the data. */
  readonly state: "primary" | "secondary" | "arbiter" | "other" | "unreachable";
  /** Reason if it is unreachable. */
  readonly reason?: string;
}

export interface VoterContact {
  readonly reached: boolean;
  /** Error message, or empty if the voter is reachable. */
  readonly reason: string;
  readonly since: string;
}

export interface SiteVerdict {
  readonly state: "up" | "down" | "unknown";
  /** Result of the probe that decided the verdict. */
  readonly reason: string;
  readonly since: string;
}

export interface StoreStatus {
  readonly name: string;
  /** Lease state, as this site last read it. Absent before the first read. `primary` may write while `phase` is serving. */
  readonly primary?: string;
  readonly term?: number;
  readonly phase?: "serving" | "electing";
  /** Role of this site's database, or `unreachable` if its agent doesn't respond. */
  readonly role: "primary" | "standby" | "fenced" | "starting" | "cloning" | "stopped" | "unreachable";
  /** Durability of new commits; reported by the primary only. `blocked`: commits wait until a standby has caught up. */
  readonly durability?: "replicated" | "local-only" | "blocked";
  /** Remaining lease time in milliseconds; reported by the primary only. */
  readonly leaseMs?: number;
  /** TTL of the lease in milliseconds, while late renewals have made it longer than `lease.ttl` in the fleet file. */
  readonly extendedTtlMs?: number;
  /** Standbys that have every acknowledged commit and could take over. */
  readonly syncStandbys: readonly string[];
  /** WAL lag of each standby in bytes; reported by the primary only. */
  readonly lag: Readonly<Record<string, number>>;
  /** True if this standby is streaming. */
  readonly streaming?: boolean;
  /** WAL position of this site's database, if known. */
  readonly position?: string;
  /** Folders on this site's volume with writes that no other server has. They are never deleted automatically. */
  readonly setAside?: readonly string[];
  /** Latest rotation state that this site's database has loaded (deploy/src/secrets). Absent before the first rotation. */
  readonly rotation?: string;
  /** The database server's certificate, with digests of it and of the trusted authorities. */
  readonly certificate?: {
    readonly id: string;
    readonly authorities: string;
    readonly expiresAt: string;
    readonly renewBy: string;
  };
  /** How the primary became primary, and when. */
  readonly change?: {
    readonly kind: "begun" | "failover" | "switchover" | "forced";
    readonly from?: string;
    readonly reason: string;
    readonly at: string;
    readonly request?: string;
  };
  /** When the primary last changed; absent until the register was read. */
  readonly since?: string;
  /** When commits stopped being replicated; reported by the primary. */
  readonly aloneSince?: string;
  /** The switchover in progress. */
  readonly switchover?: { readonly to: string; readonly reason: string };
  /** Describes the current problem, or is empty. */
  readonly reason: string;
}

/** The status as stored in the ConfigMap. */
export interface KeptStatus extends SiteStatus {
  /** Time of the write, on the controller's clock. It makes each write differ, so that the API server records its own timestamp: see `reportedAt`. */
  readonly writtenAt: string;
}

export const statusConfigMap = { namespace: "holdfast-system", name: "holdfast-status" } as const;
export const statusKey = "status.json";

/** Parses the status in a ConfigMap. Returns undefined if it is missing or invalid. */
export function statusIn(configMap: Manifest | undefined): SiteStatus | undefined {
  const text = (configMap?.["data"] as Readonly<Record<string, string>> | undefined)?.[statusKey];
  if (text === undefined) return undefined;
  try {
    const status = JSON.parse(text) as Partial<SiteStatus>;
    return status.verdicts && Array.isArray(status.stores) ? (status as SiteStatus) : undefined;
  } catch {
    return undefined;
  }
}

/** A controller writes its status every 10 s. Three missed writes mean that it is down or can't reach its API server. */
export const SILENT_AFTER_MS = 30_000;

/** Returns when the API server last stored the status, in Unix milliseconds on its own clock. The status's age depends on no other clock. */
export function reportedAt(configMap: Manifest): number {
  const entries = (configMap.metadata["managedFields"] ?? []) as readonly { readonly time?: string }[];
  return Math.max(...entries.map(({ time = "" }) => Date.parse(time) || 0), 0);
}
