import { cpuMillicores, quantityBytes } from "@holdfast/fleet";
import type { DesignRule } from "../rule.ts";

/**
 * Sensible CPU targets in percent. A lower target scales up under light load. A higher one overloads replicas before
 * new ones are ready.
 */
const [LOWEST_TARGET, HIGHEST_TARGET] = [20, 90];

export const autoscaling: DesignRule = {
  id: "autoscaling",
  severity: "warning",
  requirements: ["R38", "R51", "R52"],
  asks: "Components that scale by CPU have a CPU request, a maximum above their minimum, and a target with some headroom.",
  why: "The autoscaler compares the CPU in use with the CPU requested. If a site fails, the other sites get its users immediately, and must be able to scale.",
  example: {
    broken: "replicas: { min: 2, max: 2, targetCpu: 30% }",
    fixed: "replicas: { min: 2, max: 10, targetCpu: 30% }",
  },
  *check({ application }) {
    for (const [index, { name, replicas, resources }] of application.components.entries()) {
      const path = ["application", "components", index];
      if (replicas.kind === "autoscaled") {
        if (cpuMillicores(resources.requests.cpu) === 0) {
          yield {
            path: [...path, "resources", "requests", "cpu"],
            severity: "error",
            message: `${name} can't scale by CPU because it has no CPU request`,
            hint: "Set resources.requests.cpu to the usage of one replica under normal load.",
            related: [{ path: [...path, "replicas"], message: "autoscaling is configured here" }],
          };
        }
        if (replicas.min === replicas.max) {
          yield {
            path: [...path, "replicas", "max"],
            severity: "advice",
            message: `${name} can't scale: its minimum and maximum are both ${replicas.max} replicas`,
            hint: `Raise max, or disable autoscaling with replicas: ${replicas.max}`,
          };
        }
        const { targetCpuPercent: target } = replicas;
        if (target < LOWEST_TARGET || target > HIGHEST_TARGET) {
          yield {
            path: [...path, "replicas", "targetCpu"],
            message:
              target > HIGHEST_TARGET
                ? `${name} scales too late: at ${target}% CPU, its replicas are already overloaded`
                : `${name} scales too early: with a target of ${target}% CPU, it nearly always runs its maximum`,
            hint: "Use a target from 50% to 80%.",
          };
        }
      } else if (cpuMillicores(resources.requests.cpu) === 0) {
        yield {
          path: [...path, "resources", "requests", "cpu"],
          message: `${name} has no CPU request, so the scheduler can put too many replicas on one node`,
          hint: "Set resources.requests.cpu to the usage of one replica under normal load.",
        };
      }
      if (quantityBytes(resources.requests.memory) === 0) {
        yield {
          path: [...path, "resources", "requests", "memory"],
          message: `${name} has no memory request, so its replicas are the first to be killed if a node runs out of memory`,
          hint: "Set resources.requests.memory to the usage of one replica under normal load.",
        };
      }
    }
  },
};
