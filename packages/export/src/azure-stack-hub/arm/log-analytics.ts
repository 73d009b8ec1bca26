import type { Fleet } from "@holdfast/fleet";
import { queryRules } from "../../helm/index.ts";
import type { QueryRule } from "../../helm/index.ts";
import { azureType } from "./azure-versions.ts";
import { HERE, expression, idOf, parameter } from "./template.ts";
import type { Parameter, Resource, Template } from "./template.ts";

const WORKSPACE = "Microsoft.OperationalInsights/workspaces";
const COMPONENT = "Microsoft.Insights/components";
const ACTION_GROUP = "Microsoft.Insights/actionGroups";
/** Minimum and maximum retention of a workspace: 30 days to two years. */
const RETENTION_DAYS = { min: 30, max: 730 };
/** Maximum length of a short name in an action group, which is shown in messages. */
const SHORT_NAME_LENGTH_MAX = 12;

/**
 * Workspace for metrics and logs of the clusters (R29, R45), with alerts (R30). Collectors send to Application Insights, which writes to the
 * workspace. Personal data is removed before it leaves a site.
 */
export function logAnalyticsTemplate(fleet: Fleet): Template | undefined {
  const { name, monitoring } = fleet;
  if (monitoring.kind !== "azure-monitor" || monitoring.hosting !== "public-cloud") return undefined;
  const workspace = parameter("workspaceName");
  const id = idOf(WORKSPACE, expression(workspace));
  const retentionInDays = Math.min(Math.max(monitoring.retentionDays, RETENTION_DAYS.min), RETENTION_DAYS.max);
  const hasAlertMail = monitoring.alertMail !== undefined;
  return {
    parameters: {
      workspaceName: {
        type: "string",
        about: "4 to 63 letters, digits and hyphens.",
        value: monitoring.workspace ?? `${name}-logs`,
      },
      componentName: {
        type: "string",
        about: "Name of the Application Insights resource.",
        value: applicationInsights(fleet),
      },
      ...(hasAlertMail ? { alertMail: mailParameter(monitoring.alertMail) } : {}),
    },
    resources: [
      {
        ...azureType(WORKSPACE),
        name: `[${workspace}]`,
        location: HERE,
        properties: { sku: { name: "PerGB2018" }, retentionInDays },
      },
      {
        ...azureType(COMPONENT),
        name: `[${parameter("componentName")}]`,
        location: HERE,
        kind: "web",
        dependsOn: [`[${id}]`],
        properties: { Application_Type: "web", WorkspaceResourceId: `[${id}]` },
      },
      ...Object.entries(searches).map(([search, { title, query }]): Resource => ({
        ...azureType("Microsoft.OperationalInsights/workspaces/savedSearches"),
        name: `[concat(${workspace}, '/${search}')]`,
        dependsOn: [`[${id}]`],
        properties: { category: "holdfast", displayName: title, query, version: 2 },
      })),
      ...(hasAlertMail ? [actionGroup(name)] : []),
      ...queryRules(fleet).map((rule) => scheduledQueryRule(rule, name, id, hasAlertMail)),
    ],
    outputs: { workspaceId: { type: "string", value: `[reference(${id}).customerId]` } },
  };
}

/** The connection string isn't an output, because users who can read deployments would see it. */
export function applicationInsights({ name }: Pick<Fleet, "name">): string {
  return `${name}-insights`;
}

function mailParameter(value: string): Parameter {
  return { type: "string", about: "Recipients of alerts.", value };
}

function actionGroup(fleet: string): Resource {
  return {
    ...azureType(ACTION_GROUP),
    name: groupName(fleet),
    location: "global",
    properties: {
      enabled: true,
      groupShortName: fleet.slice(0, SHORT_NAME_LENGTH_MAX),
      emailReceivers: [{ name: "operators", emailAddress: `[${parameter("alertMail")}]`, useCommonAlertSchema: true }],
    },
  };
}

function groupName(fleet: string): string {
  return `${fleet}-operators`;
}

/** Azure's severities range from 0 (most severe) to 4. Critical alerts use 1. */
const SEVERITY = { critical: 1, warning: 2 } as const;

/** Each row of the result triggers an alert, which is resolved when the row disappears. */
function scheduledQueryRule(rule: QueryRule, fleet: string, workspaceId: string, hasAlertMail: boolean): Resource {
  const group = idOf(ACTION_GROUP, groupName(fleet));
  return {
    ...azureType("Microsoft.Insights/scheduledQueryRules"),
    name: `${fleet}-${rule.name}`,
    location: HERE,
    kind: "LogAlert",
    dependsOn: [`[${workspaceId}]`, ...(hasAlertMail ? [`[${group}]`] : [])],
    properties: {
      displayName: `${fleet}: ${rule.name}`,
      description: rule.summary,
      enabled: true,
      severity: SEVERITY[rule.severity],
      scopes: [`[${workspaceId}]`],
      evaluationFrequency: `PT${rule.everyMinutes}M`,
      windowSize: `PT${rule.windowMinutes}M`,
      criteria: {
        allOf: [
          {
            query: rule.query,
            timeAggregation: "Count",
            dimensions: rule.dimensions.map((column) => ({ name: column, operator: "Include", values: ["*"] })),
            operator: "GreaterThan",
            threshold: 0,
            failingPeriods: { numberOfEvaluationPeriods: 1, minFailingPeriodsToAlert: 1 },
          },
        ],
      },
      autoMitigate: true,
      // The table exists only after the first samples, and queries are invalid until then.
      skipQueryValidation: true,
      ...(hasAlertMail ? { actions: { actionGroups: [`[${group}]`] } } : {}),
    },
  };
}

const SITE = 'site = tostring(Properties["holdfast.site"])';

/** Saved queries for troubleshooting (R30). They use the collector's data, because Azure's own agent doesn't run on AKS Engine clusters. */
const searches: Readonly<Record<string, { readonly title: string; readonly query: string }>> = {
  "nodes-not-ready": {
    title: "Nodes that aren't ready, by site",
    query: `AppMetrics | where Name == "k8s.node.condition_ready" | summarize arg_max(TimeGenerated, Sum) by node = tostring(Properties["k8s.node.name"]), ${SITE} | where Sum < 1`,
  },
  "containers-restarted": {
    title: "Containers that restarted in the last hour",
    query: `AppMetrics | where TimeGenerated > ago(1h) and Name == "k8s.container.restarts" | summarize restarts = max(Sum) - min(Sum) by pod = tostring(Properties["k8s.pod.name"]), container = tostring(Properties["k8s.container.name"]), ${SITE} | where restarts > 0 | order by restarts desc`,
  },
  "node-processor-use": {
    title: "CPU usage of each node, to plan scaling",
    query: `AppMetrics | where Name == "k8s.node.cpu.usage" | summarize cores = avg(Sum) by node = tostring(Properties["k8s.node.name"]), bin(TimeGenerated, 5m) | render timechart`,
  },
  warnings: {
    title: "Kubernetes and container warnings, newest first",
    query: `AppTraces | where SeverityLevel >= 2 or Message contains '"type":"Warning"' | project TimeGenerated, ${SITE}, namespace = tostring(Properties["k8s.namespace.name"]), Message | order by TimeGenerated desc`,
  },
};
