import { helmHooks, isForDeployment } from "@holdfast/fleet/cluster-objects";
import { packageObjects } from "../package-workloads.ts";
import type { DesignRule } from "../rule.ts";

export const packageHooks: DesignRule = {
  id: "package-hooks",
  severity: "warning",
  requirements: ["R35"],
  asks: "Charts don't need hooks that Helm runs when it deletes or rolls back a release.",
  why: "holdfast doesn't run these hooks. Any cleanup or backup that they perform must be done manually.",
  *check(fleet) {
    for (const { path, name, objects } of packageObjects(fleet)) {
      for (const object of objects) {
        const hooks = helmHooks(object).filter((hook) => !hook.startsWith("test"));
        if (hooks.length === 0 || isForDeployment(object)) continue;
        yield {
          path,
          message: `the ${object.kind} ${object.metadata.name} of ${name} never runs, because it is a Helm hook for ${hooks.join(" and ")}`,
          hint: "Disable the hook in the chart's values, and run its task manually when needed.",
        };
      }
    }
  },
};
