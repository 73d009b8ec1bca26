import { isIpv4 } from "@holdfast/fleet";
import type { Component, HostPort, Package, Store } from "@holdfast/fleet";
import {
  JOBS_LABEL,
  CONTROLLER_NAME,
  controllerPorts,
  SYSTEM_NAMESPACE,
  ownedLabels,
  selectorOf,
  AGENT_PORT,
  BACKUP_PORT,
  backupNames,
  MONGODB_PORT,
  POSTGRESQL_PORT,
} from "@holdfast/fleet/cluster-objects";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import type { Member, SiteContext } from "./context.ts";
import { backedUpStores, backupReceiverFor, objectStoresOf, objectStoreHostPort, sendersTo } from "./backup-plan.ts";
import type { StoreBackup } from "./backup-plan.ts";
import { clientsOf, jobsOf, podsOf, podsOfPackage } from "./clients.ts";
import type { PodSelector } from "./clients.ts";
import { packageObjects, servicePorts } from "./package-objects.ts";
import { isPostgresql, peeringPorts, peersWith, storeNamed, storesAt } from "./stores.ts";

/**
 * Blocks all connections by default, and allows those in the fleet file: `connectsTo`, exposure, peering. Probes need no rule, because nodes can
 * always reach their own pods: https://kubernetes.io/docs/concepts/services-networking/network-policies/
 */
type Rule = Readonly<Record<string, unknown>>;

interface PortRule {
  readonly port: number;
  readonly protocol: "TCP" | "UDP";
}

const tcp = (port: number): PortRule => ({ port, protocol: "TCP" });

/** Maximum number of addresses in a rule. More would slow down the network on every node, so then only the port is restricted. */
const NAMED_HOSTS_MAX = 50;

export function denyByDefault(context: SiteContext, namespace: string): Manifest {
  return {
    ...policy(context, namespace, "default-deny", undefined),
    spec: { podSelector: {}, policyTypes: ["Ingress", "Egress"] },
  };
}

/** DNS queries go to the cluster's DNS, or to the cache that some clusters run on each node at this address. */
export function allowDns(context: SiteContext, namespace: string): Manifest {
  const to = [
    {
      namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "kube-system" } },
      podSelector: { matchLabels: { "k8s-app": "kube-dns" } },
    },
    { ipBlock: { cidr: "169.254.20.10/32" } },
  ];
  return {
    ...policy(context, namespace, "allow-dns", undefined),
    spec: {
      podSelector: {},
      policyTypes: ["Egress"],
      egress: [{ to, ports: [{ port: 53, protocol: "UDP" }, tcp(53)] }],
    },
  };
}

export function componentPolicy(context: SiteContext, component: Component): Manifest {
  const { fleet } = context;
  const { namespace } = fleet.application;
  const clients = clientsOf(fleet, component.name).map(({ pods }) => pods);
  const ports = component.ports.map(({ containerPort }) => tcp(containerPort));
  const exposed = component.ports
    .filter(({ name }) => name === component.exposure?.port)
    .map(({ containerPort }) => tcp(containerPort));
  const open = component.service === "load-balancer" ? ports : exposed;
  const ingress: Rule[] = [];
  if (clients.length > 0 && ports.length > 0) ingress.push({ from: clients, ports });
  // Allows all sources, because an ingress controller may be in any namespace, or use the nodes' network, which can't be selected.
  if (open.length > 0) ingress.push({ ports: open });
  const egress = reach(context, component.connectsTo);
  return policy(context, namespace, component.name, podsOf(fleet, component.name), { ingress, egress });
}

/**
 * Gives a component's migration and cron jobs the same connections as the component. Their targets get separate ingress policies, because a migration runs
 * before the policies of its release are applied.
 */
export function jobPolicies(context: SiteContext, component: Component): readonly Manifest[] {
  const { migration, cronJobs, name, connectsTo } = component;
  if (migration === undefined && cronJobs.length === 0) return [];
  const { fleet } = context;
  const { namespace } = fleet.application;
  const jobs = jobsOf(fleet, name);
  // These names contain dots, so they can't collide with component names.
  const own = policy(context, namespace, `${name}.jobs`, jobs, { ingress: [], egress: reach(context, connectsTo) });
  const targets = connectsTo.flatMap((target) => {
    const [local] = reach(context, [target]) as readonly {
      readonly to?: readonly PodSelector[];
      readonly ports: unknown;
    }[];
    const [pods] = local?.to ?? [];
    if (local === undefined || pods === undefined) return [];
    const ingress = [{ from: [jobs], ports: local.ports }];
    return [policy(context, namespace, `${name}.jobs.${target}`, pods, { ingress, egress: [] })];
  });
  return [own, ...targets].map((each) => ({
    ...each,
    metadata: { ...each.metadata, labels: { ...each.metadata.labels, [JOBS_LABEL]: name } },
  }));
}

