import type { Lease } from "@holdfast/failover/lease";
import type { PostgresqlStore, SiteName } from "@holdfast/fleet";
import type { Clock, Random } from "@holdfast/fleet/base";
import { FLEET_LABEL } from "@holdfast/fleet/cluster-objects";
import type { StoreStatus } from "@holdfast/fleet/stored-formats";
import type { Cluster, PeerClusters } from "@holdfast/kubernetes";
import type { AddressLookup, DatabaseConnector, Log } from "../../ports/index.ts";
import { Notifier } from "../notifier.ts";
import type { ControllerConfig } from "../config.ts";
import type { Leading } from "../leadership.ts";
import { following, repeat } from "../repeat.ts";
import type { Loop } from "../repeat.ts";
import { AgentClient } from "./agent-client.ts";
import { EndpointReconciler } from "./endpoint-reconciler.ts";
import { followPodAddress } from "./pod-addresses.ts";
import { RequestReconciler } from "./request-reconciler.ts";
import { CronRunReconciler } from "./cron-run-reconciler.ts";
import { StoreReconciler } from "./store-reconciler.ts";

export interface StorePorts {
  readonly clock: Clock;
  readonly random: Random;
  readonly cluster: Cluster;
  readonly peers: PeerClusters;
  readonly databases: DatabaseConnector;
  readonly lookup: AddressLookup;
  readonly leading: Leading;
  readonly log: Log;
}

const RETRY_MS = 500;
/** Until the pod is known and this replica is the leader, there is nothing to do. Both events trigger the loop. */
const IDLE_MS = 60_000;

/** All loops of one store at one site: lease and database, pod address, endpoints for writes, operator requests and cron jobs. */
export class StoreLoops {
  readonly #ports: StorePorts;
  readonly #store: StoreReconciler;
  readonly #agent: AgentClient;
  readonly #endpoints: EndpointReconciler;
  readonly #pod: { readonly namespace: string; readonly name: string; readonly labelSelector: string };
  readonly #requests: RequestReconciler;
  /** Absent if no cron job follows this store's primary. */
  readonly #cronRuns: CronRunReconciler | undefined;
  readonly #cronRunsChanged = new Notifier();
  readonly #endpointsChanged = new Notifier();
  readonly #requestsChanged = new Notifier();
  #podIsKnown = false;

  constructor({ fleet, site }: ControllerConfig, store: PostgresqlStore, ports: StorePorts, onChange: () => void) {
    this.#ports = ports;
    this.#agent = new AgentClient(fleet, store, site, ports);
    this.#store = new StoreReconciler(fleet, store, site, { ...ports, database: this.#agent }, () => {
      this.#endpointsChanged.notify();
      this.#requestsChanged.notify();
      onChange();
    });
    this.#requests = new RequestReconciler(fleet.objectives, store, site, this.#store, ports);
    this.#endpoints = new EndpointReconciler(fleet, store, site, this.#store, ports);
    const { namespace, cronJobStores = [] } = fleet.application;
    if (cronJobStores.includes(store.name))
      this.#cronRuns = new CronRunReconciler(namespace, store.name, this.#store, ports);
    this.#pod = {
      namespace: fleet.application.namespace,
      name: `${store.name}-0`,
      labelSelector: `app.kubernetes.io/name=${store.name},${FLEET_LABEL}=${fleet.name}`,
    };
  }

  status(): StoreStatus {
    return this.#store.status();
  }

  get name(): string {
    return this.#store.store.name;
  }

  /** The latest lease that is known to be decided. */
  get lease(): Lease | undefined {
    return this.#store.lease;
  }

  get isIsolated(): boolean {
    return this.#store.isIsolated;
  }

  get remotePrimary(): SiteName | undefined {
    return this.#store.remotePrimary;
  }

  /** Runs all loops now, for example because the leader of this site changed. */
  trigger(): void {
    this.#store.trigger();
    this.#endpointsChanged.notify();
    this.#requestsChanged.notify();
    this.#cronRunsChanged.notify();
  }

  async run(signal: AbortSignal): Promise<void> {
    const { cluster, clock, leading, log } = this.#ports;
    const endpoints: Loop = {
      name: `updating the endpoints of ${this.#store.store.name}`,
      retryMs: RETRY_MS,
      notifier: this.#endpointsChanged,
      reconcile: async (until) => {
        if (this.#podIsKnown && leading.isLeader) return await this.#endpoints.reconcile(this.#agent.podAddress, until);
        this.#endpoints.forget();
        return IDLE_MS;
      },
    };
    const onPod = (address: string | undefined) => {
      this.#podIsKnown = true;
      this.#agent.setPodAddress(address);
      this.#store.trigger();
      this.#endpointsChanged.notify();
    };
    const pod = following(
      `watching the pod ${this.#pod.name}`,
      (until, errors) => followPodAddress(cluster, this.#pod, onPod, until, errors),
      log,
    );
    const slice = following(
      `watching the endpoints of ${this.#store.store.name}`,
      (until, errors) => this.#endpoints.follow(() => this.#endpointsChanged.notify(), until, errors),
      log,
    );
    const requests: Loop = {
      name: `handling requests for ${this.#store.store.name}`,
      retryMs: RETRY_MS,
      notifier: this.#requestsChanged,
      reconcile: async (until) => (leading.isLeader ? this.#requests.reconcile(until) : IDLE_MS),
    };
    const requestWatch = following(
      `watching requests for ${this.#store.store.name}`,
      (until, errors) => this.#requests.follow(() => this.#requestsChanged.notify(), until, errors),
      log,
    );
    await Promise.all([
      this.#store.run(signal),
      repeat(requests, clock, log, signal),
      repeat(requestWatch, clock, log, signal),
      repeat(pod, clock, log, signal),
      repeat(endpoints, clock, log, signal),
      repeat(slice, clock, log, signal),
      ...this.#cronRunLoops().map((loop) => repeat(loop, clock, log, signal)),
    ]);
  }

  #cronRunLoops(): readonly Loop[] {
    const runs = this.#cronRuns;
    if (runs === undefined) return [];
    const { leading, log } = this.#ports;
    const name = `starting the cron jobs that follow ${this.#store.store.name}`;
    const reconcile = async (until: AbortSignal): Promise<number> =>
      leading.isLeader ? runs.reconcile(until) : IDLE_MS;
    const follow = following(
      `watching the cron jobs of ${this.#store.store.name}`,
      (until, errors) => runs.follow(() => this.#cronRunsChanged.notify(), until, errors),
      log,
    );
    return [{ name, retryMs: RETRY_MS, notifier: this.#cronRunsChanged, reconcile }, follow];
  }
}
