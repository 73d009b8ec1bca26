import type { PlatformChart } from "./platform-chart.ts";
import { pullSecretValues, repositoryAndTag } from "./platform-chart.ts";

/** Provides metrics for autoscaling (R51). AKS Engine includes it in each cluster. */
export const metricsServer: PlatformChart = {
  release: "metrics-server",
  namespace: "kube-system",
  what: "Pod CPU and memory metrics, for autoscaling",
  pinAt: ({ application }, { role, platform }) =>
    role === "witness" ||
    platform.kind === "azure-stack-hub" ||
    application.components.every(({ replicas }) => replicas.kind === "fixed")
      ? undefined
      : {
          chart: "metrics-server",
          repository: "https://kubernetes-sigs.github.io/metrics-server",
          version: "3.13.0",
          kubernetes: "1.31 and later",
          images: { server: { host: "registry.k8s.io", path: "metrics-server/metrics-server", tag: "v0.8.0" } },
        },
  values: ({ fleet, image }) => ({
    ...pullSecretValues(fleet),
    image: repositoryAndTag(image("server")),
    replicas: 2,
    podDisruptionBudget: { enabled: true, maxUnavailable: 1 },
  }),
};
