import type { ComponentKind, SiteName } from "@holdfast/fleet";

/** What users and operators need from the fleet. Each capability depends on different components, so it has its own weak points. */
export const capabilities = ["serve-reads", "serve-writes", "fail-over", "deploy", "restore"] as const;
export type Capability = (typeof capabilities)[number];

/** A place in the fleet file. */
export type Path = readonly (string | number)[];

/** Predictions, calculated from the fleet file and from figures with a source. */
export interface FaultAnalysis {
  /** Failure domains and parts, with the assumptions for each. */
  readonly components: readonly FaultComponent[];
  /** One entry per capability, in the order of `capabilities`. */
  readonly capabilities: readonly CapabilityAnalysis[];
  /** IDs of components whose failure alone stops writes, but where an operator can restore writes before the repair. */
  readonly writesByHand: readonly string[];
  /** Remaining capacity after the failure of any one site, and any one host of a Hub. */
  readonly capacity: readonly CapacityAnalysis[];
  /** Duration and data loss of each failure. */
  readonly recovery: readonly RecoveryEstimate[];
}

export interface FaultComponent {
  /** Stable ID from the kind and names in the file, for example `link/orlando/seattle`. */
  readonly id: string;
  readonly kind: ComponentKind;
  /** Label for display, for example `the VPN between seattle and orlando`. */
  readonly label: string;
  /** Its source in the fleet file. */
  readonly path: Path;
  /** The site or witness that contains it; undefined if it is shared or between two sites. */
  readonly site?: SiteName;
  /** The component whose failure includes this one: a data centre for its sites, a site for its parts. */
  readonly within?: string;
  /** Number of identical components that fail independently, for example the workers on one host. */
  readonly count: number;
  /** The provider runs many instances and publishes an availability for the whole service, so users can't add a spare. */
  readonly distributed: boolean;
  readonly figures: ComponentFigures;
}

/** Values are per instance if the component has several. */
export interface ComponentFigures {
  /** Mean time from the end of a failure to the next (MTBF). */
  readonly mtbfMs: number;
  /** Mean time to repair (MTTR). */
  readonly mttrMs: number;
  /** Fraction of time that it is down, 0 to 1. */
  readonly unavailability: number;
  /** Source: published, measured or assumed, or the place in the fleet file. */
  readonly source: string;
}

export interface CapabilityAnalysis {
  readonly capability: Capability;
  /** Exact for the model and its figures, 0 to 1. Undefined if the fleet is too large. */
  readonly availability?: number;
  readonly downtimeMsPerYear?: number;
  /**
   * All minimal sets of at most `cutSetOrder` components whose failure ends the capability, smallest first. A repeated ID means several equal
   * components.
   */
  readonly cutSets: readonly (readonly string[])[];
  readonly cutSetOrder: number;
  /** Most important first, without components that make no difference. Empty without `availability`. */
  readonly importance: readonly Importance[];
}

/** Values are per instance if the component has several. */
export interface Importance {
  readonly id: string;
  /** How much more likely the capability fails while this component is down. */
  readonly birnbaum: number;
  /** Fraction of the capability's downtime that would disappear if this component (only one of several identical ones) never failed, 0 to 1. */
  readonly fussellVesely: number;
  /** The same share as downtime per year, summed for all identical components. */
  readonly downtimeMsPerYear: number;
}

export type LostPart =
  | { readonly kind: "site"; readonly site: SiteName }
  /** The Hub's host that runs the most nodes. */
  | { readonly kind: "host"; readonly site: SiteName; readonly host: number };

export interface CapacityAnalysis {
  readonly lost: LostPart;
  /** `unknown`: the file doesn't describe the cluster of a site that would get more load. */
  readonly fits: "yes" | "no" | "unknown";
  readonly shortages: readonly Shortage[];
  /** Sites of unknown size. */
  readonly unknownSites: readonly SiteName[];
}

export type CapacityResource =
  | "cpu"
  | "memory"
  | "nodes"
  | "replicas"
  | "cores quota"
  | "virtual machines quota"
  | "nodes per subscription"
  | "public addresses quota";

export interface Shortage {
  readonly site: SiteName;
  readonly resource: CapacityResource;
  readonly needed: number;
  readonly available: number;
  /** Unit of both numbers: `cores`, `GiB`, `nodes`, `addresses`. */
  readonly unit: string;
  readonly path: Path;
}

export type FaultKind =
  | "site-lost"
  | "data-centre-lost"
  | "database-lost"
  | "node-lost"
  | "control-plane-lost"
  | "link-cut"
  | "witness-lost"
  | "restore-from-backup";

export interface RecoveryEstimate {
  readonly fault: FaultKind;
  /** What fails, for example `site seattle`. */
  readonly lost: string;
  /** The store whose writes are interrupted; undefined if the application has none. */
  readonly store?: string;
  /** Time until users can read and write again. */
  readonly rto: RecoverySum;
  /** Period of acknowledged writes that may be lost. */
  readonly rpo: RecoverySum;
  /** False if the fleet can't recover automatically; then `needs` says what is required. */
  readonly automatic: boolean;
  /** Manual action or repair, whichever is faster. Undefined with `automatic`. */
  readonly needs?: "operator" | "repair" | "restore";
}

export interface RecoverySum {
  /** Consecutive steps that add up to `totalMs`. */
  readonly terms: readonly RecoveryTerm[];
  readonly totalMs: number;
  /** Steps that run in parallel and don't add to `totalMs`. */
  readonly meanwhile: readonly RecoveryTerm[];
  /** Undefined if the file has no objective, or none for this failure. */
  readonly objectiveMs?: number;
  readonly met?: boolean;
}

export interface RecoveryTerm {
  /** Description of the step, for example `the lease expires`. */
  readonly name: string;
  readonly ms: number;
  /** Source of the duration: a path in the fleet file, a measurement or an assumption. */
  readonly from: string;
}
