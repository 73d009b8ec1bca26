import type { ObservedCluster } from "@holdfast/check/cluster-checks";
import type { LostSite } from "../../fleet/read-site-statuses.ts";
import type { Place } from "../../fleet/site-clusters.ts";

export interface Examined {
  readonly place: Place;
  readonly observed?: ObservedCluster;
  /** The cluster could not be observed. */
  readonly lost?: LostSite;
}
