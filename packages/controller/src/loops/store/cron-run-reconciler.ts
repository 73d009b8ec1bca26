import type { SiteName } from "@holdfast/fleet";
import { elapsedMs } from "@holdfast/fleet/base";
import type { Clock, Instant } from "@holdfast/fleet/base";
import { FOLLOWS_PRIMARY_LABEL, referenceTo } from "@holdfast/fleet/cluster-objects";
import type { Cluster, KubernetesObject } from "@holdfast/kubernetes";
import type { Log } from "../../ports/index.ts";
import type { ErrorLog } from "../error-log.ts";

/** The state of the store that decides whether a run of a cron job may start. */
export interface PrimaryView {
  /** True if this site's database is primary and its lease is valid. */
  readonly writable: boolean;
  /** Another site that is primary and renews its lease. */
  readonly remotePrimary: SiteName | undefined;
  /** `unchangedMs`: how long ago the lease was last renewed. */
  readonly requestContext: { readonly unchangedMs: number };
}

const IDLE_MS = 60_000;
/** Poll interval while a run is suspended, for example during a failover. */
const POLL_MS = 250;

/**
 * Starts cron jobs only at the site of the store's primary. Kubernetes creates each run as a suspended Job at every site of the store. The primary's site
 * starts its Job. Another site deletes its Job once it has seen the primary elsewhere renew its lease after the run was due. During a failover the Jobs
 * stay suspended, so no run is lost. Without a running controller, no run starts.
 */
export class CronRunReconciler {
  readonly #namespace: string;
  readonly #store: string;
  readonly #view: PrimaryView;
  readonly #ports: { readonly clock: Clock; readonly cluster: Cluster; readonly log: Log };
  /** Suspended runs, by UID, with the time when they were first seen. */
  #waiting: ReadonlyMap<string, { readonly job: KubernetesObject; readonly since: Instant }> = new Map();
  /** A lease looks renewed when it is first read, so only later changes count. */
  #leaseKnownAt: Instant | undefined;

  constructor(
    namespace: string,
    store: string,
    view: PrimaryView,
    ports: { readonly clock: Clock; readonly cluster: Cluster; readonly log: Log },
  ) {
    this.#namespace = namespace;
    this.#store = store;
    this.#view = view;
    this.#ports = ports;
  }

  follow(onChange: () => void, signal: AbortSignal, errors: ErrorLog): Promise<void> {
    const { cluster, clock } = this.#ports;
    const labelSelector = `${FOLLOWS_PRIMARY_LABEL}=${this.#store}`;
    return cluster.follow(
      { apiVersion: "batch/v1", kind: "Job", namespace: this.#namespace, labelSelector },
      (jobs) => {
        errors.resolve();
        const now = clock.now();
        this.#waiting = new Map(
          jobs.filter(isSuspended).map((job) => {
            const uid = String(job.metadata["uid"]);
            return [uid, { job, since: this.#waiting.get(uid)?.since ?? now }];
          }),
        );
        onChange();
      },
      signal,
      (error) => errors.report(error),
    );
  }

  async reconcile(signal: AbortSignal): Promise<number> {
    const { cluster, clock, log } = this.#ports;
    for (const { job, since } of this.#waiting.values()) {
      const reference = referenceTo(job);
      const now = clock.now();
      const { writable, remotePrimary, requestContext } = this.#view;
      if (writable) {
        const { name, namespace } = job.metadata;
        const metadata = { name, ...(namespace !== undefined && { namespace }) };
        await cluster.apply({ apiVersion: "batch/v1", kind: "Job", metadata, spec: { suspend: false } }, signal);
        log.info(`starting the job ${name}: this site is the primary of ${this.#store}`);
      } else if (remotePrimary !== undefined) {
        this.#leaseKnownAt ??= now;
        const watchedMs = Math.min(elapsedMs(since, now), elapsedMs(this.#leaseKnownAt, now));
        if (requestContext.unchangedMs < watchedMs) await cluster.delete(reference, signal);
      }
    }
    return this.#waiting.size === 0 ? IDLE_MS : POLL_MS;
  }
}

function isSuspended({ spec, metadata }: KubernetesObject): boolean {
  return (spec as { readonly suspend?: boolean }).suspend === true && metadata["deletionTimestamp"] === undefined;
}
