import { setMaxListeners } from "node:events";
import { readFileSync } from "node:fs";
import { onTestFinished } from "vitest";
import { Controller, StoreReconciler } from "@holdfast/controller";
import type { ReplicaState } from "@holdfast/controller/ports";
import { parseFleet } from "@holdfast/fleet";
import type { Fleet, PostgresqlStore, SiteName } from "@holdfast/fleet";
import { unwrap } from "@holdfast/fleet/base";
import type { Random } from "@holdfast/fleet/base";
import type { KeptStatus, SiteStatus } from "@holdfast/fleet/stored-formats";
import { ClusterError } from "@holdfast/kubernetes";
import type { Cluster, PeerClusters } from "@holdfast/kubernetes";
import {
  SimulatedCluster,
  SimulatedDatabase,
  SimulatedDatabases,
  SimulatedNameServer,
  SimulatedProber,
  VirtualClock,
} from "@holdfast/simulator";

const file = new URL("../../examples/ratings/holdfast.yaml", import.meta.url);
export const fleet = unwrap(parseFleet(readFileSync(file, "utf8"), "holdfast.yaml"));
export const store = fleet.stores[0] as PostgresqlStore;
export const host = "www.ratings.example";
export const seattle = { ingress: "192.0.2.10", peering: "10.10.0.10", data: "10.10.0.12" };
export const portland = { ingress: "198.51.100.10", peering: "10.20.0.10", data: "10.20.0.12" };
const dataHosts: Readonly<Record<string, string>> = { seattle: seattle.data, portland: portland.data };

/** Returns multiples of 1/1024, so that computed times are exact and no wait is too short to advance the clock. */
function inSteps(seed = 1): Random {
  let state = seed;
  return {
    next: () => {
      state = (state * 16_807) % 2_147_483_647;
      return Math.floor((state / 2_147_483_647) * 1024) / 1024;
    },
  };
}

/** Two sites and a witness with a clock that the test advances and links that it can cut. */
export class SmallFleet {
  readonly clock = new VirtualClock();
  readonly fleet: Fleet;
  readonly seattle: Place;
  readonly portland: Place;
  readonly boise: Place;
  readonly random: Random;
  readonly #cuts = new Set<string>();

  private constructor(of: Fleet, random: Random) {
    this.fleet = of;
    this.random = random;
    this.seattle = new Place("seattle", "site", this);
    this.portland = new Place("portland", "site", this);
    this.boise = new Place("boise", "witness", this);
  }

  get places(): readonly Place[] {
    return [this.seattle, this.portland, this.boise];
  }

  /** Creates the three clusters, and starts the requested controllers. */
  static async with(names: readonly string[], { of = fleet, random = inSteps() } = {}): Promise<SmallFleet> {
    const made = new SmallFleet(of, random);
    for (const place of made.places) await place.prepare();
    for (const name of names) made.place(name).start();
    await made.clock.advance(1000);
    return made;
  }

  place(name: string): Place {
    const found = this.places.find((place) => place.name === name);
    if (!found) throw new Error(`no place is called ${name}`);
    return found;
  }

  /** Cuts all connections between two places, to their API servers and databases. */
  cut(a: string, b: string): void {
    this.#cuts.add(`${a} ${b}`).add(`${b} ${a}`);
  }

  /** Cuts connections in one direction only, for example because a credential is missing. */
  cutFrom(a: string, b: string): void {
    this.#cuts.add(`${a} ${b}`);
  }

  heal(): void {
    this.#cuts.clear();
  }

  joins(a: string, b: string): boolean {
    return !this.#cuts.has(`${a} ${b}`);
  }

  async stop(): Promise<void> {
    for (const place of this.places) await place.stop();
  }
}

/** One controller of a place. */
export interface Replica {
  readonly controller: Controller;
  /** Simulates SIGTERM. */
  stop(): Promise<void>;
  /** Simulates SIGKILL: the controller stops without any cleanup. */
  kill(): void;
  /** Simulates SIGSTOP. Returns a function that lets the controller continue. */
  pause(): () => void;
}

interface Life {
  isOver: boolean;
  /** Set while the process is paused. */
  resumed?: Promise<void>;
}

