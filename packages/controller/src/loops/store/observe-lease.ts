import { isNewer } from "@holdfast/failover/lease";
import type { Lease } from "@holdfast/failover/lease";
import type { SiteName } from "@holdfast/fleet";
import type { PeerClusters } from "@holdfast/kubernetes";
import type { Log } from "../../ports/index.ts";
import { followOwnVoter } from "../register/own-voter.ts";
import { following } from "../repeat.ts";
import type { Loop } from "../repeat.ts";

/**
 * Watches the lease of a store that has no data at this member, for example at the witness. It reads only the member's own voter, so the lease may be
 * undecided or stale. Use it only to choose between healthy sites for DNS answers, never for decisions about the primary.
 */
export function observeLease(
  store: string,
  self: SiteName,
  { peers, log }: { readonly peers: PeerClusters; readonly log: Log },
  onLease: (lease: Lease) => void,
): Loop {
  let newest: Lease | undefined;
  const reportUnlessStale = (lease: Lease) => {
    if (newest && isNewer(newest, lease)) return;
    newest = lease;
    onLease(lease);
  };
  return following(
    `watching the lease of ${store}`,
    (signal, errors) => followOwnVoter(peers, self, store, reportUnlessStale, signal, errors),
    log,
  );
}
