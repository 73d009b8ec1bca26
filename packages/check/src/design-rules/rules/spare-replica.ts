import { packageWorkloads } from "../package-workloads.ts";
import type { DesignRule } from "../rule.ts";

export const spareReplica: DesignRule = {
  id: "spare-replica",
  severity: "warning",
  requirements: ["R102", "R129"],
  asks: "Components that serve requests have at least two replicas at each site, and a readiness probe.",
  why: "A single replica is unavailable during each reboot and update. Without a readiness probe, requests are sent to replicas that aren't ready.",
  *check(fleet) {
    for (const [index, component] of fleet.application.components.entries()) {
      if (component.ports.length === 0) continue;
      const { replicas, name } = component;
      const fewest = replicas.kind === "fixed" ? replicas.count : replicas.min;
      if (fewest < 2) {
        yield {
          path: ["application", "components", index, "replicas", ...(replicas.kind === "fixed" ? [] : ["min"])],
          message: `${name} is unavailable whenever its node reboots, because it has ${fewest === 0 ? "no replica" : "only one replica"} at a site`,
          hint: "Use at least 2 replicas.",
        };
      }
      if (component.probes.readiness === undefined) {
        yield {
          path: ["application", "components", index],
          severity: "advice",
          message: `${name} gets requests before it is ready, because it has no readiness probe`,
          hint: "Add probes.readiness: { path: ..., port: ... }",
        };
      }
      const { exposure, probes } = component;
      const [kind] =
        Object.entries(probes).find(([, probe]) => probe.protocol === "http" && probe.port === exposure?.port) ?? [];
      if (exposure?.protocol === "grpc" && kind !== undefined) {
        yield {
          path: ["application", "components", index, "probes", kind],
          message: `the HTTP probe of ${name} will probably fail, because this port uses gRPC`,
          hint: `Use ${kind}: { protocol: grpc, port: ${exposure.port} }, which checks the gRPC health service.`,
        };
      }
    }
    for (const { path, title, replicas, pod, serves, hasBudget } of packageWorkloads(fleet)) {
      if (!serves || replicas === undefined) continue;
      if (replicas < 2) {
        yield {
          path,
          message: `${title} is unavailable whenever its node reboots, because it has ${replicas === 0 ? "no replica" : "only one replica"} at a site`,
          hint: "Set at least 2 replicas in the chart's values.",
        };
      } else if (!hasBudget) {
        yield {
          path,
          severity: "advice",
          message: `draining nodes can stop all replicas of ${title} at once, because it has no PodDisruptionBudget`,
          hint: "Enable the chart's PodDisruptionBudget, or add one with maxUnavailable: 1.",
        };
      }
      if (pod.containers.every(({ readinessProbe }) => readinessProbe === undefined)) {
        yield {
          path,
          severity: "advice",
          message: `${title} gets requests before it is ready, because it has no readiness probe`,
          hint: "Add a readinessProbe to its container.",
        };
      }
    }
  },
};
