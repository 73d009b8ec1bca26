import { elapsedMs } from "@holdfast/fleet/base";
import type { Clock, Instant } from "@holdfast/fleet/base";
import { statusConfigMap, statusIn, statusKey } from "@holdfast/fleet/stored-formats";
import type { KeptStatus, SiteStatus } from "@holdfast/fleet/stored-formats";
import type { Cluster } from "@holdfast/kubernetes";

/**
 * The status is written at least this often, even without changes, so that readers can tell that a controller runs. Values that change all the time, such
 * as lag, are updated only at this interval; other changes are written immediately. This puts as much load on the API server as the heartbeat of one node.
 */
const HEARTBEAT_MS = 10_000;
/** Delay that combines several changes into one write. */
const BATCH_MS = 500;

/** Reads the status that this controller stored before a restart. Undefined if there is none. */
export async function readStoredStatus(cluster: Cluster, signal: AbortSignal): Promise<SiteStatus | undefined> {
  return statusIn(await cluster.get({ apiVersion: "v1", kind: "ConfigMap", ...statusConfigMap }, signal));
}

/** Writes the status to a ConfigMap, for `holdfast status`, the lab and the next start of this controller. */
export class StatusReporter {
  readonly #cluster: Cluster;
  readonly #clock: Clock;
  readonly #status: () => SiteStatus;
  #written = "";
  #writtenAt: Instant | undefined;

  constructor(cluster: Cluster, clock: Clock, status: () => SiteStatus) {
    this.#cluster = cluster;
    this.#clock = clock;
    this.#status = status;
  }

  /** Call this when another replica becomes the leader. If this one leads again, it writes the status even without changes. */
  forget(): void {
    this.#written = "";
  }

  async reconcile(signal: AbortSignal): Promise<number> {
    const status = this.#status();
    const stores = status.stores.map((store) => ({ ...store, lag: {}, leaseMs: undefined, position: undefined }));
    const facts = JSON.stringify({ ...status, stores });
    const isDue = this.#writtenAt === undefined || elapsedMs(this.#writtenAt, this.#clock.now()) >= HEARTBEAT_MS;
    if (facts === this.#written && !isDue) return BATCH_MS;
    const labels = { "app.kubernetes.io/managed-by": "holdfast-controller" };
    const metadata = { ...statusConfigMap, labels };
    const text = JSON.stringify({ ...status, writtenAt: this.#clock.wallTime().toISOString() } satisfies KeptStatus);
    await this.#cluster.apply({ apiVersion: "v1", kind: "ConfigMap", metadata, data: { [statusKey]: text } }, signal);
    this.#written = facts;
    this.#writtenAt = this.#clock.now();
    return BATCH_MS;
  }
}
