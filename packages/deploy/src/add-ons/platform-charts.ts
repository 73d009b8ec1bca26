import type { AddonName } from "@holdfast/fleet";
import { certManager, certManagerOfOperators } from "./cert-manager.ts";
import { collectorOfCluster, collectorOfNodes } from "./azure-monitor.ts";
import { barmanCloud, cloudnativePg, perconaMongodb } from "./database-operators.ts";
import { f5Nginx } from "./f5-nginx.ts";
import { externalSecrets } from "./external-secrets.ts";
import { ingressNginx } from "./ingress-nginx.ts";
import { kured } from "./kured.ts";
import { metricsServer } from "./metrics-server.ts";
import type { PlatformChart } from "./platform-chart.ts";
import { traefik } from "./traefik.ts";
import { prometheusStack } from "./prometheus.ts";

/** Charts of each add-on in the fleet file. Each cluster gets those that it needs. */
export const addonCharts: Readonly<Record<AddonName, readonly PlatformChart[]>> = {
  "metrics-server": [metricsServer],
  "external-secrets": [externalSecrets],
  "ingress-controller": [f5Nginx, traefik, ingressNginx],
  "cert-manager": [certManager],
  monitoring: [prometheusStack, collectorOfNodes, collectorOfCluster],
  kured: [kured],
  "database-operators": [certManagerOfOperators, cloudnativePg, barmanCloud, perconaMongodb],
};

export const platformCharts: readonly PlatformChart[] = Object.values(addonCharts).flat();
