import { describe, expect, it } from "vitest";
import { findingsInPackage, soundPackage } from "../testing/package-findings.ts";
import { testRule } from "../testing/test-rule.ts";
import { spareReplica } from "./spare-replica.ts";

describe("spare-replica (R129)", () => {
  testRule(spareReplica, [
    {
      what: "warns of a single replica",
      example: "ratings",
      edits: [["replicas: 2", "replicas: 1"]],
      findings: ["warning application.components[0].replicas"],
    },
    {
      what: "warns of scaling down to one",
      example: "ratings",
      edits: [["replicas: 2", "replicas: { min: 1, max: 4 }"]],
      findings: ["warning application.components[0].replicas.min"],
    },
    {
      what: "advises a readiness probe",
      example: "ratings",
      edits: [["        readiness: { path: /readyz, port: http, period: 5s }\n", ""]],
      findings: ["advice application.components[0]"],
    },
  ]);
});

describe("spare-replica in packages", () => {
  const [deployment, service, budget] = soundPackage();
  const autoscaler = {
    apiVersion: "autoscaling/v2",
    kind: "HorizontalPodAutoscaler",
    metadata: { name: "search" },
    spec: { minReplicas: 3, scaleTargetRef: { kind: "Deployment", name: "search" } },
  };

  it.each([
    ["accepts two replicas with a budget and a probe", [deployment, service, budget], []],
    ["warns of a single replica", soundPackage({ replicas: 1 }), [/^warning: .* one replica/]],
    ["counts an autoscaler's fewest", [...soundPackage({ replicas: 1 }), autoscaler], []],
    ["ignores components without clients", [soundPackage({ replicas: 1 })[0]], []],
    ["advises a budget", [deployment, service], [/^advice: .* PodDisruptionBudget/]],
    [
      "advises a readiness probe",
      soundPackage({ container: { readinessProbe: undefined } }),
      [/^advice: .* readiness probe/],
    ],
  ])("%s", (_what, objects, expected) => {
    const found = findingsInPackage(spareReplica, objects);
    expect(found).toHaveLength(expected.length);
    expected.forEach((pattern, index) => expect(found[index]).toMatch(pattern));
  });
});
