import type { Verdict } from "@holdfast/failover/health";
import type { PostgresqlStore, SiteName } from "@holdfast/fleet";
import type { Clock, Random } from "@holdfast/fleet/base";
import type { SiteStatus } from "@holdfast/fleet/stored-formats";
import type { Cluster, PeerClusters } from "@holdfast/kubernetes";
import type {
  AddressLookup,
  DatabaseConnector,
  HttpAnswer,
  Log,
  MongodbReader,
  NameServer,
  Prober,
} from "../ports/index.ts";
import { Notifier } from "./notifier.ts";
import type { ControllerConfig } from "./config.ts";
import { SyncTracker } from "./sync-tracker.ts";
import { HealthTracker } from "./health-tracker.ts";
import { Leadership } from "./leadership.ts";
import { ProbeCounter, renderMetrics } from "./metrics.ts";
import { observeSite, probeTarget } from "./observe-site.ts";
import { VoterWatch } from "./register/voter-watch.ts";
import { repeat } from "./repeat.ts";
import type { Loop } from "./repeat.ts";
import { ReplicaSetWatch } from "./replica-set-watch.ts";
import { readStoredStatus, StatusReporter } from "./status-reporter.ts";
import { Steering } from "./steering.ts";
import { observeLease } from "./store/observe-lease.ts";
import { StoreLoops } from "./store/store-loops.ts";

/** The controller's external dependencies. `nameServer` is absent if another provider serves DNS. */
export interface ControllerPorts {
  /** Unique among the site's controllers: the pod's name. */
  readonly identity: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly cluster: Cluster;
  readonly peers: PeerClusters;
  readonly prober: Prober;
  readonly databases: DatabaseConnector;
  readonly lookup: AddressLookup;
  readonly nameServer?: NameServer;
  /** Absent in simulations, which have no MongoDB. */
  readonly mongodb?: MongodbReader;
  readonly log: Log;
}

/** How long startup waits for the stored status, and then for the leases. DNS answers must not depend on a slow API server. */
const RESTORE_MS = 2000;
const RETRY_MS = 500;
/** Idle interval. Changes trigger the loops immediately. */
const IDLE_MS = 60_000;

/**
 * One replica of the controller at a site or at the witness. It consists of independent loops that share only observed state. All replicas answer DNS;
 * only the leader changes databases, leases and the status.
 */
export class Controller {
  readonly #config: ControllerConfig;
  readonly #ports: ControllerPorts;
  readonly #health: HealthTracker;
  readonly #probes = new ProbeCounter();
  readonly #steering: Steering | undefined;
  readonly #sync: SyncTracker;
  readonly #leadership: Leadership;
  readonly #stores: readonly StoreLoops[];
  readonly #leaseObservers: readonly Loop[];
  readonly #voters: VoterWatch;
  readonly #replicaSets: ReplicaSetWatch;
  readonly #statusChanged = new Notifier();
  readonly #steeringChanged = new Notifier();
  /** Time from which this replica reports ready, even if it hasn't read the leases yet. */
  #readyAt = Infinity;

