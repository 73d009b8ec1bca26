import { elapsedMs, instant } from "@holdfast/fleet/base";
import type { Clock, Instant } from "@holdfast/fleet/base";
import { CONTROLLER_NAME, SYSTEM_NAMESPACE } from "@holdfast/fleet/cluster-objects";
import { ClusterError } from "@holdfast/kubernetes";
import type { Cluster, KubernetesObject, Manifest } from "@holdfast/kubernetes";
import type { Log } from "../ports/index.ts";
import { Notifier } from "./notifier.ts";
import { following } from "./repeat.ts";
import type { Loop } from "./repeat.ts";

/** The leader renews its Lease this often. */
const RENEW_MS = 2000;
/** A Lease expires if it is unchanged for this long. The registers reveal a failed leader much earlier: see `challenge`. */
const EXPIRES_MS = 7000;
/** A replica becomes active if its API server doesn't respond for this long. */
const FIRST_READ_TIMEOUT_MS = 1000;
const RELEASE_TIMEOUT_MS = 1000;
const RETRY_MS = 200;

const LEASE = { apiVersion: "coordination.k8s.io/v1", kind: "Lease" } as const;
const PLACE = { namespace: SYSTEM_NAMESPACE, name: CONTROLLER_NAME } as const;

/** The part of `Leadership` that the store loops need. */
export interface Leading {
  /** True if this replica is the site's active controller. */
  readonly isLeader: boolean;
  /** Takes over because the site's leader missed a deadline. */
  challenge(reason: string): void;
}

/** Leadership of a controller without a second replica: it is always the leader. */
export const ALONE: Leading = { isLeader: true, challenge: () => undefined };

/**
 * Elects the replica that renews leases, configures databases and handles operator requests at this site. All replicas probe sites and answer DNS.
 *
 * The election only avoids duplicate work; safety doesn't depend on it. Two active replicas are safe: the register accepts a change only on top of the
 * value that was read, and an agent refuses requests with an older term or revision. So a replica that can't determine the leader becomes active.
 */
export class Leadership implements Leading {
  readonly #identity: string;
  readonly #ports: { readonly clock: Clock; readonly cluster: Cluster; readonly log: Log };
  readonly #onChange: () => void;
  readonly #notifier = new Notifier();
  readonly #startedAt: Instant;
  /** The last observed Lease object; null if it doesn't exist. */
  #lease: KubernetesObject | null | undefined;
  #changedAt: Instant = instant(-Infinity);
  #renewedAt: Instant = instant(-Infinity);
  #challenge: string | undefined;
  #isLeader = false;

  /** `identity` is unique among the site's replicas: the pod's name. */
  constructor(
    identity: string,
    ports: { readonly clock: Clock; readonly cluster: Cluster; readonly log: Log },
    onChange: () => void,
  ) {
    this.#identity = identity;
    this.#ports = ports;
    this.#onChange = onChange;
    this.#startedAt = ports.clock.now();
  }

  get isLeader(): boolean {
    return this.#isLeader;
  }

  challenge(reason: string): void {
    if (this.#isLeader) return;
    this.#challenge = reason;
    // Don't wait for the Lease: the API server may have failed together with the leader.
    this.#setLeader(true, reason);
    this.#notifier.notify();
  }

  get loops(): readonly Loop[] {
    const { cluster, log } = this.#ports;
    const query = { ...LEASE, namespace: PLACE.namespace, fieldSelector: `metadata.name=${PLACE.name}` };
    return [
      {
        name: "choosing this site's leading controller",
        retryMs: RETRY_MS,
        notifier: this.#notifier,
        reconcile: (signal) => this.#reconcile(signal),
      },
      following(
        "following this site's leading controller",
        (signal, errors) =>
          cluster.follow(
            query,
            ([lease]) => {
              errors.resolve();
              this.#recordLease(lease ?? null);
              this.#notifier.notify();
            },
            signal,
            (error) => errors.report(error),
          ),
        log,
      ),
    ];
  }

  /** Releases the Lease, so that the other replica takes over immediately. Call it after this replica has stopped its loops. */
  async release(): Promise<void> {
    if (!this.#isLeader || !this.#lease) return;
    this.#setLeader(false, "this controller is stopping");
    const late = new AbortController();
    const { clock, cluster } = this.#ports;
    const done = new AbortController();
    void clock.sleep(RELEASE_TIMEOUT_MS, done.signal).then(() => late.abort());
    await cluster.replace(withHolder(this.#lease, "", clock), late.signal).catch(() => undefined);
    done.abort();
  }

  async #reconcile(signal: AbortSignal): Promise<number> {
    const { clock } = this.#ports;
    const now = clock.now();
    if (this.#lease === undefined) {
      const remainingMs = FIRST_READ_TIMEOUT_MS - elapsedMs(this.#startedAt, now);
      if (remainingMs > 0) return remainingMs;
      this.#setLeader(true, "the API server doesn't respond");
      return RENEW_MS;
    }
    const holder = holderOf(this.#lease);
    if (holder === this.#identity) {
      this.#setLeader(true, "it holds the Lease");
      const remainingMs = RENEW_MS - elapsedMs(this.#renewedAt, now);
      return remainingMs > 0 ? remainingMs : this.#take(signal);
    }
    const remainingMs = EXPIRES_MS - elapsedMs(this.#changedAt, now);
    const reason = this.#challenge ?? (holder === "" ? "there is no leader" : undefined);
    if (reason === undefined && remainingMs > 0) {
      this.#setLeader(false, `${holder} is the leader`);
      return remainingMs;
    }
    return this.#take(signal, reason ?? `${holder} hasn't renewed its Lease`);
  }

  async #take(signal: AbortSignal, reason = ""): Promise<number> {
    const { clock, cluster } = this.#ports;
    const lease = this.#lease;
    try {
      const claimed = withHolder(lease ?? { ...LEASE, metadata: PLACE }, this.#identity, clock);
      this.#recordLease(await (lease ? cluster.replace(claimed, signal) : cluster.create(claimed, signal)));
    } catch (error) {
      const isLost = error instanceof ClusterError && (error.code === "conflict" || error.code === "not-found");
      // The watch delivers the conflicting change.
      if (isLost) return RETRY_MS;
      signal.throwIfAborted();
      this.#setLeader(true, "the API server doesn't respond");
      throw error;
    }
    this.#challenge = undefined;
    this.#renewedAt = clock.now();
    this.#setLeader(true, reason);
    return RENEW_MS;
  }

  #recordLease(lease: KubernetesObject | null): void {
    const before = this.#lease?.metadata["resourceVersion"];
    if (lease?.metadata["resourceVersion"] !== before || this.#lease === undefined)
      this.#changedAt = this.#ports.clock.now();
    this.#lease = lease;
  }

  #setLeader(isLeader: boolean, reason: string): void {
    if (isLeader === this.#isLeader) return;
    this.#isLeader = isLeader;
    this.#ports.log.info(isLeader ? "leading this site" : "standing by", { reason });
    this.#onChange();
  }
}

function holderOf(lease: KubernetesObject | null): string {
  return (lease?.["spec"] as { readonly holderIdentity?: string } | undefined)?.holderIdentity ?? "";
}

/** https://kubernetes.io/docs/concepts/architecture/leases/ */
function withHolder(lease: Manifest, holderIdentity: string, clock: Clock): Manifest {
  // MicroTime has six fractional digits.
  const renewTime = clock.wallTime().toISOString().replace("Z", "000Z");
  return { ...lease, spec: { holderIdentity, leaseDurationSeconds: EXPIRES_MS / 1000, renewTime } };
}
