import type { Lease } from "@holdfast/failover/lease";
import type { SiteName } from "@holdfast/fleet";
import { REGISTER_NAMESPACE } from "@holdfast/fleet/cluster-objects";
import type { PeerClusters } from "@holdfast/kubernetes";
import type { ErrorLog } from "../error-log.ts";
import { REGISTER_LABEL, stateOf } from "./register-object.ts";

/** Watches the lease that this site's own voter has accepted. This avoids polling the other voters. The lease may not be decided yet. */
export async function followOwnVoter(
  peers: PeerClusters,
  self: SiteName,
  store: string,
  onLease: (lease: Lease) => void,
  signal: AbortSignal,
  errors: ErrorLog,
): Promise<void> {
  const cluster = await peers.connect(self, signal);
  const labelSelector = `${REGISTER_LABEL}=${store}`;
  await cluster.follow(
    { apiVersion: "v1", kind: "ConfigMap", namespace: REGISTER_NAMESPACE, labelSelector },
    (objects) => {
      errors.resolve();
      for (const object of objects) {
        try {
          const { accepted } = stateOf<Lease>(object);
          if (accepted) onLease(accepted.register.value);
        } catch (error) {
          errors.report(error);
        }
      }
    },
    signal,
    (error) => errors.report(error),
  );
}
