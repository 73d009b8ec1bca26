import { describe } from "vitest";
import { testRule } from "../testing/test-rule.ts";
import { networkPolicyEngine } from "./network-policy-engine.ts";

const both = (text: string) => [0, 1].map((site) => text.replace("N", String(site)));
const plugin = (name: string, policy: string) =>
  [
    ["networkPlugin: azure\n      networkPolicy: azure", `networkPlugin: ${name}\n      networkPolicy: ${policy}`],
  ] as const;

describe("network-policy-engine (R20, R36)", () => {
  testRule(networkPolicyEngine, [
    ...["calico", "antrea"].flatMap((policy) =>
      ["kubenet", "azure"].map((name) => ({
        what: `refuses ${policy} with ${name}, which the program accepts and can't install`,
        example: "ratings-azure-stack-hub" as const,
        edits: plugin(name, policy),
        findings: both("error sites[N].cluster.networkPolicy"),
      })),
    ),
    {
      what: "refuses azure with kubenet",
      example: "ratings-azure-stack-hub",
      edits: plugin("kubenet", "azure"),
      findings: both("error sites[N].cluster.networkPolicy"),
    },
    {
      what: "warns where nothing enforces policies",
      example: "ratings-azure-stack-hub",
      edits: [["      networkPolicy: azure\n", ""]],
      findings: both("warning sites[N].cluster.networkPlugin"),
    },
  ]);
});
