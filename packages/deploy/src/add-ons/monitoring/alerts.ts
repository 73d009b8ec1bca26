import { longestGapMs } from "@holdfast/fleet";
import type { Fleet } from "@holdfast/fleet";
import { backupNames } from "@holdfast/fleet/cluster-objects";
import { backedUpStores } from "../../manifests/index.ts";

/** Alerts (R30), based on the metrics that holdfast's controller provides at /metrics. */
export interface Alert {
  readonly name: string;
  readonly metric: string;
  /** Required values of labels. */
  readonly where?: Readonly<Record<string, string>>;
  /** Labels that distinguish alerts. */
  readonly by: readonly string[];
  /** How the samples of a group are combined. */
  readonly value: "max" | "increase-5m";
  readonly above: number;
  readonly forMinutes: number;
  readonly severity: "critical" | "warning";
  readonly summary: string;
}

const LAG_BYTES_MAX = 16 * 1024 * 1024;
const DAY_MS = 86_400_000;

export function alertsOf({ stores, traffic }: Fleet): readonly Alert[] {
  const hasPostgresql = stores.some(({ engine }) => engine === "postgresql");
  return [
    {
      name: "SiteDown",
      metric: "holdfast_site_verdict",
      where: { verdict: "down" },
      by: ["site"],
      value: "max",
      above: 0,
      forMinutes: 1,
      severity: "critical",
      summary: "A site is down. Users are sent to other sites",
    },
    {
      name: "SiteUnknown",
      metric: "holdfast_site_verdict",
      where: { verdict: "unknown" },
      by: ["site"],
      value: "max",
      above: 0,
      forMinutes: 5,
      severity: "warning",
      summary: "This site can't determine whether another site is up. Check the connection between them",
    },
    {
      name: "ProbesFail",
      metric: "holdfast_probes_total",
      where: { result: "failed" },
      by: ["site"],
      value: "increase-5m",
      above: 10,
      forMinutes: 5,
      severity: "warning",
      summary: "Some probes of a site are failing. It may be slow",
    },
    ...(hasPostgresql ? POSTGRESQL : []),
    ...(traffic.provider === "holdfast-dns" ? [DNS] : []),
  ];
}

const POSTGRESQL: readonly Alert[] = [
  {
    name: "StandbyLags",
    metric: "holdfast_store_lag_bytes",
    by: ["store", "standby"],
    value: "max",
    above: LAG_BYTES_MAX,
    forMinutes: 1,
    severity: "warning",
    summary: "A standby is more than 16 MiB behind its primary",
  },
  {
    name: "NotReplicated",
    metric: "holdfast_store_durability",
    where: { durability: "local-only" },
    by: ["store"],
    value: "max",
    above: 0,
    forMinutes: 1,
    severity: "critical",
    summary: "Commits are only on the primary's disk, and would be lost with its site",
  },
  {
    name: "WritesBlocked",
    metric: "holdfast_store_durability",
    where: { durability: "blocked" },
    by: ["store"],
    value: "max",
    above: 0,
    forMinutes: 1,
    severity: "critical",
    summary: "Writes are blocked because no standby is connected",
  },
  {
    name: "LeaseLost",
    metric: "holdfast_store_role",
    where: { role: "fenced" },
    by: ["store"],
    value: "max",
    above: 0,
    forMinutes: 1,
    severity: "critical",
    summary: "This site's database server stopped accepting writes because it lost the site lease",
  },
  {
    name: "StoreUnreachable",
    metric: "holdfast_store_role",
    where: { role: "unreachable" },
    by: ["store"],
    value: "max",
    above: 0,
    forMinutes: 2,
    severity: "critical",
    summary: "This site's database server doesn't respond to its controller",
  },
];

const DNS: Alert = {
  name: "DnsFails",
  metric: "holdfast_dns_answers_total",
  where: { rcode: "SERVFAIL" },
  by: ["transport"],
  value: "increase-5m",
  above: 0,
  forMinutes: 5,
  severity: "warning",
  summary: "DNS queries for the application's host name fail with SERVFAIL",
};

