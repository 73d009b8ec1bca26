import type { Clock } from "@holdfast/fleet/base";
import { ROLLOUT_LEASE, SYSTEM_NAMESPACE } from "@holdfast/fleet/cluster-objects";
import { ClusterError } from "@holdfast/kubernetes";
import type { DeploymentTarget, KubernetesObject } from "@holdfast/kubernetes";

/** Another command is changing the site, or has changed it since the plan was made. */
export class RolloutConflict extends Error {
  constructor(message: string) {
    super(message);
    this.name = "RolloutConflict";
  }
}

export interface RolloutLock {
  /** Aborts when the lock is lost, with a RolloutConflict if another command took it, or a ClusterError if the site doesn't respond. */
  readonly lost: AbortSignal;
  release(): Promise<void>;
}

const reference = {
  apiVersion: "coordination.k8s.io/v1",
  kind: "Lease",
  namespace: SYSTEM_NAMESPACE,
  name: ROLLOUT_LEASE,
};
const RENEW_MS = 2_000;
/** A rollout makes the API server busy, so a renewal may take a while. The lease duration allows for two attempts. */
const RENEW_TIMEOUT_MS = 5_000;
const DURATION_MS = 15_000;

interface LeaseSpec {
  readonly holderIdentity?: string;
  readonly renewTime?: string;
}

/**
 * Locks a site, so that two commands can't change it at the same time. It doesn't compare clocks of different machines: if the holder doesn't renew the
 * lock during the lease's whole duration as measured here, the lock is taken over. Rejects with RolloutConflict as soon as the holder renews it.
 */
export async function lockRollout(
  cluster: DeploymentTarget,
  holder: string,
  clock: Clock,
  signal: AbortSignal,
): Promise<RolloutLock> {
  let held = await take(cluster, holder, clock, signal);
  const [stop, lost] = [new AbortController(), new AbortController()];
  const renewing = (async () => {
    let renewedAt = clock.now();
    for (;;) {
      await clock.sleep(RENEW_MS, stop.signal);
      if (stop.signal.aborted) return;
      const renewed = leaseOf(held, holder, clock);
      try {
        held = await renew(cluster, renewed);
        renewedAt = clock.now();
      } catch (error) {
        const isTaken = error instanceof ClusterError && ["conflict", "not-found"].includes(error.code);
        if (!isTaken && clock.now() - renewedAt < DURATION_MS - RENEW_MS - RENEW_TIMEOUT_MS) continue;
        lost.abort(
          isTaken
            ? new RolloutConflict("another command has taken the rollout lock")
            : new ClusterError("unreachable", "the cluster no longer responds, and the rollout lock will expire"),
        );
        return;
      }
    }
  })();
  return {
    lost: lost.signal,
    release: async () => {
      stop.abort();
      await renewing;
      // If the release fails, the lock expires.
      if (!lost.signal.aborted) await cluster.delete(reference, AbortSignal.timeout(RENEW_MS)).catch(() => undefined);
    },
  };
}

/** Renews the lock. If the response of an earlier renewal was lost, the version has changed but the lock is still ours. */
async function renew(cluster: DeploymentTarget, lease: KubernetesObject): Promise<KubernetesObject> {
  const signal = AbortSignal.timeout(RENEW_TIMEOUT_MS);
  try {
    return await cluster.replace(lease, signal);
  } catch (error) {
    if (!(error instanceof ClusterError && error.code === "conflict")) throw error;
    const live = await cluster.get(reference, signal);
    const isOurs = live !== undefined && specOf(live)?.holderIdentity === specOf(lease)?.holderIdentity;
    if (!isOurs) throw error;
    return live;
  }
}

function specOf(lease: KubernetesObject | undefined): LeaseSpec | undefined {
  return lease?.["spec"] as LeaseSpec | undefined;
}

async function take(
  cluster: DeploymentTarget,
  holder: string,
  clock: Clock,
  signal: AbortSignal,
): Promise<KubernetesObject> {
  const seenAt = clock.now();
  let seen: LeaseSpec | undefined;
  for (;;) {
    const live = await cluster.get(reference, signal);
    const spec = specOf(live);
    if (seen !== undefined && spec !== undefined && spec.renewTime !== seen.renewTime)
      throw new RolloutConflict(`${spec.holderIdentity ?? "another command"} is changing the site now`);
    seen ??= spec;
    if (live === undefined || clock.now() - seenAt >= DURATION_MS) {
      try {
        const lease = leaseOf(live, holder, clock);
        return await (live === undefined ? cluster.create(lease, signal) : cluster.replace(lease, signal));
      } catch (error) {
        if (!(error instanceof ClusterError && error.code === "conflict")) throw error;
        // Another command took the lock first. The next attempt shows if it is still running.
      }
    }
    await clock.sleep(RENEW_MS / 4, signal);
    signal.throwIfAborted();
  }
}

function leaseOf(live: KubernetesObject | undefined, holder: string, clock: Clock): KubernetesObject {
  const { apiVersion, kind, name, namespace } = reference;
  const { resourceVersion } = live?.metadata ?? {};
  // MicroTime has six fractional digits.
  const now = clock.wallTime().toISOString().replace("Z", "000Z");
  return {
    apiVersion,
    kind,
    metadata: { name, namespace, ...(resourceVersion !== undefined && { resourceVersion }) },
    spec: { holderIdentity: holder, leaseDurationSeconds: DURATION_MS / 1000, renewTime: now },
  };
}
