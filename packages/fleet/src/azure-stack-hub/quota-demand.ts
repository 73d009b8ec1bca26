import { quantityBytes } from "../spec/index.ts";
import type { Fleet, Quotas, Store } from "../spec/index.ts";
import { loadBalancerServicesOf } from "./load-balancers.ts";
import type { HubSite, Subscription } from "./subscriptions.ts";
import { vmSizeOf } from "./vm-sizes.ts";

export type QuotaName = keyof Quotas;

/** A part of the demand for display: `3 control-plane nodes`. */
interface QuotaPart {
  readonly what: string;
  readonly amount: number;
}

export interface QuotaDemand {
  readonly needed: number;
  /** Non-zero parts, which add up to `needed`. */
  readonly parts: readonly QuotaPart[];
}

/** Size of the system disk of the helper machine, from the Ubuntu image in the marketplace. */
const HELPER_DISK_GIB = 30;
/** A MongoDB arbiter stores only its configuration and votes. */
const ARBITER_DISK_GIB = 1;

/**
 * Returns the quotas that the clusters of a subscription need, including the extra worker during an upgrade (only one,
 * of the largest size, because clusters are upgraded one at a time). Excludes pipeline agents on the Hub and unknown VM
 * sizes, which aren't in the file.
 */
export function quotaDemand(
  fleet: Pick<Fleet, "application" | "stores" | "traffic" | "links">,
  { sites }: Pick<Subscription, "sites">,
): Readonly<Record<QuotaName, QuotaDemand>> {
  const here = sites.map(({ site }) => site);
  const several = here.length > 1;
  const parts = here.map((site) => {
    const all = partsOf(fleet, site);
    return several ? prefixed(all, site.name) : all;
  });
  const upgrade = upgradeParts(here);
  const of = (quota: QuotaName): QuotaDemand => {
    const all = [...parts.flatMap((one) => one[quota]), ...(upgrade[quota] ?? [])].filter(({ amount }) => amount > 0);
    return { needed: all.reduce((sum, { amount }) => sum + amount, 0), parts: all };
  };
  return {
    virtualMachines: of("virtualMachines"),
    cores: of("cores"),
    availabilitySets: of("availabilitySets"),
    networkInterfaces: of("networkInterfaces"),
    publicAddresses: of("publicAddresses"),
    loadBalancers: of("loadBalancers"),
    vpnGateways: of("vpnGateways"),
    vpnConnections: of("vpnConnections"),
    managedDiskGiB: of("managedDiskGiB"),
  };
}

/** Whether the API server is only reachable within the network. Then AKS Engine creates no public address for it. */
export function hasPrivateApi({ network }: Pick<HubSite, "network">): boolean {
  return !network.internet.kubernetesApi;
}

type Parts = Readonly<Record<QuotaName, readonly QuotaPart[]>>;

/** A group of identical VMs in a cluster. */
interface Machines {
  readonly what: string;
  readonly count: number;
  readonly vmSize: string;
  readonly diskGiB: number;
}

