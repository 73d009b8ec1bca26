import type { Fleet, Member } from "@holdfast/fleet";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import type { Contact } from "@holdfast/fleet/contacts";
import type { RuleText } from "../design-rules/index.ts";
import type { ObservedObjects } from "./observed-objects.ts";

/** A requirement for a live cluster. To add one, create `checks/<id>.ts` and add a line to registry.ts. Checks only evaluate what was observed. */
export interface ClusterCheck extends Pick<RuleText, "id" | "severity" | "asks" | "why"> {
  evaluate(cluster: ObservedCluster, fleet: Fleet, others: readonly ObservedCluster[]): Iterable<Violation>;
}

export interface ObservedCluster {
  readonly member: Member;
  /** The kubectl command for this cluster, for example `kubectl --context seattle`. */
  readonly kubectl: string;
  /** Desired objects at this site. */
  readonly manifests: readonly Manifest[];
  readonly version: string;
  /** Failing readiness checks of the API server. */
  readonly failing: readonly string[];
  /** Offset from the clock of the machine that runs the command. */
  readonly clock: { readonly offsetMs: number; readonly errorMs: number };
  /** Permissions that `apply` needs but the caller lacks, for example `patch Deployment in ratings`. */
  readonly denied: readonly string[];
  readonly objects: ObservedObjects;
  /** Results of connecting to other sites from this one; undefined if not tested. */
  readonly contacts?: readonly Contact[];
  /** Whether a test Service of type LoadBalancer got an address; undefined if not tested. */
  readonly givesAddresses?: boolean;
  /** Why the connections could not be tested. */
  readonly contactProblem?: string;
}

export interface Violation {
  /** Summary for decision makers, printed after the site's name. */
  readonly message: string;
  /** Instructions for engineers, with a command if possible. */
  readonly hint: string;
  readonly severity?: RuleText["severity"];
  /** Path in the fleet file; the site itself by default. */
  readonly path?: readonly (string | number)[];
}
