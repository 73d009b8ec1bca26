import { describe, expect, it } from "vitest";
import { findingsInPackage } from "../testing/package-findings.ts";
import { testRule } from "../testing/test-rule.ts";
import { packageHooks } from "./package-hooks.ts";

describe("package-hooks", () => {
  testRule(packageHooks, []);

  const job = (hook: string) => ({
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { name: "search", annotations: { "helm.sh/hook": hook } },
    spec: { template: { spec: { containers: [] } } },
  });

  it("warns of a hook that holdfast never runs", () => {
    expect(findingsInPackage(packageHooks, [job("pre-delete,post-rollback")])).toEqual([
      "warning: the Job search of search never runs, because it is a Helm hook for pre-delete and post-rollback",
    ]);
  });

  it.each(["pre-install,pre-upgrade", "post-install", "test", "pre-upgrade,post-delete"])("accepts %s", (hook) => {
    expect(findingsInPackage(packageHooks, [job(hook)])).toEqual([]);
  });
});