function partsOf(fleet: Pick<Fleet, "application" | "stores" | "traffic" | "links">, site: HubSite): Parts {
  const machines = machinesOf(site);
  const { controlPlane, workerPools } = site.cluster;
  const services = loadBalancerServicesOf(fleet, site);
  const internal = services.some(({ reach }) => reach === "internal");
  const gateways = site.network.vpnGateway === undefined ? 0 : 1;
  const publicApi = hasPrivateApi(site) ? 0 : 1;
  const each = machines.map(({ what, count }) => ({ what: counted(count, what), amount: count }));
  return {
    virtualMachines: each,
    networkInterfaces: each,
    cores: machines.map(({ what, count, vmSize }) => ({
      what: `${counted(count, what)} of ${vmSize}`,
      amount: count * (vmSizeOf(vmSize)?.vCpus ?? 0),
    })),
    availabilitySets: [
      { what: "control plane", amount: 1 },
      ...workerPools.map((pool) => ({ what: `pool ${pool.name}`, amount: 1 })),
    ],
    publicAddresses: [
      { what: "Kubernetes API", amount: publicApi },
      ...services.filter(({ reach }) => reach === "public").map(({ what, count }) => ({ what, amount: count })),
      { what: "VPN gateway", amount: gateways },
    ],
    loadBalancers: [
      { what: "Kubernetes API, public", amount: publicApi },
      // A single control-plane node is accessed directly. aks-engine-azurestack pkg/engine/masterarmresources.go
      { what: "Kubernetes API, internal", amount: controlPlane.count > 1 ? 1 : 0 },
      { what: "workers", amount: 1 },
      { what: "internal services", amount: internal ? 1 : 0 },
    ],
    vpnGateways: [{ what: "VPN gateway", amount: gateways }],
    vpnConnections: fleet.links
      .filter((link) => link.kind === "vpn" && link.between.includes(site.name))
      .map(({ between }) => ({ what: `to ${between.find((name) => name !== site.name) ?? site.name}`, amount: 1 })),
    managedDiskGiB: [
      ...machines.map(({ what, count, diskGiB }) => ({
        what: `${counted(count, what)} with ${diskGiB} GiB`,
        amount: count * diskGiB,
      })),
      { what: `${controlPlane.count} etcd disks of ${controlPlane.etcdDiskGiB} GiB`, amount: etcdGiB(site) },
      ...fleet.stores.flatMap((store) => volumesOf(store, site.name)),
    ],
  };
}

function machinesOf({ cluster: { controlPlane, workerPools }, platform }: HubSite): readonly Machines[] {
  return [
    {
      what: "control-plane node",
      count: controlPlane.count,
      vmSize: controlPlane.vmSize,
      diskGiB: controlPlane.osDiskGiB,
    },
    ...workerPools.map((pool) => ({
      what: "worker",
      count: pool.count,
      vmSize: pool.vmSize,
      diskGiB: pool.osDiskGiB + sum(pool.dataDisksGiB),
    })),
    { what: "helper machine", count: 1, vmSize: platform.engine.helperVmSize, diskGiB: HELPER_DISK_GIB },
  ];
}

/** AKS Engine creates the new worker before it drains the old one, but deletes control-plane nodes first. */
function upgradeParts(sites: readonly HubSite[]): Partial<Parts> {
  const workers = sites.flatMap((site) => machinesOf(site).filter(({ what }) => what === "worker"));
  const what = "1 more worker during upgrades";
  const largest = (amounts: readonly number[]) => [{ what, amount: Math.max(0, ...amounts) }];
  return {
    virtualMachines: [{ what, amount: 1 }],
    networkInterfaces: [{ what, amount: 1 }],
    cores: largest(workers.map(({ vmSize }) => vmSizeOf(vmSize)?.vCpus ?? 0)),
    managedDiskGiB: largest(workers.map(({ diskGiB }) => diskGiB)),
  };
}

function etcdGiB({ cluster: { controlPlane } }: HubSite): number {
  return controlPlane.count * controlPlane.etcdDiskGiB;
}

function volumesOf(store: Store, site: string): readonly QuotaPart[] {
  // Managed disks are sized in whole GiB.
  const sizeGiB = Math.ceil(quantityBytes(store.storage.size) / 2 ** 30);
  const volumes = (count: number, eachGiB: number, of: string): QuotaPart => ({
    what: `${counted(count, "volume")} of ${eachGiB} GiB for ${of}`,
    amount: count * eachGiB,
  });
  if (store.engine === "postgresql") {
    return [volumes(store.sites.filter((name) => name === site).length, sizeGiB, store.name)];
  }
  const count = (role: "data" | "arbiter") =>
    store.members.filter((member) => member.site === site && member.role === role).length;
  return [
    volumes(count("data"), sizeGiB, store.name),
    volumes(count("arbiter"), ARBITER_DISK_GIB, `the arbiter of ${store.name}`),
  ];
}

function prefixed(parts: Parts, site: string): Parts {
  const entries = Object.entries(parts).map(([quota, list]) => [
    quota,
    list.map(({ what, amount }) => ({ what: `${what} in ${site}`, amount })),
  ]);
  return Object.fromEntries(entries) as Parts;
}

function counted(count: number, what: string): string {
  return `${count} ${what}${count === 1 ? "" : "s"}`;
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