/** Returns the alerts as Prometheus rule groups: https://prometheus.io/docs/prometheus/latest/configuration/alerting_rules/ */
export function prometheusGroups(fleet: Fleet) {
  return [
    {
      name: "holdfast",
      rules: [
        ...alertsOf(fleet).map((alert) => ({
          alert: `Holdfast${alert.name}`,
          expr: promql(alert),
          for: `${alert.forMinutes}m`,
          labels: { severity: alert.severity, fleet: fleet.name },
          annotations: { summary: alert.summary },
        })),
        ...(fleet.backups.some(({ rehearsal }) => rehearsal !== undefined) ? [restoreNotRehearsed(fleet)] : []),
        ...(backedUpStores(fleet).length > 0 ? backupAlerts(fleet) : []),
        {
          alert: "HoldfastControllerSilent",
          expr: "absent(holdfast_site_verdict)",
          for: "2m",
          labels: { severity: "critical", fleet: fleet.name },
          annotations: {
            summary:
              "This site's controller reports no metrics. If it is down, this site has no vote and doesn't answer DNS queries",
          },
        },
      ],
    },
  ];
}

export function promql({ metric, where = {}, by, value, above }: Alert): string {
  const labels = Object.entries(where).map(([label, text]) => `${label}=${JSON.stringify(text)}`);
  const selected = labels.length === 0 ? metric : `${metric}{${labels.join(",")}}`;
  switch (value) {
    case "max":
      return `max by (${by.join(", ")}) (${selected}) > ${above}`;
    case "increase-5m":
      return `sum by (${by.join(", ")}) (increase(${selected}[5m])) > ${above}`;
  }
}

/** Alerts on the metrics of holdfast's backup pods. */
function backupAlerts(fleet: Fleet) {
  const labels = { severity: "warning", fleet: fleet.name };
  return [
    {
      alert: "HoldfastBackupBehind",
      expr: "time() - max by (store, target) (holdfast_backup_archived_seconds) > 600",
      for: "5m",
      labels,
      annotations: { summary: "A store's changes haven't been archived for more than ten minutes" },
    },
    {
      alert: "HoldfastBackupFailing",
      expr: "max by (store, target) (holdfast_backup_failing) > 0",
      for: "30m",
      labels,
      annotations: { summary: "Backups of a store are failing. `holdfast backups` shows why" },
    },
    {
      alert: "HoldfastBackupSilent",
      expr: `up{job=~"${backedUpStores(fleet)
        .map(({ store }) => backupNames(store.name).workload)
        .join("|")}"} == 0`,
      for: "10m",
      labels,
      annotations: { summary: "A backup pod doesn't respond, so this site may not be taking backups" },
    },
    {
      alert: "HoldfastRestoreOverdue",
      expr: `time() - max by (store) (holdfast_backup_rehearsed_seconds) > ${rehearsalAgeSecondsMax(fleet)}`,
      for: "60m",
      labels,
      annotations: { summary: "A store's test restore is overdue" },
    },
    {
      alert: "HoldfastRestoreFailed",
      expr: "min by (store, target) (holdfast_backup_rehearsal_passed) == 0",
      for: "1m",
      labels,
      annotations: { summary: "The test restore of the latest backup failed" },
    },
  ];
}

/**
 * Controllers have no metric for the age of operators' backups, so this uses the last successful test restore of `databases/`, or the age of the
 * CronJob if there was none. From kube-state-metrics: docs/metrics/workload/cronjob-metrics.md in kubernetes/kube-state-metrics.
 */
function restoreNotRehearsed(fleet: Fleet) {
  const of = '{cronjob=~".+-rehearsal"}';
  return {
    alert: "HoldfastRestoreNotRehearsed",
    expr: `time() - max by (namespace, cronjob) (kube_cronjob_status_last_successful_time${of} or kube_cronjob_created${of}) > ${rehearsalAgeSecondsMax(fleet)}`,
    for: "60m",
    labels: { severity: "warning", fleet: fleet.name },
    annotations: { summary: "No test restore has succeeded for more than eight days" },
  };
}

/** A test restore is overdue one day after the longest scheduled interval, with a minimum of eight days. */
function rehearsalAgeSecondsMax({ backups }: Fleet): number {
  const gapsMs = backups.map(({ rehearsal }) => (rehearsal === undefined ? 0 : (longestGapMs(rehearsal) ?? 0)));
  return (Math.max(7 * DAY_MS, ...gapsMs) + DAY_MS) / 1000;
}
