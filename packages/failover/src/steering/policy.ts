import type { ControlledMember, SiteName, Traffic, TrafficPolicy } from "@holdfast/fleet";
import { unreachable } from "@holdfast/fleet/base";
import type { Verdict } from "../health/index.ts";

/** One possible DNS answer: its sites, best first. Its probability is `weight` divided by the sum of all weights. */
export interface Alternative {
  readonly weight: number;
  readonly sites: readonly SiteName[];
}

type Settings = Pick<Traffic, "policy" | "whenAllDown">;

/** Maximum number of sites in an answer for policies that depend on the client's location, which isn't supported yet. */
const ANSWERS_MAX = 8;

/**
 * Chooses the DNS answers from the traffic policy and the verdicts on the sites. An empty result means that the name exists but currently has no address.
 *
 * - Healthy sites are preferred over sites without a verdict. The latter are used as a fallback, because a new controller has no verdicts yet.
 * - Sites in sync are preferred over sites out of sync, which can't write and may return stale data.
 * - If all sites are down, `whenAllDown` decides. `answer-all` returns all that are in sync, because wrong verdicts are more likely than an outage of every site.
 *   During a failover, the surviving site may fail its probes for a moment, and users must not be sent back to the lost one.
 */
export function chooseAnswers(
  { policy, whenAllDown }: Settings,
  sites: readonly ControlledMember[],
  verdictOn: (site: SiteName) => Verdict,
  isInSync: (site: SiteName) => boolean = () => true,
): readonly Alternative[] {
  // Sites without an ingress address can't be part of an answer.
  const reachable = sites.filter((site) => site.addresses.ingress !== undefined).map((site) => site.name);
  const candidates = participants(policy).filter((site) => reachable.includes(site));
  const withVerdict = (verdict: Verdict) => candidates.filter((site) => verdictOn(site) === verdict);
  const [up, unjudged] = [withVerdict("up"), withVerdict("unknown")];
  const living = [up.filter(isInSync), unjudged.filter(isInSync), up, unjudged].find((sites) => sites.length > 0);
  if (living) return among(policy, living);
  const fallback = [candidates.filter(isInSync), candidates].find((sites) => sites.length > 0);
  return whenAllDown === "answer-all" && fallback ? [{ weight: 1, sites: fallback }] : [];
}

/** Returns all sites of the policy, in order of preference if it has one. */
function participants(policy: TrafficPolicy): readonly SiteName[] {
  switch (policy.kind) {
    case "priority":
      return policy.order;
    case "weighted":
      return (Object.keys(policy.weights) as SiteName[]).filter((site) => weightOf(policy.weights, site) > 0);
    case "multi-value":
    case "performance":
      return policy.sites;
    case "geographic":
      return unique([...(Object.keys(policy.regions) as SiteName[]), policy.world]);
    case "subnet":
      return unique([...(Object.keys(policy.subnets) as SiteName[]), ...(policy.fallback ? [policy.fallback] : [])]);
    case "nested":
      return unique(policy.children.flatMap((child) => participants(child.policy)));
    default:
      return unreachable(policy);
  }
}

/** Applies the policy to the available sites. `living` must not be empty. */
function among(policy: TrafficPolicy, living: readonly SiteName[]): readonly Alternative[] {
  switch (policy.kind) {
    case "priority":
      return [{ weight: 1, sites: living.slice(0, 1) }];
    case "weighted":
      return living.map((site) => ({ weight: weightOf(policy.weights, site), sites: [site] }));
    case "multi-value":
      return rotations(living, policy.maxAnswers);
    case "nested":
      return amongChildren(policy, living);
    case "performance":
    case "geographic":
    case "subnet":
      // These policies need the client's location, which the name server doesn't support yet. Any available site is correct, but maybe not the best one.
      return rotations(living, ANSWERS_MAX);
    default:
      return unreachable(policy);
  }
}

/** Skips child policies with fewer available sites than they need, unless all of them have too few. */
function amongChildren(
  { by, children }: Extract<TrafficPolicy, { kind: "nested" }>,
  living: readonly SiteName[],
): readonly Alternative[] {
  const withLiving = children.map((child) => {
    const own = participants(child.policy).filter((site) => living.includes(site));
    return { child, own };
  });
  const usable = withLiving.filter(({ own }) => own.length > 0);
  const healthy = usable.filter(({ child, own }) => own.length >= child.minHealthy);
  const chosen = healthy.length > 0 ? healthy : usable;
  if (by === "priority") return chosen.slice(0, 1).flatMap(({ child, own }) => among(child.policy, own));
  if (by !== "weighted") return rotations(unique(chosen.flatMap(({ own }) => own)), ANSWERS_MAX);
  return chosen.flatMap(({ child, own }) => {
    const inner = among(child.policy, own);
    const sum = inner.reduce((total, { weight }) => total + weight, 0);
    return inner.map(({ weight, sites }) => ({ weight: (child.weight * weight) / sum, sites }));
  });
}

/** Rotates the sites, so that each one comes first equally often. Many clients use only the first address. */
function rotations(sites: readonly SiteName[], answersMax: number): readonly Alternative[] {
  return sites.map((_, first) => ({
    weight: 1,
    sites: [...sites.slice(first), ...sites.slice(0, first)].slice(0, answersMax),
  }));
}

function weightOf(weights: Readonly<Record<string, number>>, site: SiteName): number {
  return weights[site] ?? 0;
}

function unique(sites: readonly SiteName[]): readonly SiteName[] {
  return [...new Set(sites)];
}
