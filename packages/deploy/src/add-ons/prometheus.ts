import type { Fleet } from "@holdfast/fleet";
import { prettyJson } from "@holdfast/fleet/base";
import { CONTROLLER_NAME, SYSTEM_NAMESPACE, backupNames, selectorOf } from "@holdfast/fleet/cluster-objects";
import { backedUpStores } from "../manifests/index.ts";
import { prometheusGroups } from "./monitoring/alerts.ts";
import { dashboard } from "./monitoring/dashboard.ts";
import type { PlatformChart, PlatformContext } from "./platform-chart.ts";
import { pullSecretNames, registryAndTag } from "./platform-chart.ts";

/** Secret with Alertmanager's configuration, provided by the user. */
const ALERTMANAGER_SECRET = "holdfast-alertmanager";
const GRAFANA_SECRET = "holdfast-grafana";

/**
 * Metrics, alerts and dashboards within the site, with one Prometheus per site, to avoid a single point of failure (R29, R30, R45). Logs stay
 * in the cluster. Releases show chart 77.11.1 with operator v0.85.0; keys: charts/kube-prometheus-stack/values.yaml in
 * prometheus-community/helm-charts.
 */
export const prometheusStack: PlatformChart = {
  release: "kube-prometheus-stack",
  namespace: "monitoring",
  what: "Site-local metrics, alerts and dashboards for nodes, containers and controllers",
  fleetValues: prometheusValues,
  manifests: ({ fleet }) => ({
    // Grafana's sidecar finds it by its label.
    "dashboard.yaml": {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name: "holdfast-dashboard", namespace: "monitoring", labels: { grafana_dashboard: "1" } },
      data: { "holdfast.json": prettyJson(dashboard(fleet)) },
    },
  }),
  pinAt: ({ monitoring }, { role }) =>
    role === "witness" || monitoring.kind !== "prometheus"
      ? undefined
      : {
          chart: "kube-prometheus-stack",
          repository: "https://prometheus-community.github.io/helm-charts",
          version: "77.11.1",
          kubernetes: ">=1.25.0-0",
          images: {
            operator: { host: "quay.io", path: "prometheus-operator/prometheus-operator", tag: "v0.85.0" },
            reloader: { host: "quay.io", path: "prometheus-operator/prometheus-config-reloader", tag: "v0.85.0" },
            webhook: { host: "registry.k8s.io", path: "ingress-nginx/kube-webhook-certgen", tag: "v1.6.2" },
            prometheus: { host: "quay.io", path: "prometheus/prometheus", tag: "v3.5.0" },
            alertmanager: { host: "quay.io", path: "prometheus/alertmanager", tag: "v0.28.1" },
            nodeExporter: { host: "quay.io", path: "prometheus/node-exporter", tag: "v1.9.1" },
            stateMetrics: { host: "registry.k8s.io", path: "kube-state-metrics/kube-state-metrics", tag: "v2.17.0" },
            grafana: { host: "docker.io", path: "grafana/grafana", tag: "12.1.1" },
            sidecar: { host: "quay.io", path: "kiwigrid/k8s-sidecar", tag: "1.30.10" },
          },
        },
  values,
};

/** Chart values with the alert rules. */
export function prometheusValues(fleet: Fleet) {
  return { additionalPrometheusRulesMap: { holdfast: { groups: prometheusGroups(fleet) } } };
}

function values({ fleet, image }: PlatformContext) {
  const at = (name: string) => registryAndTag(image(name));
  const names = pullSecretNames(fleet);
  return {
    ...(names.length === 0 ? {} : { global: { imagePullSecrets: names } }),
    prometheusOperator: {
      image: at("operator"),
      prometheusConfigReloader: { image: at("reloader") },
      admissionWebhooks: { patch: { image: at("webhook") } },
    },
    prometheus: {
      prometheusSpec: {
        image: at("prometheus"),
        retention: `${fleet.monitoring.retentionDays}d`,
        resources: { requests: { cpu: "200m", memory: "512Mi" }, limits: { memory: "2Gi" } },
        storageSpec: {
          volumeClaimTemplate: {
            spec: {
              accessModes: ["ReadWriteOnce"],
              ...storageClass(fleet),
              resources: { requests: { storage: "20Gi" } },
            },
          },
        },
        // Removes personal data from labels of all metrics (R5).
        ...(fleet.monitoring.personalFields.length === 0
          ? {}
          : {
              scrapeClasses: [
                {
                  name: "without-personal-fields",
                  default: true,
                  metricRelabelings: [
                    { action: "labeldrop", regex: fleet.monitoring.personalFields.map(escape).join("|") },
                  ],
                },
              ],
            }),
      },
      additionalServiceMonitors: [
        {
          name: CONTROLLER_NAME,
          namespaceSelector: { matchNames: [SYSTEM_NAMESPACE] },
          selector: { matchLabels: selectorOf({ fleet: fleet.name, name: CONTROLLER_NAME }) },
          endpoints: [{ port: "http", path: "/metrics", interval: "10s" }],
        },
        ...backedUpStores(fleet).map(({ store }) => ({
          name: backupNames(store.name).workload,
          namespaceSelector: { matchNames: [fleet.application.namespace] },
          selector: { matchLabels: selectorOf({ fleet: fleet.name, name: backupNames(store.name).workload }) },
          // The store's CA is in a Secret of another namespace, which a ServiceMonitor can't refer to. A scrape sends no credentials.
          endpoints: [
            {
              port: "backups",
              path: "/metrics",
              interval: "30s",
              scheme: "https",
              tlsConfig: { insecureSkipVerify: true },
            },
          ],
        })),
      ],
    },
    alertmanager: {
      alertmanagerSpec: { image: at("alertmanager"), useExistingSecret: true, configSecret: ALERTMANAGER_SECRET },
    },
    grafana: {
      image: at("grafana"),
      ...(names.length === 0 ? {} : { imagePullSecrets: names }),
      admin: { existingSecret: GRAFANA_SECRET, userKey: "admin-user", passwordKey: "admin-password" },
      initChownData: { enabled: false },
      testFramework: { enabled: false },
      sidecar: { image: at("sidecar"), dashboards: { enabled: true, label: "grafana_dashboard" } },
    },
    "kube-state-metrics": { image: at("stateMetrics") },
    "prometheus-node-exporter": { image: at("nodeExporter") },
  };
}

/** Uses the storage class of the stores, if the file has one. */
function storageClass({ stores }: PlatformContext["fleet"]) {
  const className = stores.find(({ storage }) => storage.className !== undefined)?.storage.className;
  return className === undefined ? {} : { storageClassName: className };
}

function escape(field: string): string {
  return field.replaceAll(/[.*+?^${}()|[\]\\]/g, "\\$&");
}
