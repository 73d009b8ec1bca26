import { hostsOf, membersOf } from "@holdfast/fleet";
import type { Fleet, Site, SiteAddresses, SiteName, Witness } from "@holdfast/fleet";
import { imageCatalogue } from "./image-catalogue.ts";
import { API_PORT, planNetwork, publishedPort, sitePlan } from "./network-plan.ts";
import type { NetworkPlan } from "./network-plan.ts";
import { isOnPath } from "./processes.ts";
import { connectToSingleMongodb } from "./single-mongodb.ts";
import { makeRunnable } from "./stand-ins.ts";
import type { LabStatus } from "./status.ts";

/**
 * Returns the fleet as seen from one site of the lab: public addresses are those of the sites, peering addresses are this site's ends of the links.
 * Everything else is the same as in the file, so sites need no lab-specific behavior.
 */
export function fleetSeenFrom(fleet: Fleet, plan: NetworkPlan, viewer: SiteName): Fleet {
  const rewrite = <T extends Site | Witness>(member: T): T => ({
    ...member,
    addresses: addressesOf(plan, member.name, viewer),
  });
  return connectToSingleMongodb({
    ...fleet,
    sites: fleet.sites.map(rewrite),
    ...(fleet.witness ? { witness: rewrite(fleet.witness) } : {}),
    // The gateway uses HTTP, and public resolvers and certificate authorities can't reach this machine.
    traffic: { ...fleet.traffic, provider: "holdfast-dns", tls: { kind: "none" } },
    // Backups are only sent between sites, because other targets can't be reached.
    backups: fleet.backups.map((backup) => ({ ...backup, external: [] })),
    // The lab can't reach a vault, so it generates all values.
    access: { ...fleet.access, secrets: { kind: "kubernetes" } },
  });
}

/** A fleet that is deployed to a running lab. */
export interface FleetInLab {
  /** Returns the fleet as seen from a site of the lab. */
  readonly seenFrom: (site: SiteName) => Fleet;
  /** Messages that explain how the lab differs from the fleet file. */
  readonly notices: readonly string[];
  /** Keys of the fleet file that have changed since the start and need a restart of the lab. */
  readonly outdated: readonly string[];
}

export function fleetInLab(fleet: Fleet, lab: Pick<LabStatus, "addressBlock" | "startedWith">): FleetInLab {
  const outdated = changedKeys(lab.startedWith, startSettings(fleet));
  // The lab's network has no addresses for new sites.
  if (outdated.includes("sites")) return { seenFrom: () => fleet, notices: [], outdated };
  const available = { images: imageCatalogue(fleet.lab, ""), mongod: isOnPath("mongod") };
  const { fleet: runnable, notices } = makeRunnable(fleet, available);
  const plan = planNetwork(fleet, lab.addressBlock);
  return { seenFrom: (site) => fleetSeenFrom(runnable, plan, site), notices, outdated };
}

/** Settings for which the lab creates processes and links at its start, by key of the fleet file. */
export function startSettings(fleet: Fleet): LabStatus["startedWith"] {
  return {
    sites: membersOf(fleet).map(({ name }) => name),
    "traffic.host": hostsOf(fleet.traffic),
    "lab.images": Object.entries(fleet.lab.images).map(([image, { command }]) => JSON.stringify([image, command])),
    "stores.peeringPort": fleet.stores.map(({ peeringPort }) => String(peeringPort)),
  };
}

function changedKeys(before: LabStatus["startedWith"], after: LabStatus["startedWith"]): readonly string[] {
  return Object.keys(after).filter((key) => {
    const [old, now] = [before[key] ?? [], after[key] ?? []];
    // Links to deleted stores can stay.
    return now.some((value) => !old.includes(value)) || (key === "sites" && now.length !== old.length);
  });
}

function addressesOf(plan: NetworkPlan, name: SiteName, viewer: SiteName): SiteAddresses {
  const site = sitePlan(plan, name);
  const seen = sitePlan(plan, viewer).viewOf.get(name) ?? site.externalAddress;
  const ingressPort = publishedPort(80);
  return {
    ...(site.role === "site" ? { ingress: { host: site.externalAddress, port: ingressPort } } : {}),
    dns: { host: site.externalAddress, port: publishedPort(53) },
    peering: {
      ...(site.role === "site" ? { ingress: { host: seen, port: ingressPort }, dataHost: seen } : {}),
      kubernetesApi: { host: seen, port: API_PORT },
    },
  };
}

/** Ports that a site opens for other sites, and that links forward. */
export function linkedPorts(fleet: Fleet, role: "site" | "witness"): readonly number[] {
  if (role === "witness") return [API_PORT];
  const ports = [80, ...fleet.stores.map((store) => store.peeringPort), ...fleet.backups.map((backup) => backup.port)];
  return [...new Set([API_PORT, ...ports.map(publishedPort)])];
}
