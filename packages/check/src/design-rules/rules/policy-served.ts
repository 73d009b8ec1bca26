import type { Fleet } from "@holdfast/fleet";
import type { DesignRule, Path, Violation } from "../rule.ts";

/** These policies depend on the client's location or address, which holdfast's DNS server doesn't evaluate. */
const BY_CLIENT: ReadonlySet<string> = new Set(["performance", "geographic", "subnet"]);

export const policyServed: DesignRule = {
  id: "policy-served",
  severity: "error",
  requirements: ["R31", "R106"],
  asks: "With `provider: holdfast-dns`, the policy is priority, weighted or multi-value.",
  why: "holdfast's DNS servers don't evaluate the client's location. With a location-based policy, users could be sent to the wrong site.",
  example: {
    broken: "policy: { kind: geographic, regions: { seattle: [US] }, world: portland }",
    fixed: "policy: { kind: priority, order: [seattle, portland] }",
  },
  *check({ traffic }: Fleet) {
    if (traffic.provider !== "holdfast-dns") return;
    const { policy } = traffic;
    const path: Path = ["traffic", "policy"];
    if (policy.kind !== "nested") {
      yield* refuse(policy.kind, [...path, "kind"]);
      return;
    }
    yield* refuse(policy.by, [...path, "by"]);
    for (const [index, child] of policy.children.entries())
      yield* refuse(child.policy.kind, [...path, "children", index, "policy", "kind"]);
  },
};

function* refuse(kind: string, path: Path): Iterable<Violation> {
  if (!BY_CLIENT.has(kind)) return;
  yield {
    path,
    message: `holdfast-dns doesn't support the policy \`${kind}\``,
    hint: "Use priority, weighted or multi-value. Traffic Manager (provider: azure-traffic-manager) supports the others if all sites are reachable from the Internet.",
  };
}