/** Wraps a port for a process that may be killed or paused. A killed one sends no requests, and neither receives responses. */
function endingWith<T extends object>(life: Readonly<Life>, port: T): T {
  const never = new Promise<never>(() => undefined);
  return new Proxy(port, {
    get: (target, name) => {
      const member: unknown = Reflect.get(target, name, target);
      if (typeof member !== "function") return member;
      return (...args: readonly unknown[]) => {
        if (life.isOver) return never;
        const answer: unknown = Reflect.apply(member, target, args);
        if (!(answer instanceof Promise)) return answer;
        return answer.then((value: unknown) => (life.isOver ? never : (life.resumed?.then(() => value) ?? value)));
      };
    },
  });
}

/** A site or the witness, with its cluster, controllers and optional database. */
export class Place {
  readonly name: string;
  readonly cluster: SimulatedCluster;
  readonly prober: SimulatedProber;
  readonly names = new SimulatedNameServer();
  readonly databases = new SimulatedDatabases();
  readonly database: SimulatedDatabase;
  readonly log: string[] = [];
  readonly #role: "site" | "witness";
  readonly #all: SmallFleet;
  #controllers: readonly Replica[] = [];
  #started = 0;

  constructor(name: string, role: "site" | "witness", all: SmallFleet) {
    this.name = name;
    this.#role = role;
    this.#all = all;
    const { clock } = all;
    const ids = inSteps(1 + name.length * 7);
    this.cluster = new SimulatedCluster({ now: () => clock.wallTime().getTime(), random: () => ids.next() });
    this.prober = new SimulatedProber(clock);
    this.database = new SimulatedDatabase("agent-token", clock);
    this.database.replicas = () => this.#replicas();
  }

  get clock(): VirtualClock {
    return this.#all.clock;
  }

