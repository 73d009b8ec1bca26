import type { DatabaseControl, DesiredDatabase } from "@holdfast/controller/ports";
import { failoverRules } from "@holdfast/failover/lease";
import type { evaluateRequest, FailoverRules } from "@holdfast/failover/lease";
import type { Fleet, PostgresqlStore, SiteName } from "@holdfast/fleet";
import type { Cluster } from "@holdfast/kubernetes";
import { startStoreReconciler } from "@holdfast/simulator";
import type { AgentRules, SitePorts, StartSite } from "@holdfast/simulator";

/** A bug to inject: broken rules of the store reconciler, or a wrapper that falsifies its requests or responses. */
export interface Mutation {
  /** Called for each start of a controller, so that a restart also resets the state of the mutant. */
  readonly rules?: () => Partial<FailoverRules>;
  readonly database?: (database: DatabaseControl, ports: SitePorts, store: PostgresqlStore) => DatabaseControl;
  readonly cluster?: (cluster: Cluster, voter: SiteName, self: SiteName, ports: SitePorts) => Cluster;
  readonly consider?: typeof evaluateRequest;
  readonly agent?: Partial<AgentRules>;
}

/** A broken rule of the protocol. */
export interface Mutant {
  readonly rule: string;
  readonly name: string;
  readonly mutation: Mutation;
}

export function startMutant(fleet: Fleet, store: PostgresqlStore, mutation: Mutation = {}): StartSite {
  return (site, ports) => {
    const { rules, consider, database, cluster: wrap } = mutation;
    const { peers } = ports;
    const wrapped: SitePorts = {
      ...ports,
      ...(database && { database: database(ports.database, ports, store) }),
      ...(wrap && {
        peers: {
          connect: async (voter, signal) => wrap(await peers.connect(voter, signal), voter, site, ports),
        },
      }),
    };
    const options = { rules: { ...failoverRules, ...rules?.() }, ...(consider && { consider }) };
    return startStoreReconciler(fleet, store, site, wrapped, options);
  };
}

/** Changes every request to the database. */
export function changeDesired(change: (desired: DesiredDatabase) => DesiredDatabase): Mutation {
  return {
    database: (database) => ({
      state: (signal) => database.state(signal),
      setDesired: (desired, signal) => database.setDesired(change(desired), signal),
    }),
  };
}

/** Wraps a cluster and replaces some of its methods. */
export function instead(cluster: Cluster, changes: Partial<Cluster>): Cluster {
  return {
    get: (reference, signal) => cluster.get(reference, signal),
    list: (query, signal) => cluster.list(query, signal),
    create: (manifest, signal) => cluster.create(manifest, signal),
    replace: (manifest, signal) => cluster.replace(manifest, signal),
    delete: (reference, signal) => cluster.delete(reference, signal),
    apply: (manifest, signal) => cluster.apply(manifest, signal),
    follow: (query, onChange, signal, onError) => cluster.follow(query, onChange, signal, onError),
    ...changes,
  };
}

export function without<T extends object, Key extends keyof T>(object: T, key: Key): Omit<T, Key> {
  return Object.fromEntries(Object.entries(object).filter(([name]) => name !== key)) as Omit<T, Key>;
}