/** Lets a package's pods connect to each other, and accept traffic for the package's Services and Ingresses. */
export function packagePolicy(context: SiteContext, source: Package): Manifest {
  const { fleet } = context;
  const own = podsOfPackage(source.name);
  const { all, exposed } = servicePorts(packageObjects(source, context.name));
  const clients = clientsOf(fleet, source.name).map(({ pods }) => pods);
  const ingress: Rule[] = [{ from: [own] }];
  if (clients.length > 0 && all.length > 0) ingress.push({ from: clients, ports: all });
  if (exposed.length > 0) ingress.push({ ports: exposed });
  const egress = [{ to: [own] }, ...reach(context, source.connectsTo)];
  // Many charts include a policy named after the release.
  return policy(context, fleet.application.namespace, `holdfast-${source.name}`, own, { ingress, egress });
}

/** Allows connections to components, packages and stores by name. */
function reach(context: SiteContext, targets: readonly string[]): readonly Rule[] {
  const { fleet, name: site } = context;
  return targets.flatMap((target): readonly Rule[] => {
    const store = storeNamed(fleet, target);
    if (store !== undefined) return reachStore(context, store);
    const source = fleet.application.packages.find(({ name }) => name === target);
    const component = fleet.application.components.find(({ name }) => name === target);
    const ports =
      source === undefined
        ? (component?.ports ?? []).map(({ containerPort }) => tcp(containerPort))
        : servicePorts(packageObjects(source, site)).all;
    // A rule without ports would allow all of them.
    if (ports.length === 0) return [];
    return [{ to: [source === undefined ? podsOf(fleet, target) : podsOfPackage(target)], ports }];
  });
}

export function storePolicy(context: SiteContext, store: Store): Manifest {
  const { fleet } = context;
  const port = tcp(isPostgresql(store) ? POSTGRESQL_PORT : MONGODB_PORT);
  const elsewhere = (context.sitesOfStore.get(store.name)?.size ?? 1) - 1;
  const programs = [
    store.name,
    ...(backedUpStores(fleet).some((each) => each.store === store) ? [backupNames(store.name).workload] : []),
  ];
  const local = [
    ...clientsOf(fleet, store.name).map(({ pods }) => pods),
    ...programs.map((program) => podsOf(fleet, program)),
  ];
  const ingress: Rule[] = [{ from: local, ports: [port] }];
  if (elsewhere > NAMED_HOSTS_MAX) ingress.push({ ports: [port] });
  else if (elsewhere > 0) ingress.push({ ...fromPeers(peersWith(context, store)), ports: [port] });
  // The controller reads the state of MongoDB's members at their own port.
  ingress.push({ from: [controllerPods(context)], ports: [isPostgresql(store) ? tcp(AGENT_PORT) : port] });
  const egress = [
    ...reachStore(context, store),
    // A restored server, whose data may replace lost data.
    ...programs.slice(1).map((program) => ({ to: [podsOf(fleet, program)], ports: [port] })),
    ...(isPostgresql(store) ? [reachOwnApi] : []),
  ];
  return policy(context, fleet.application.namespace, store.name, podsOf(fleet, store.name), { ingress, egress });
}

/** Allows backups from the sites where they are taken. A restored server accepts the store's clients. */
export function backupPolicy(context: SiteContext, planned: StoreBackup): Manifest {
  const { fleet, peers, name } = context;
  const { store, backup } = planned;
  const { workload } = backupNames(store.name);
  const senders = peers.filter((peer) => sendersTo(name, planned).includes(peer.name));
  const clients = clientsOf(fleet, store.name).map(({ pods }) => pods);
  const ingress: Rule[] = [{ from: [...clients, podsOf(fleet, store.name)], ports: [tcp(POSTGRESQL_PORT)] }];
  if (senders.length > 0) ingress.push({ ...fromPeers(senders), ports: [tcp(BACKUP_PORT)] });
  // Metrics. Everything else on this port requires a signature.
  ingress.push({ from: [{ namespaceSelector: {} }], ports: [tcp(BACKUP_PORT)] });
  const keeper = backupReceiverFor(context, planned)?.addresses.peering.dataHost;
  const remote = [
    ...(keeper === undefined ? [] : [{ host: keeper, port: backup.port }]),
    ...objectStoresOf(backup).map(({ kind, url }) => objectStoreHostPort(kind, url)),
  ];
  const egress: Rule[] = [
    { to: [podsOf(fleet, store.name)], ports: [tcp(POSTGRESQL_PORT)] },
    ...reachHosts(remote),
    reachOwnApi,
  ];
  return policy(context, fleet.application.namespace, workload, podsOf(fleet, workload), { ingress, egress });
}

/** The cluster's API server, whose address isn't known here, and which can't be selected as a pod. */
const reachOwnApi: Rule = { ports: [tcp(443), tcp(6443)] };

