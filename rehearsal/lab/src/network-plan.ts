import { membersOf } from "@holdfast/fleet";
import type { Fleet, SiteName } from "@holdfast/fleet";
import { assert } from "@holdfast/fleet/base";

/**
 * Assigns addresses. On Linux, all of 127.0.0.0/8 is loopback, so each site gets its own block, and its processes can use their real ports. Sites
 * never use another site's block: they reach each other through links, at addresses in their own block (`viewOf`).
 */
export interface NetworkPlan {
  readonly base: number;
  readonly sites: readonly SitePlan[];
}

export interface SitePlan {
  readonly name: SiteName;
  readonly role: "site" | "witness";
  readonly api: { readonly address: string; readonly port: number };
  /** For LoadBalancer services and the ingress. */
  readonly externalAddress: string;
  readonly podPrefix: string;
  readonly servicePrefix: string;
  /** Maps each peer to the address where this site reaches it. */
  readonly viewOf: ReadonlyMap<SiteName, string>;
}

/** Offset that a pocket cluster adds to published ports below 1024, which only root may open. */
const PUBLISHED_OFFSET = 8000;
export const API_PORT = 6443;

export function publishedPort(port: number): number {
  return port < 1024 ? port + PUBLISHED_OFFSET : port;
}

/** Each lab gets 20 address blocks, so that labs don't overlap. This limits a lab to 19 sites. */
export const BLOCK_SIZE = 20;

/** `base` is the second byte of the block before the first site's: 20 results in 127.21.0.0/16, 127.22.0.0/16, ... */
export function planNetwork(fleet: Fleet, base: number): NetworkPlan {
  const members = membersOf(fleet);
  assert(
    members.length < BLOCK_SIZE && base + BLOCK_SIZE <= 255,
    "the lab's address block is large enough for the fleet",
  );
  const numbered = members.map(({ name, role }, index) => ({ name, role, number: base + index + 1 }));
  return {
    base,
    sites: numbered.map(({ name, role, number }) => ({
      name,
      role,
      api: { address: `127.${number}.0.1`, port: API_PORT },
      externalAddress: `127.${number}.0.2`,
      podPrefix: `127.${number}.1`,
      servicePrefix: `127.${number}.2`,
      viewOf: new Map(
        numbered.filter((peer) => peer.name !== name).map((peer) => [peer.name, `127.${number}.9.${peer.number}`]),
      ),
    })),
  };
}

export function sitePlan(plan: NetworkPlan, name: SiteName): SitePlan {
  const found = plan.sites.find((site) => site.name === name);
  assert(found !== undefined, `site ${name} is planned`);
  return found;
}
