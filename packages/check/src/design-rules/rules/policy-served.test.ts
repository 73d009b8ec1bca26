import { describe } from "vitest";
import type { RuleCase } from "../testing/test-rule.ts";
import { testRule } from "../testing/test-rule.ts";
import { policyServed } from "./policy-served.ts";

const policy = (what: string, text: string, ...findings: string[]): RuleCase => ({
  what,
  example: "ratings",
  edits: [["policy: { kind: priority, order: [seattle, portland] }", `policy: ${text}`]],
  findings,
});
const child = (text: string) => `{ name: west, policy: ${text} }`;

describe("policies with holdfast-dns (R31, R106)", () => {
  testRule(policyServed, [
    policy("takes priority", "{ kind: priority, order: [portland, seattle] }"),
    policy("takes weights", "{ kind: weighted, weights: { seattle: 1, portland: 1 } }"),
    policy("takes several answers", "{ kind: multi-value }"),
    policy("refuses distance", "{ kind: performance }", "error traffic.policy.kind"),
    policy("refuses regions", "{ kind: geographic, world: portland }", "error traffic.policy.kind"),
    policy("refuses subnets", "{ kind: subnet, subnets: { seattle: [10.0.0.0/8] } }", "error traffic.policy.kind"),
    policy(
      "refuses groups by distance, and a group that chooses by it",
      `{ kind: nested, by: performance, children: [${child("{ kind: performance }")}] }`,
      "error traffic.policy.by",
      "error traffic.policy.children[0].policy.kind",
    ),
    policy(
      "takes groups by priority",
      `{ kind: nested, by: priority, children: [${child("{ kind: weighted, weights: { seattle: 1 } }")}] }`,
    ),
    { what: "leaves Traffic Manager alone", example: "ratings-azure-stack-hub", edits: [], findings: [] },
  ]);
});
