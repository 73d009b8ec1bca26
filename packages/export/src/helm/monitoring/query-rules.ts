import { alertsOf } from "@holdfast/deploy/add-ons";
import type { Alert } from "@holdfast/deploy/add-ons";
import type { Fleet } from "@holdfast/fleet";

/**
 * A query that runs regularly. Each row in its result triggers an alert. The collector's metrics are in AppMetrics: one row per sample, with its
 * value in `Sum`, and its labels and the names of the cluster in Properties.
 * https://learn.microsoft.com/azure/azure-monitor/reference/tables/appmetrics
 */
export interface QueryRule {
  readonly name: string;
  readonly severity: Alert["severity"];
  readonly summary: string;
  readonly query: string;
  readonly everyMinutes: 1 | 5;
  /** Time range of the query. Azure ingests data with a delay of minutes, so less than five would often return nothing. */
  readonly windowMinutes: 5 | 10 | 15;
  /** Text columns. Each combination triggers its own alert. */
  readonly dimensions: readonly string[];
}

/** Returns the alerts on controller metrics, missing metrics and cluster metrics (R30, R45). */
export function queryRules(fleet: Fleet): readonly QueryRule[] {
  const rehearses = fleet.backups.some(({ rehearsal }) => rehearsal !== undefined);
  return [
    ...alertsOf(fleet).map(ruleOf),
    controllerSilent(fleet),
    ...OF_CLUSTERS,
    ...(rehearses ? [RESTORE_FAILED] : []),
  ];
}

/** All sites send to one workspace. The `observer` label identifies the sender. */
function ruleOf(alert: Alert): QueryRule {
  const { name, severity, summary, by, forMinutes } = alert;
  return {
    name,
    severity,
    summary,
    query: kusto(alert),
    everyMinutes: severity === "critical" ? 1 : 5,
    windowMinutes: forMinutes > 5 ? 10 : 5,
    dimensions: [...by, "observer"],
  };
}

const OBSERVER = 'observer = tostring(Properties["holdfast.site"])';

function kusto({ metric, where = {}, by, value, above, forMinutes }: Alert): string {
  const conditions = Object.entries(where).map(([label, text]) => `| where tostring(Properties.${label}) == "${text}"`);
  const groups = [...by.map((label) => `${label} = tostring(Properties.${label})`), OBSERVER].join(", ");
  // A condition with a duration must be true for all samples; otherwise the latest sample counts.
  const newest = forMinutes < 5 ? "(At, Value) = arg_max(TimeGenerated, Sum)" : "Value = min(Sum)";
  return [
    "AppMetrics",
    `| where Name == "${metric}"`,
    ...conditions,
    `| summarize ${value === "max" ? newest : "Value = max(Sum) - min(Sum)"} by ${groups}`,
    `| where Value > ${above}`,
  ].join("\n");
}

function controllerSilent({ sites }: Fleet): QueryRule {
  return {
    name: "ControllerSilent",
    severity: "critical",
    summary: "A site's controller reports no metrics. The controller or the site's connection may be down",
    query: [
      `datatable(observer: string)[${sites.map(({ name }) => `"${name}"`).join(", ")}]`,
      `| join kind=leftanti (AppMetrics | where Name == "holdfast_site_verdict" | distinct ${OBSERVER}) on observer`,
    ].join("\n"),
    everyMinutes: 5,
    windowMinutes: 10,
    dimensions: ["observer"],
  };
}

/** Metrics of the collector's receiver `k8s_cluster`: open-telemetry/opentelemetry-collector-contrib receiver/k8sclusterreceiver/documentation.md */
const OF_CLUSTERS: readonly QueryRule[] = [
  {
    name: "NodeNotReady",
    severity: "warning",
    summary: "A node isn't ready",
    query: [
      "AppMetrics",
      '| where Name == "k8s.node.condition_ready"',
      `| summarize Value = max(Sum) by node = tostring(Properties["k8s.node.name"]), ${OBSERVER}`,
      "| where Value < 1",
    ].join("\n"),
    everyMinutes: 5,
    windowMinutes: 5,
    dimensions: ["node", "observer"],
  },
  {
    name: "ContainerRestarts",
    severity: "warning",
    summary: "A container restarts repeatedly",
    query: [
      "AppMetrics",
      '| where Name == "k8s.container.restarts"',
      `| summarize Value = max(Sum) - min(Sum) by pod = tostring(Properties["k8s.pod.name"]), container = tostring(Properties["k8s.container.name"]), ${OBSERVER}`,
      "| where Value > 2",
    ].join("\n"),
    everyMinutes: 5,
    windowMinutes: 15,
    dimensions: ["pod", "container", "observer"],
  },
];

/** Azure's queries cover at most two days, so they can't detect missing test restores over a longer time. */
const RESTORE_FAILED: QueryRule = {
  name: "RestoreFailed",
  severity: "warning",
  summary: "A test restore failed. Check whether the backups can be used",
  query: [
    "AppMetrics",
    '| where Name == "k8s.job.failed_pods" and tostring(Properties["k8s.job.name"]) contains "-rehearsal-"',
    `| summarize Value = max(Sum) by job = tostring(Properties["k8s.job.name"]), ${OBSERVER}`,
    "| where Value > 0",
  ].join("\n"),
  everyMinutes: 5,
  windowMinutes: 15,
  dimensions: ["job", "observer"],
};
