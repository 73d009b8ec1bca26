import { readFileSync } from "node:fs";
import { rotateSecrets, supplySecrets } from "@holdfast/deploy/secrets";
import type {
  RotateSecretsOptions,
  SecretsSite,
  SuppliedSecrets,
  SupplySecretsOptions,
} from "@holdfast/deploy/secrets";
import { membersOf, parseFleet } from "@holdfast/fleet";
import type { Fleet, PostgresqlStore } from "@holdfast/fleet";
import { instant, unwrap } from "@holdfast/fleet/base";
import type { Cluster, KubernetesObject, Manifest, ObjectReference } from "@holdfast/kubernetes";
import { SimulatedCluster } from "@holdfast/simulator";

const file = new URL("../../../examples/ratings/holdfast.yaml", import.meta.url);
export const ratings = unwrap(parseFleet(readFileSync(file, "utf8"), "holdfast.yaml"));

/** Simulates a killed command, which makes no further writes. */
export class Killed extends Error {}

/** The clusters of a fleet, empty at first, with an API server that fills the tokens of service accounts. */
export class FleetClusters {
  readonly fleet: Fleet;
  readonly clusters: ReadonlyMap<string, SimulatedCluster>;
  readonly unreachable = new Set<string>();
  writes = 0;
  /** Wall time of the machine that runs the commands. */
  wallMs = 0;
  #randoms = 0;

  constructor(fleet: Fleet = ratings) {
    this.fleet = fleet;
    let seed = 1;
    const environment = { now: () => 0, random: () => (seed = (seed * 16807) % 2147483647) / 2147483647 };
    this.clusters = new Map(membersOf(fleet).map(({ name }) => [name, new SimulatedCluster(environment)]));
  }

  /** Runs the command, and kills it just before write number `killAt`. */
  supply(options: Partial<SupplySecretsOptions> = {}, killAt = Infinity): Promise<SuppliedSecrets> {
    return supplySecrets(this.sites(killAt), { ...this.#ports, ...options });
  }

  rotate(options: Partial<RotateSecretsOptions>, killAt = Infinity): Promise<void> {
    const stores = this.fleet.stores.filter((store): store is PostgresqlStore => store.engine === "postgresql");
    const defaults = { stores, scope: "all", logins: true, stepTimeoutMs: 1, logProgress: () => undefined } as const;
    return rotateSecrets(this.sites(killAt), { ...this.#ports, ...defaults, ...options });
  }

  readonly #ports = {
    clock: { now: () => instant(0), wallTime: () => new Date(this.wallMs), sleep: () => this.pass() },
    signal: new AbortController().signal,
    chooseServerName: () => Promise.resolve(undefined),
    random: () => `random-${++this.#randoms}`,
  };

  /** Simulates cluster activity while a command waits. */
  pass: () => Promise<void> = () => Promise.resolve();
  /** Called after each write. */
  onWrite: () => Promise<void> = () => Promise.resolve();

  sites(killAt = Infinity): readonly SecretsSite[] {
    let left = killAt;
    const write = async <T>(act: () => Promise<T>): Promise<T> => {
      left -= 1;
      if (left <= 0) throw new Killed();
      this.writes += 1;
      const result = await act();
      await this.onWrite();
      return result;
    };
    return membersOf(this.fleet).map(({ name }) => {
      const cluster = this.clusters.get(name);
      if (cluster === undefined || this.unreachable.has(name)) return { name, fleet: this.fleet, cluster: undefined };
      const watched = {
        get: cluster.get.bind(cluster),
        list: cluster.list.bind(cluster),
        apply: (manifest: Manifest) => write(async () => this.#fill(cluster, await cluster.apply(manifest))),
        create: (manifest: Manifest) => write(() => cluster.create(manifest)),
        replace: (manifest: Manifest) => write(() => cluster.replace(manifest)),
        delete: (reference: ObjectReference) => write(() => cluster.delete(reference)),
      } as Partial<Cluster> as Cluster;
      return { name, fleet: this.fleet, cluster: watched };
    });
  }

  async #fill(cluster: SimulatedCluster, object: KubernetesObject): Promise<KubernetesObject> {
    if (object["type"] !== "kubernetes.io/service-account-token" || object["data"] !== undefined) return object;
    const data = { token: btoa(`token-${++this.#randoms}`), "ca.crt": btoa("PEM") };
    // Two commands may apply it at once; the API server fills it once.
    return await cluster.replace({ ...object, data }).catch(() => object);
  }

  /** A Secret's values as text. */
  async secret(site: string, namespace: string, name: string): Promise<Readonly<Record<string, string>> | undefined> {
    const secret = await this.clusters.get(site)?.get({ apiVersion: "v1", kind: "Secret", namespace, name });
    if (secret === undefined) return undefined;
    const data = (secret["data"] ?? {}) as Readonly<Record<string, string>>;
    return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, atob(value)]));
  }
}