  async prepare(): Promise<void> {
    for (const name of ["holdfast-system", "holdfast-registers", "ratings"]) {
      await this.cluster.apply({ apiVersion: "v1", kind: "Namespace", metadata: { name } });
    }
    const secret = { name: "ratings-db-system", namespace: "ratings" };
    await this.cluster.apply({
      apiVersion: "v1",
      kind: "Secret",
      metadata: secret,
      stringData: { "agent-token": "agent-token", "ca.crt": "" },
    });
    if (this.#role === "site") await this.placePod("127.1.1.1");
    for (const address of [seattle.ingress, seattle.peering, portland.ingress, portland.peering]) {
      this.prober.behaviours.set(address, "healthy");
    }
  }

  /** Creates the database's pod with its status, like a kubelet. */
  async placePod(address: string): Promise<void> {
    const labels = { "app.kubernetes.io/name": "ratings-db", "holdfast.dev/fleet": "ratings" };
    const metadata = { name: "ratings-db-0", namespace: "ratings", labels };
    const spec = { containers: [{ name: "postgres", image: "postgres" }] };
    await this.cluster.apply({ apiVersion: "v1", kind: "Pod", metadata, spec });
    const pod = this.cluster.store.findKind("v1", "Pod")!;
    const key = { type: pod, namespace: "ratings", name: "ratings-db-0" };
    this.cluster.store.patch(key, "merge", { status: { phase: "Running", podIP: address } }, { subresource: "status" });
    this.databases.byHost.clear();
    this.databases.byHost.set(address, this.database);
  }

  get replicas(): readonly Replica[] {
    return this.#controllers;
  }

  /** Starts another controller. `identity`: name of its pod, which stays the same after a restart. */
  start(identity = `${this.name}-${(this.#started += 1)}`): Replica {
    const stop = new AbortController();
    // Every loop adds an abort listener.
    setMaxListeners(0, stop.signal);
    const { clock, random } = this.#all;
    const life: Life = { isOver: false };
    const mortal = <T extends object>(port: T): T => endingWith(life, port);
    const controller = new Controller(
      { site: this.name as SiteName, role: this.#role, fleet: this.#all.fleet },
      {
        identity,
        clock: mortal(clock),
        random,
        cluster: mortal(this.cluster),
        peers: { connect: async (voter) => mortal(await this.peers.connect(voter, stop.signal)) },
        prober: mortal(this.prober),
        databases: { connect: (address) => mortal(this.databases.connect(address)) },
        lookup: { lookup: (name) => Promise.resolve(name) },
        nameServer: this.names,
        log: { info: (message) => this.log.push(message), warn: (message) => this.log.push(`! ${message}`) },
      },
    );
    const running = controller.run(stop.signal);
    const leave = () => (this.#controllers = this.#controllers.filter((each) => each !== replica));
    const replica: Replica = {
      controller,
      stop: async () => {
        leave();
        stop.abort();
        await running;
      },
      kill: () => {
        leave();
        life.isOver = true;
      },
      pause: () => {
        let resume: () => void;
        life.resumed = new Promise((resolve) => (resume = resolve));
        return () => {
          delete life.resumed;
          resume();
        };
      },
    };
    this.#controllers = [...this.#controllers, replica];
    return replica;
  }

  async stop(): Promise<void> {
    await Promise.all(this.#controllers.map((replica) => replica.stop()));
  }

  /** Simulates an outage of the whole place until `return` is called. */
  async vanish(): Promise<void> {
    this.cluster.reachable = false;
    this.database.answering = false;
    await this.stop();
  }

  /** Ends the outage, as after a power loss: data on disk is kept, and a former primary starts fenced. */
  return(): void {
    this.cluster.reachable = true;
    this.database.answering = true;
    this.database.restart();
    this.start(`${this.name}-1`);
  }

  /** Clients for the voters, as this site reaches them. */
  get peers(): PeerClusters {
    return { connect: (voter) => Promise.resolve(this.#reach(this.#all.place(voter))) };
  }

  /** Returns a second store reconciler of the same site, which doesn't run its loops. Tests use it to make requests. */
  keeper(): StoreReconciler {
    const { clock, random, fleet: of } = this.#all;
    const log = { info: () => undefined, warn: () => undefined };
    return new StoreReconciler(of, store, this.name as SiteName, {
      clock,
      random,
      peers: this.peers,
      database: this.database,
      log,
    });
  }

  answers(): string {
    return this.names.addressesOf(host).join(" ");
  }

  status(): SiteStatus {
    return JSON.parse(this.page("/v1/status"));
  }

  store(): SiteStatus["stores"][number] {
    return this.status().stores[0]!;
  }

  page(path: string): string {
    return this.#controllers[0]?.controller.handle(path)?.body ?? "";
  }

  async kept(): Promise<KeptStatus | undefined> {
    const reference = { apiVersion: "v1", kind: "ConfigMap", namespace: "holdfast-system", name: "holdfast-status" };
    const object = await this.cluster.get(reference);
    return object && JSON.parse((object["data"] as Record<string, string>)["status.json"] ?? "{}");
  }

  async endpoint(): Promise<unknown> {
    const reference = {
      apiVersion: "discovery.k8s.io/v1",
      kind: "EndpointSlice",
      namespace: "ratings",
      name: "ratings-db-rw-primary",
    };
    const slice = (await this.cluster.get(reference)) as
      { endpoints: { addresses: string[] }[]; ports: { port: number }[] } | undefined;
    return slice?.endpoints.map(({ addresses }) => `${addresses[0]}:${slice.ports[0]?.port}`).join();
  }

  /** Returns the standbys that stream from here: those that have this upstream, can reach it and are running. */
  #replicas(): readonly ReplicaState[] {
    const { position } = this.database;
    const follows = ({ name, database }: Place) =>
      database.answering &&
      database.role === "standby" &&
      database.upstream === dataHosts[this.name] &&
      this.#all.joins(name, this.name);
    return this.#all.places.filter(follows).map(({ name, database }) => {
      // Replication has no delay.
      database.position = position;
      return { name, state: "streaming", syncState: "sync", flushPosition: position, lagBytes: 0 };
    });
  }

  #reach({ name, cluster }: Place): Cluster {
    const ask = <T>(act: () => Promise<T>) =>
      this.#all.joins(this.name, name) ? act() : Promise.reject(new ClusterError("unreachable", "the link is cut"));
    return {
      get: (reference, signal) => ask(() => cluster.get(reference, signal)),
      create: (manifest, signal) => ask(() => cluster.create(manifest, signal)),
      replace: (manifest, signal) => ask(() => cluster.replace(manifest, signal)),
      delete: (reference, signal) => ask(() => cluster.delete(reference, signal)),
      apply: (manifest, signal) => ask(() => cluster.apply(manifest, signal)),
      list: (query, signal) => ask(() => cluster.list(query, signal)),
      follow: (query, onChange, signal, onError) => ask(() => cluster.follow(query, onChange, signal, onError)),
    };
  }
}

/** Starts a fleet that stops when the test ends. */
export async function fleetWith(...how: Parameters<typeof SmallFleet.with>): Promise<SmallFleet> {
  const made = await SmallFleet.with(...how);
  onTestFinished(() => made.stop());
  return made;
}

export async function placeAt(site: string): Promise<Place> {
  // Disable jitter, so that probe times are predictable.
  return (await fleetWith([site], { random: { next: () => 0 } })).place(site);
}
