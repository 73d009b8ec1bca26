import { chartsAt } from "@holdfast/deploy/add-ons";
import { membersOf } from "@holdfast/fleet";
import type { Fleet } from "@holdfast/fleet";
import { rebootTimes } from "@holdfast/fleet/azure-stack-hub";
import { shellQuote } from "../syntax/index.ts";

/** Explains how to use the folder. */
export function describeHelm(fleet: Fleet): string {
  const { application, monitoring, access } = fleet;
  const [first] = fleet.sites;
  const site = first?.name ?? "SITE";
  return [
    `# Helm for ${fleet.name}`,
    "",
    "Rendered by holdfast. Don't edit this file: change the fleet file and render it again.",
    "",
    "## The application",
    "",
    `\`_charts/${application.name}\` contains the chart, version ${application.version}. \`<site>/values.yaml\` contains the values that differ per site.`,
    "",
    "```sh",
    `helm package _charts/${application.name} && helm push ${application.name}-${application.version}.tgz ${shellQuote(chartsAt(fleet))}`,
    `helm upgrade --install ${application.name} ${shellQuote(`${chartsAt(fleet)}/${application.name}`)} --version ${application.version} \\`,
    `  --namespace ${application.namespace} --values ${site}/values.yaml --wait --timeout 10m`,
    "```",
    "",
    "The chart contains the same objects as the folder `kubernetes`. Use only one of them for the application, because each would revert",
    "the changes of the other. The namespace, the stores and holdfast's controller aren't part of the chart, because data must outlive a",
    "release: apply them from `kubernetes` first, then install the chart.",
    "",
    "## Cluster add-ons",
    "",
    "`_charts/platform.yaml` lists all charts with their versions and images, and `<site>/platform` contains their values. `holdfast apply` installs the add-ons listed in",
    "`addons.install` of the fleet file. For the others, `holdfast doctor` reports what is missing.",
    ...secretsOf(fleet),
    "",
    ...ingressNotes(fleet),
    ...(access.secrets.kind === "azure-key-vault"
      ? [
          "",
          "Secrets are stored in Azure Key Vault. On a Hub, the pipeline creates the Kubernetes Secrets from it, because the documentation doesn't",
          "confirm that an operator in the cluster can read a Hub's Key Vault.",
        ]
      : []),
    "",
    ...reboots(fleet),
    "## Alerts",
    "",
    ...(monitoring.kind === "none"
      ? ["The fleet file has `monitoring: { kind: none }`, so no alerts are rendered."]
      : [
          ...(monitoring.kind === "azure-monitor"
            ? [
                "`_monitoring/alerts.kql` contains the queries, based on the data that the collector sends to Application Insights. `arm/_azure/log-analytics.json` runs",
                `them and ${monitoring.alertMail === undefined ? "sends no notifications, because the fleet file has no `monitoring.alertMail`" : `sends email to ${monitoring.alertMail}`}. There is an alert for failed test restores, but not for missing ones.`,
              ]
            : [
                "`_monitoring` contains the alerts, based on metrics of holdfast's controllers and kube-state-metrics. Controllers have no metric for the age of",
                "a backup, so the alert uses the last successful test restore.",
              ]),
        ]),
    "",
  ].join("\n");
}

function ingressNotes({ traffic }: Fleet): readonly string[] {
  switch (traffic.ingressController) {
    case "f5-nginx":
      return [
        "The ingress controller is F5's NGINX Ingress Controller, not the community's ingress-nginx, which was retired in March 2026.",
        "It ignores the annotations of ingress-nginx (`nginx.ingress.kubernetes.io/...`).",
      ];
    case "traefik":
      return ["The ingress controller is Traefik, with the class `traefik`."];
    case "ingress-nginx":
      return [
        "The ingress controller is the community's ingress-nginx. It was retired in March 2026 (last chart: 4.15.1) and gets no security fixes.",
        "Set `traffic.ingressController: f5-nginx`, render again, and change one site at a time.",
      ];
  }
}

function secretsOf({ registry, monitoring, traffic }: Fleet): readonly string[] {
  const { tls } = traffic;
  const solver = tls.kind === "cert-manager" ? tls.solver : undefined;
  const secrets = [
    ...(registry.pullSecret === undefined
      ? []
      : [`\`${registry.pullSecret}\` in each add-on's namespace: pulls images from ${registry.server}`]),
    ...(monitoring.kind === "prometheus"
      ? [
          `\`monitoring/holdfast-alertmanager\`, key \`alertmanager.yaml\`: Alertmanager's configuration, with your mail server${monitoring.alertMail === undefined ? "" : ` and the receiver ${monitoring.alertMail}`}`,
          "`monitoring/holdfast-grafana`, keys `admin-user`, `admin-password`: login of the Grafana administrator",
        ]
      : []),
    ...(monitoring.kind === "azure-monitor"
      ? [
          `\`monitoring/azure-monitor\`, key \`connection-string\`: connects to the Application Insights resource that writes to the workspace${monitoring.workspace === undefined ? "" : ` ${monitoring.workspace}`}`,
        ]
      : []),
    ...(solver?.kind === "private-ca"
      ? [`\`cert-manager/${solver.secret}\`, keys \`tls.crt\`, \`tls.key\`: the authority's certificate and key`]
      : []),
    ...(solver?.kind === "dns-01"
      ? [
          `\`cert-manager/${solver.secret}\`, key \`${solver.provider === "rfc2136" ? "tsig-secret" : "client-secret"}\`: lets cert-manager write to ${solver.zone}`,
        ]
      : []),
  ];
  return secrets.length === 0 ? [] : ["Create these Secrets first:", "", ...secrets.map((line) => `- ${line}`)];
}

function reboots(fleet: Fleet): readonly string[] {
  const { maintenance } = fleet;
  if (maintenance.reboots !== "kured") return [];
  const without = membersOf(fleet)
    .filter(({ name }) => rebootTimes(maintenance.windows.filter(({ site }) => site === name)) === undefined)
    .map(({ name }) => name);
  if (without.length === 0) return [];
  return [
    "## Reboots",
    "",
    `kured isn't installed at ${without.join(", ")}, because the fleet file has no maintenance window for it. Without a window, kured could`,
    "reboot nodes at any time, even at two sites at once.",
    "",
  ];
}
