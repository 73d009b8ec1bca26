import { describe } from "vitest";
import { testRule } from "../testing/test-rule.ts";
import { reachableComponents } from "./reachable-components.ts";

describe("reachable-components (R14, R36, R141)", () => {
  testRule(reachableComponents, [
    {
      what: "reports an unused store with MongoDB's API, and not its gateway",
      example: "ratings-mongodb",
      edits: [["      connectsTo: [ratings-db]\n", ""]],
      findings: ["warning stores[0].name"],
    },
    {
      what: "refuses an application that users do not reach",
      example: "ratings",
      edits: [
        ["      exposure:\n        port: http\n        paths: [/]\n", ""],
        [
          "      exposure:\n        port: http\n        # DNS follows this health check, so it must fail when the site can't serve users.\n        paths: [/healthz]\n",
          "",
        ],
      ],
      findings: ["error application.components", "warning application.components[0].name"],
    },
    {
      what: "warns of an unused store",
      example: "ratings",
      edits: [["connectsTo: [ratings-db]", "connectsTo: []"]],
      findings: ["warning stores[0].name"],
    },
    {
      what: "warns of a tier that is cut off",
      example: "ratings",
      edits: [
        ["connectsTo: [ratings-api]", "connectsTo: []"],
        [
          "      exposure:\n        port: http\n        # DNS follows this health check, so it must fail when the site can't serve users.\n        paths: [/healthz]\n",
          "",
        ],
      ],
      findings: ["warning application.components[1].name"],
    },
    {
      what: "takes an exposed tier as reached",
      example: "ratings",
      edits: [["connectsTo: [ratings-api]", "connectsTo: []"]],
      findings: [],
    },
  ]);
});
