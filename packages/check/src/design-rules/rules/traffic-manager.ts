import { mayBePublic, parseIpv4 } from "@holdfast/fleet";
import type { Fleet, SimpleTrafficPolicy, TrafficPolicy } from "@holdfast/fleet";
import type { DesignRule, Path, Violation } from "../rule.ts";

export const trafficManager: DesignRule = {
  id: "traffic-manager",
  severity: "error",
  requirements: ["R31", "R32", "R33", "R53", "R59", "R105", "R106"],
  asks: "With Azure Traffic Manager, every site is reachable from the Internet, and the probe and policy use supported settings.",
  why: "Traffic Manager probes from the Internet and rejects private addresses. A Hub's public address may be visible only on the intranet.",
  example: {
    broken: "probe: { path: /healthz, interval: 5s, timeout: 5s, fall: 3, rise: 1 }",
    fixed: "probe: { path: /healthz, interval: 10s, timeout: 5s, fall: 3, rise: 1 }",
  },
  *check(fleet) {
    if (fleet.traffic.provider !== "azure-traffic-manager") return;
    yield* checkEndpoints(fleet);
    yield* checkProbe(fleet);
    yield* checkPolicy(fleet);
    yield* checkAnswers(fleet);
  },
};

function* checkEndpoints({ sites, traffic }: Fleet): Iterable<Violation> {
  for (const [index, site] of sites.entries()) {
    const { ingress } = site.addresses;
    if (ingress !== undefined && !mayBePublic(ingress.host)) {
      yield {
        path: ["sites", index, "addresses", "ingress"],
        message: `Traffic Manager rejects ${ingress.host}, because it is a private address`,
        hint: "Use an address on the Internet, or provider: holdfast-dns.",
      };
    }
    if (!site.network.internet.application) {
      yield {
        path: ["sites", index, "network", "internet", "application"],
        message: `Traffic Manager can't probe ${site.name}, because the site isn't reachable from the Internet`,
        hint: "If it is reachable, set network.internet.application: true. Otherwise use provider: holdfast-dns.",
      };
    }
    if (byDistance(traffic.policy) && site.location.azureRegion === undefined) {
      yield {
        path: ["sites", index, "location"],
        message: `Traffic Manager can't calculate the distance to ${site.name}, because it has no Azure region`,
        hint: "Set location.azureRegion to the nearest one, for example westus2.",
      };
    }
  }
}

/** Traffic Manager supports an interval of 10 s (timeout 5-9 s) or 30 s (timeout 5-10 s), and 0-9 tolerated failures. */
function* checkProbe({ traffic: { probe } }: Fleet): Iterable<Violation> {
  const path = ["traffic", "probe"];
  const seconds = probe.intervalMs / 1_000;
  if (seconds !== 10 && seconds !== 30) {
    yield {
      path: [...path, "interval"],
      message: `Traffic Manager supports probe intervals of 10 or 30 seconds, not ${seconds}`,
      hint: "Use interval: 10s",
    };
    return;
  }
  const longest = seconds === 10 ? 9 : 10;
  const timeout = probe.timeoutMs / 1_000;
  if (timeout < 5 || timeout > longest || !Number.isInteger(timeout)) {
    yield {
      path: [...path, "timeout"],
      message: `with this interval, Traffic Manager supports timeouts from 5 to ${longest} whole seconds`,
      hint: "Use timeout: 5s",
    };
  }
  if (probe.fall > 10) {
    yield {
      path: [...path, "fall"],
      message: "Traffic Manager supports at most 9 tolerated failures before a site is considered down",
      hint: "Use fall: 10 or less",
    };
  }
  if (probe.rise > 1) {
    yield {
      path: [...path, "rise"],
      severity: "advice",
      message: "Traffic Manager considers a site up after one successful probe, and ignores other values",
      hint: "Use rise: 1",
    };
  }
}

function byDistance(policy: TrafficPolicy): boolean {
  if (policy.kind !== "nested") return policy.kind === "performance";
  return policy.by === "performance" || policy.children.some((child) => child.policy.kind === "performance");
}

function* checkPolicy({ traffic: { policy } }: Fleet): Iterable<Violation> {
  const path: Path = ["traffic", "policy"];
  const simple: readonly (readonly [SimpleTrafficPolicy, Path])[] =
    policy.kind === "nested"
      ? policy.children.map((child, index) => [child.policy, [...path, "children", index, "policy"]] as const)
      : [[policy, path]];
  for (const [one, at] of simple) {
    if (one.kind === "geographic") {
      yield {
        path: at,
        severity: "warning",
        message: "if a region's endpoint is down, Traffic Manager doesn't send its users to another site",
        hint: "Use kind: nested with by: geographic, and a child with several sites for each region.",
      };
    }
  }
  if (policy.kind === "nested" && policy.by === "weighted") {
    for (const [index, child] of policy.children.entries()) {
      if (child.weight > 0) continue;
      yield {
        path: [...path, "children", index, "weight"],
        message: "Traffic Manager supports weights from 1 to 1000",
        hint: "Use a weight of 1 or more, or remove the child.",
      };
    }
  }
}

/** The type of an endpoint must match the record: an address for A, a name for CNAME. */
function* checkAnswers({ sites, traffic }: Fleet): Iterable<Violation> {
  const multiValue =
    traffic.policy.kind === "multi-value" ||
    (traffic.policy.kind === "nested" && traffic.policy.children.some((child) => child.policy.kind === "multi-value"));
  const endpoints = sites.flatMap(({ name, addresses: { ingress } }, index) =>
    ingress === undefined
      ? []
      : [
          {
            name,
            host: ingress.host,
            isAddress: parseIpv4(ingress.host) !== undefined,
            path: ["sites", index, "addresses", "ingress"],
          },
        ],
  );
  for (const [index, { name, host, isAddress, path }] of endpoints.entries()) {
    const twin = endpoints.slice(0, index).find((earlier) => earlier.host === host);
    if (multiValue && !isAddress) {
      yield {
        path,
        message: `a multi-value policy needs addresses, but ${name} has the host name ${host}`,
        hint: "Use the public IPv4 address of the ingress.",
      };
    }
    if (twin !== undefined) {
      yield {
        path,
        message: `Traffic Manager rejects duplicate addresses, and ${name} has the same address as ${twin.name}`,
        hint: "Use a different address for each site.",
        related: [{ path: twin.path, message: `the address of ${twin.name}` }],
      };
    }
  }
  if (traffic.whenAllDown === "answer-none") {
    yield {
      path: ["traffic", "whenAllDown"],
      severity: "advice",
      message: "if all sites appear down, Traffic Manager returns all of them; other settings aren't supported",
      hint: "Use whenAllDown: answer-all",
    };
  }
}
