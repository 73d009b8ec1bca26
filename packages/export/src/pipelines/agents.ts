import type { Fleet, Member, SiteName } from "@holdfast/fleet";

/** The agent that runs a stage. */
export type Agent =
  /** A hosted agent on the Internet. */
  | { readonly kind: "hosted" }
  /** A self-hosted agent, which needs only outgoing HTTPS, and can reach endpoints on the local network. */
  | { readonly kind: "self-hosted"; readonly pool: string }
  /** An agent from one of two or more pools: the selected site's pool, or the first whose site isn't excluded. */
  | { readonly kind: "self-hosted-anywhere"; readonly pools: readonly SitePool[] };

export interface SitePool {
  readonly site: string;
  readonly pool: string;
}

/** Endpoints of a site that a stage uses. */
export interface Endpoints {
  readonly management: boolean;
  readonly kubernetesApi: boolean;
}

/**
 * Chooses the agent, following the pattern. Each endpoint is considered separately: hosted agents can use it if it is reachable from the Internet. AKS Engine's
 * scale, upgrade and rotate-certs need both endpoints, because they also drain nodes. Disconnected Hubs and on-premises servers have no hosted
 * agents, and neither has Jenkins.
 */
export function agentFor(fleet: Fleet, member: Member, needs: Endpoints): Agent {
  const { internet } = member.network;
  const reachable =
    (!needs.management || internet.management) &&
    (!needs.kubernetesApi || internet.kubernetesApi) &&
    !isIsolated(member);
  if (reachable && hasHostedAgents(fleet)) return { kind: "hosted" };
  const own = fleet.delivery.selfHostedPools[member.name];
  return own === undefined ? anyPool(fleet, joinedTo(fleet, member.name)) : { kind: "self-hosted", pool: own };
}

/** For stages that need only the repository, and public Azure if the fleet has resources there. */
export function agentForFleet(fleet: Fleet): Agent {
  if (hasHostedAgents(fleet) && !fleet.sites.every(isIsolated)) return { kind: "hosted" };
  return anyPool(fleet, fleet.delivery.stages);
}

function hasHostedAgents({ delivery }: Fleet): boolean {
  return delivery.kind !== "jenkins" && delivery.hosting === "services";
}

function isIsolated({ platform }: Pick<Member, "platform">): boolean {
  return platform.kind === "azure-stack-hub" && platform.connectivity === "disconnected";
}

/** Returns the linked sites, whose agents can reach this site. */
function joinedTo({ links }: Fleet, site: SiteName): readonly SiteName[] {
  return links.flatMap(({ between }) => (between.includes(site) ? between.filter((each) => each !== site) : []));
}

/** Allows any site's pool, with `preferred` first. With a single fixed pool, losing its site would block deployments to the others. */
function anyPool({ delivery, name }: Fleet, preferred: readonly string[]): Agent {
  const pools: Readonly<Record<string, string>> = delivery.selfHostedPools;
  const order = [...new Set([...preferred, ...Object.keys(pools)])];
  const known = order.flatMap((site) => {
    const pool = pools[site];
    return pool === undefined ? [] : [{ site, pool }];
  });
  const [first] = known;
  if (first === undefined || known.every(({ pool }) => pool === first.pool))
    return { kind: "self-hosted", pool: first?.pool ?? `${name}-agents` };
  return { kind: "self-hosted-anywhere", pools: known };
}
