import type { Fleet, SimpleTrafficPolicy } from "@holdfast/fleet";
import type { DesignRule, Path, Violation } from "../rule.ts";

export const steering: DesignRule = {
  id: "steering",
  severity: "warning",
  requirements: ["R31", "R103", "R105", "R106"],
  asks: "The traffic policy includes every site, covers all users, and has a fallback for each site.",
  why: "A site that isn't in the policy never gets users, even if the others fail.",
  example: {
    broken: "policy: { kind: priority, order: [seattle] }",
    fixed: "policy: { kind: priority, order: [seattle, portland] }",
  },
  *check(fleet) {
    const { policy } = fleet.traffic;
    const path: Path = ["traffic", "policy"];
    const named = new Set<string>(
      policy.kind === "nested" ? policy.children.flatMap((child) => sitesOf(child.policy)) : sitesOf(policy),
    );
    const left = fleet.sites.filter((site) => !named.has(site.name)).map((site) => site.name);
    if (left.length > 0) {
      yield {
        path,
        message: `users are never sent to ${left.join(" or ")}, because the traffic policy doesn't include ${left.length === 1 ? "it" : "them"}`,
        hint: "Add every site to the policy. With priority, list the fallback site last.",
      };
    }
    if (policy.kind !== "nested") yield* checkSimple(policy, path, fleet);
    else {
      for (const [index, child] of policy.children.entries()) {
        const at = [...path, "children", index];
        yield* checkSimple(child.policy, [...at, "policy"], fleet);
        const size = new Set(sitesOf(child.policy)).size;
        if (child.minHealthy > size) {
          yield {
            path: [...at, "minHealthy"],
            severity: "error",
            message: `${child.name} is always considered down: it requires ${child.minHealthy} healthy sites but has ${size}`,
            hint: `Use minHealthy: ${size} or less.`,
          };
        }
      }
    }
  },
};

function sitesOf(policy: SimpleTrafficPolicy): readonly string[] {
  switch (policy.kind) {
    case "priority":
      return policy.order;
    case "weighted":
      return Object.entries(policy.weights).flatMap(([site, weight]) => (weight > 0 ? [site] : []));
    case "performance":
    case "multi-value":
      return policy.sites;
    case "geographic":
      return [policy.world, ...Object.keys(policy.regions)];
    case "subnet":
      return [...(policy.fallback === undefined ? [] : [policy.fallback]), ...Object.keys(policy.subnets)];
  }
}

function* checkSimple(policy: SimpleTrafficPolicy, path: Path, { sites }: Fleet): Iterable<Violation> {
  if (policy.kind === "subnet" && policy.fallback === undefined) {
    yield {
      path: [...path, "fallback"],
      message: "users outside the listed subnets get no address",
      hint: "Set `fallback` to the site for all other users.",
    };
  }
  if (policy.kind === "multi-value" && policy.maxAnswers < 2 && sites.length > 1) {
    yield {
      path: [...path, "maxAnswers"],
      severity: "advice",
      message: "clients have no fallback if a site fails, because each answer contains only one address",
      hint: "Use maxAnswers: 2 or more.",
    };
  }
}
