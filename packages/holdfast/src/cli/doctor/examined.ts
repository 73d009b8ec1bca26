import type { ObservedCluster } from "../../core/cluster-checks/index.ts";
import type { LostSite } from "../read-site-statuses.ts";
import type { Place } from "../site-clusters.ts";

export interface Examined {
  readonly place: Place;
  readonly observed?: ObservedCluster;
  /** The cluster could not be observed. */
  readonly lost?: LostSite;
}