export function controllerPolicy(context: SiteContext): Manifest {
  const { fleet, role } = context;
  const ingress: Rule[] = [
    // DNS queries may come from any address.
    ...(fleet.traffic.provider === "holdfast-dns"
      ? [{ ports: [{ port: controllerPorts.dns, protocol: "UDP" }, tcp(controllerPorts.dns)] }]
      : []),
    { from: [{ namespaceSelector: {} }], ports: [tcp(controllerPorts.http)] },
  ];
  const agents =
    role === "site" ? fleet.stores.filter(isPostgresql).filter((store) => store.sites.includes(context.name)) : [];
  const replicaSets = storesAt(context).filter((store) => !isPostgresql(store));
  const serversOf = (stores: readonly Store[]) =>
    stores.map((store) => ({
      namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": fleet.application.namespace } },
      podSelector: { matchLabels: selectorOf({ fleet: fleet.name, name: store.name }) },
    }));
  const egress: Rule[] = [
    reachOwnApi,
    ...reachHosts(controllersTargets(context)),
    ...(agents.length === 0 ? [] : [{ to: serversOf(agents), ports: [tcp(AGENT_PORT)] }]),
    ...(replicaSets.length === 0 ? [] : [{ to: serversOf(replicaSets), ports: [tcp(MONGODB_PORT)] }]),
  ];
  return policy(context, SYSTEM_NAMESPACE, CONTROLLER_NAME, podsOf(fleet, CONTROLLER_NAME), { ingress, egress });
}

/** The ingresses of all sites, which controllers probe, and the other API servers, which have a vote each. */
function controllersTargets({ addresses, peers }: SiteContext): readonly HostPort[] {
  const targets: HostPort[] = [];
  const add = (target: HostPort | undefined): unknown => target && targets.push(target);
  add(addresses.peering.ingress ?? addresses.ingress);
  for (const { addresses: each } of peers) {
    add(each.peering.ingress ?? each.ingress);
    add(each.peering.kubernetesApi);
  }
  return targets;
}

/** Allows connections to the store's servers at all sites, because the primary may be at any of them. */
function reachStore(context: SiteContext, store: Store): Rule[] {
  const port = isPostgresql(store) ? POSTGRESQL_PORT : MONGODB_PORT;
  const local = { to: [podsOf(context.fleet, store.name)], ports: [tcp(port)] };
  // More members than a MongoDB replica set supports.
  if (isPostgresql(store) && store.sites.length > NAMED_HOSTS_MAX) return [local, { ports: [tcp(store.peeringPort)] }];
  const remote = peersWith(context, store).flatMap(({ name, addresses }): HostPort[] => {
    const host = addresses.peering.dataHost;
    return host === undefined ? [] : peeringPorts(store, name).map((each) => ({ host, port: each }));
  });
  return [local, ...reachHosts(remote)];
}

/** One rule per port. Policies support addresses but not DNS names, so for a host name, only the port is restricted. */
function reachHosts(targets: readonly HostPort[]): Rule[] {
  const hostsByPort = new Map<number, Set<string>>();
  for (const { host, port } of targets) {
    const hosts = hostsByPort.get(port) ?? new Set();
    hostsByPort.set(port, hosts);
    if (hosts.size <= NAMED_HOSTS_MAX) hosts.add(host);
  }
  return [...hostsByPort].map(([port, hosts]) => {
    const named = hosts.size <= NAMED_HOSTS_MAX && [...hosts].every(isIpv4);
    return {
      ...(named ? { to: [...hosts].map((host) => ({ ipBlock: { cidr: `${host}/32` } })) } : {}),
      ports: [tcp(port)],
    };
  });
}

/** The other sites' address ranges, or all addresses if a site has none, because the store is also protected by passwords. */
function fromPeers(peers: readonly Member[]): Rule {
  if (peers.some(({ network }) => network.addressSpaces.length === 0)) return {};
  const ranges = new Set(peers.flatMap(({ network }) => network.addressSpaces));
  return { from: [...ranges].map((cidr) => ({ ipBlock: { cidr } })) };
}

function controllerPods(context: SiteContext): Rule {
  return {
    namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": SYSTEM_NAMESPACE } },
    ...podsOf(context.fleet, CONTROLLER_NAME),
  };
}

function policy(
  { fleet, name: site }: SiteContext,
  namespace: string,
  name: string,
  selects: PodSelector | undefined,
  rules: { readonly ingress: readonly Rule[]; readonly egress: readonly Rule[] } = { ingress: [], egress: [] },
): Manifest {
  return {
    apiVersion: "networking.k8s.io/v1",
    kind: "NetworkPolicy",
    metadata: { name, namespace, labels: ownedLabels({ fleet: fleet.name, site }) },
    spec: {
      podSelector: selects?.podSelector ?? {},
      policyTypes: ["Ingress", "Egress"],
      ingress: rules.ingress,
      egress: rules.egress,
    },
  };
}
