import { describe, expect, it } from "vitest";
import { findingsInPackage, soundPackage } from "../testing/package-findings.ts";
import { testRule } from "../testing/test-rule.ts";
import { packagePods } from "./package-pods.ts";

describe("package-pods", () => {
  const image = "      image: holdfast.example/ratings-web:0.1.0\n";
  const patched = (containers: string) => `${image}      patch: { pod: { spec: { containers: [${containers}] } } }\n`;
  testRule(packagePods, [
    {
      what: "refuses a patch that makes a component's pods privileged",
      example: "ratings",
      edits: [[image, patched("{ name: ratings-web, securityContext: { privileged: true } }")]],
      findings: ["error application.components[0].patch.pod"],
    },
    {
      what: "accepts a patch that leaves the security context alone",
      example: "ratings",
      edits: [[image, patched("{ name: ratings-web, workingDir: /tmp }")]],
      findings: [],
    },
  ]);

  it("accepts pods that meet the restricted standard", () => {
    expect(findingsInPackage(packagePods, soundPackage())).toEqual([]);
  });

  it.each([
    ["root", { container: { securityContext: undefined } }, ["allowPrivilegeEscalation", "capabilities"]],
    ["the pod's own user", { pod: { securityContext: { runAsUser: 0 } } }, ["runAsNonRoot", "root", "seccompProfile"]],
    ["the node's network", { pod: { hostNetwork: true } }, ["host namespaces"]],
    ["a folder of the node", { pod: { volumes: [{ name: "logs", hostPath: { path: "/var/log" } }] } }, ["logs"]],
    [
      "an init container",
      { pod: { initContainers: [{ securityContext: { privileged: true } }] } },
      ["privileged", "capabilities"],
    ],
  ])("refuses %s", (_what, changes, words) => {
    const [finding, ...more] = findingsInPackage(packagePods, soundPackage(changes));
    expect(more).toEqual([]);
    expect(finding).toMatch(/^error: Kubernetes would reject the pods of the Deployment search of search: /);
    for (const word of words) expect(finding).toContain(word);
  });
});