  constructor(config: ControllerConfig, ports: ControllerPorts) {
    const { fleet, site: self } = config;
    const { clock, log } = ports;
    this.#config = config;
    this.#ports = ports;
    this.#steering = ports.nameServer && new Steering(fleet, ports.nameServer, log);
    const sites = fleet.sites.map((site) => site.name);
    this.#health = new HealthTracker(sites, fleet.traffic.probe, clock, (site, { verdict, reason }) => {
      const level = verdict === "up" ? "info" : "warn";
      log[level](`${site} is ${verdict}`, { reason });
      this.#steer();
      this.#statusChanged.notify();
    });
    const stores = fleet.stores.filter((store): store is PostgresqlStore => store.engine === "postgresql");
    const replicated = stores.filter(({ durability }) => durability === "replicated");
    this.#sync = new SyncTracker(replicated, clock);
    const isHere = ({ sites: homes }: PostgresqlStore) => homes.includes(self);
    this.#leadership = new Leadership(ports.identity, ports, () => {
      for (const store of this.#stores) store.trigger();
      this.#statusChanged.notify();
    });
    const storePorts = { ...ports, leading: this.#leadership };
    this.#stores = stores
      .filter(isHere)
      .map((store) => new StoreLoops(config, store, storePorts, () => this.#onStoreChange()));
    this.#voters = new VoterWatch(fleet, self, ports, () => this.#statusChanged.notify());
    this.#replicaSets = new ReplicaSetWatch(fleet, self, ports.mongodb, () => this.#statusChanged.notify());
    const elsewhere = replicated.filter((store) => !isHere(store));
    this.#leaseObservers = elsewhere.map(({ name }) =>
      observeLease(name, self, ports, (lease) => {
        if (this.#sync.update(name, lease)) this.#steeringChanged.notify();
      }),
    );
  }

  /** Resolves after the signal aborts and all loops have stopped. */
  async run(signal: AbortSignal): Promise<void> {
    await this.#restore(signal);
    this.#steer();
    this.#readyAt = this.#ports.clock.now() + RESTORE_MS;
    const { clock, log, cluster } = this.#ports;
    const reporter = new StatusReporter(cluster, clock, () => this.status());
    const report: Loop = {
      name: "writing the status",
      retryMs: RETRY_MS,
      notifier: this.#statusChanged,
      reconcile: async (until) => {
        if (this.#leadership.isLeader) return await reporter.reconcile(until);
        reporter.forget();
        return IDLE_MS;
      },
    };
    const steer: Loop = {
      name: "steering",
      retryMs: RETRY_MS,
      notifier: this.#steeringChanged,
      reconcile: () => {
        // Read this before steering. Otherwise a site that catches up in between would be missed until the next iteration.
        const waitMs = this.#sync.nextChangeMs() ?? IDLE_MS;
        this.#steer();
        return Promise.resolve(waitMs);
      },
    };
    await Promise.all([
      ...this.#config.fleet.sites.map((site) => this.#observe(site, signal)),
      ...this.#stores.map((store) => store.run(signal)),
      ...[
        report,
        steer,
        ...this.#leaseObservers,
        ...this.#leadership.loops,
        ...this.#voters.loops,
        ...this.#replicaSets.loops,
      ].map((loop) => repeat(loop, clock, log, signal)),
    ]);
    await this.#leadership.release();
  }

  status(): SiteStatus {
    return {
      site: this.#config.site,
      role: this.#config.role,
      verdicts: this.#health.verdicts(),
      answers: this.#steering?.answers() ?? {},
      stores: this.#stores.map((store) => store.status()),
      voters: this.#voters.contacts(),
      ...(this.#replicaSets.members.length > 0 && { replicaSetMembers: this.#replicaSets.members }),
    };
  }

  /** Handles HTTP requests from kubelets, Prometheus and people inside the cluster. No response contains a secret. */
  handle(path: string): HttpAnswer | undefined {
    const plain = (status: number, body: string) => ({ status, contentType: "text/plain; charset=utf-8", body });
    switch (path) {
      case "/livez":
        return plain(200, "ok\n");
      case "/readyz":
        return this.#isReady() ? plain(200, "ok\n") : plain(503, "not answering yet\n");
      case "/metrics": {
        const body = renderMetrics(this.status(), this.#probes, this.#ports.nameServer?.counts() ?? []);
        return { status: 200, contentType: "text/plain; version=0.0.4; charset=utf-8", body };
      }
      case "/v1/status":
        return { status: 200, contentType: "application/json", body: `${JSON.stringify(this.status())}\n` };
      default:
        return undefined;
    }
  }

  /** Without the leases, DNS answers may include a site that is out of sync. */
  #isReady(): boolean {
    return this.#readyAt !== Infinity && (this.#sync.knowsAllLeases || this.#ports.clock.now() >= this.#readyAt);
  }

  #onStoreChange(): void {
    for (const { name, lease } of this.#stores) if (lease) this.#sync.update(name, lease);
    this.#steeringChanged.notify();
    this.#statusChanged.notify();
  }

  #steer(): void {
    const answersChanged = this.#steering?.follow(
      (site) => this.#verdictOn(site),
      (site) => this.#sync.isInSync(site),
    );
    if (answersChanged) this.#statusChanged.notify();
  }

  /**
   * Adjusts this observer's verdict, because a failed probe may mean that this site is the one that is disconnected.
   *
   * - If this site can't reach a majority of the voters, it treats itself as down and failed sites as unknown, so that DNS sends users to the other sites.
   * - If this site is out of sync but the lease of the primary's site is being renewed, the primary is alive and only the link between the two is
   *   broken. Then the primary's site is unknown, not down.
   */
  #verdictOn(site: SiteName): Verdict {
    const verdict = this.#health.verdictOn(site);
    const { site: self } = this.#config;
    if (this.#stores.some((store) => store.isIsolated)) {
      if (site === self) return "down";
      return verdict === "down" ? "unknown" : verdict;
    }
    const mayBeAlive = this.#stores.some(({ remotePrimary }) => remotePrimary === site) && !this.#sync.isInSync(self);
    return verdict === "down" && mayBeAlive ? "unknown" : verdict;
  }

  async #observe(site: ControllerConfig["fleet"]["sites"][number], signal: AbortSignal): Promise<void> {
    const { fleet, site: self } = this.#config;
    const target = probeTarget(fleet, self, site);
    if (!target) return;
    const onSample = (sample: Parameters<ProbeCounter["record"]>[1]) => {
      this.#probes.record(site.name, sample);
      this.#health.record(site.name, sample);
    };
    const { intervalMs } = fleet.traffic.probe;
    await observeSite(target, () => this.#health.probeIntervalMs(site.name, intervalMs), this.#ports, onSample, signal);
  }

  /** Restores the stored verdicts, so that a restart of this pod doesn't change DNS answers. */
  async #restore(signal: AbortSignal): Promise<void> {
    const { clock, cluster, log } = this.#ports;
    const cancelRead = new AbortController();
    const reading = readStoredStatus(cluster, cancelRead.signal).catch((error: unknown) => {
      log.warn("starting without the last status", { reason: error instanceof Error ? error.message : String(error) });
      return undefined;
    });
    const stored = await Promise.race([reading, clock.sleep(RESTORE_MS, signal)]);
    cancelRead.abort();
    if (!stored) return;
    this.#health.restore(stored.verdicts);
  }
}
