import type { SiteState } from "./site-process.ts";
import type { TrafficFigures } from "./traffic-counter.ts";

/** Output of `holdfast lab status --format json`, also used by the live view. Times are in ISO 8601. */
export interface LabStatus {
  readonly fleet: string;
  readonly file: string;
  readonly supervisor: number;
  readonly phase: "starting" | "ready";
  readonly startedAt: string;
  /** Time from the command until everything was ready; undefined before. */
  readonly readyAfterMs?: number;
  /** Second octet of the address block that precedes the first site's. */
  readonly addressBlock: number;
  /** Settings that need a restart to change, by key in the fleet file. */
  readonly startedWith: Readonly<Record<string, readonly string[]>>;
  readonly url: string;
  readonly host: string;
  /** Sites to which the host name resolves now; empty if there are none. */
  readonly answeredBy: readonly string[];
  readonly sites: readonly SiteStatus[];
  readonly links: readonly LinkStatus[];
  readonly stores: readonly StoreStatus[];
  /** All requests through the gateway. */
  readonly traffic: TrafficFigures;
  /** Requests of the simulated user, if enabled. */
  readonly user?: TrafficFigures;
  /** Latest events, oldest first. */
  readonly events: readonly LabEventRecord[];
  /** Memory of all processes of the lab, in bytes (proportional set size). */
  readonly memoryBytes?: number;
}

export interface SiteStatus {
  readonly name: string;
  readonly role: "site" | "witness";
  readonly state: SiteState;
  readonly since: string;
  readonly ingress?: string;
  readonly kubeconfig: string;
  /** Folder with the site's logs and data. */
  readonly folder: string;
  readonly pods: readonly PodStatus[];
  /** This site's verdicts on all sites, by name. */
  readonly verdicts: Readonly<Record<string, string>>;
}

export interface PodStatus {
  readonly namespace: string;
  readonly name: string;
  readonly ready: boolean;
  /** "Running", or the reason why the pod isn't ("CrashLoopBackOff"). */
  readonly status: string;
  readonly restarts: number;
}

export interface LinkStatus {
  readonly between: readonly [string, string];
  readonly state: "up" | "cut";
}

export interface StoreStatus {
  readonly name: string;
  /** Primary according to the site with the newest register; during an election, the previous primary. */
  readonly primary?: string;
  readonly term?: number;
  readonly phase?: "serving" | "electing";
  /** TTL of the lease, while it is longer than in the fleet file. */
  readonly extendedTtlMs?: number;
  /** Standbys that could take over without data loss. */
  readonly syncStandbys: readonly string[];
  /** How the current primary was chosen. */
  readonly change?: { readonly kind: string; readonly from?: string; readonly reason: string; readonly at: string };
  /** The switchover in progress. */
  readonly switchover?: { readonly to: string; readonly reason: string };
  readonly sites: readonly {
    readonly site: string;
    readonly role: string;
    readonly lagBytes?: number;
    readonly streaming?: boolean;
  }[];
  /** Reported by the primary's site: `replicated`, `local-only` or `blocked`; `unknown` without a report. */
  readonly durability: string;
  readonly reason: string;
}

export interface LabEventRecord {
  readonly at: string;
  readonly text: string;
}
