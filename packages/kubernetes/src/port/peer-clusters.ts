import type { SiteName } from "@holdfast/fleet";
import type { Cluster } from "./cluster.ts";

/** Clients for the API servers of all voters, including this site's. */
export interface PeerClusters {
  /** Returns a cached client. Rejects with the ClusterError "refused" if there is no login for that site yet. */
  connect(voter: SiteName, signal: AbortSignal): Promise<Cluster>;
}
