import type { Fleet, Site } from "@holdfast/fleet";
import type { DesignRule, Violation } from "../rule.ts";

/** Checks R134 and R135 of the pattern separately: Microsoft-hosted agents can only deploy to what is reachable from the Internet. */
export const pipelineAgents: DesignRule = {
  id: "pipeline-agents",
  severity: "error",
  requirements: ["R133", "R134", "R135", "R136", "R137", "R138", "R139"],
  asks: "Sites that aren't reachable from the Internet have self-hosted pipeline agents, which can reach their server.",
  why: "Microsoft-hosted agents run in public Azure and can't deploy to such a site. A self-hosted agent needs only outgoing HTTPS connections.",
  example: {
    broken: "selfHostedPools:\n  seattle: seattle-hub\nstages: [orlando, seattle]",
    fixed: "selfHostedPools:\n  seattle: seattle-hub\n  orlando: orlando-hub\nstages: [orlando, seattle]",
  },
  *check(fleet) {
    const { sites, delivery } = fleet;
    if (delivery.kind === "none") return;
    yield* checkDisconnected(fleet);
    for (const [index, site] of sites.entries()) {
      const reason = needsOwnAgents(fleet, site);
      if (reason !== undefined && delivery.selfHostedPools[site.name] === undefined) {
        yield {
          path: ["delivery", "selfHostedPools"],
          message: `pipelines can't deploy to ${site.name}: ${reason}, and the site has no self-hosted agents`,
          hint: `Add to delivery.selfHostedPools: { ${site.name}: <pool> }. The agents need only outgoing HTTPS connections.`,
          related: [{ path: ["sites", index, "network", "internet"], message: "reachability is configured here" }],
        };
      }
      for (const [position, { purpose, host, port }] of site.network.egress.destinations.entries()) {
        if (purpose !== "pipelines" || port === 443 || delivery.kind !== "azure-pipelines") continue;
        yield {
          path: ["sites", index, "network", "egress", "destinations", position, "port"],
          severity: "advice",
          message: `agents connect to ${host} on port 443, not ${port}`,
          hint: "Remove the port, or set purpose: other if the entry is for something else.",
        };
      }
    }
  },
};

/** Returns why Microsoft-hosted agents can't deploy there; undefined if they can. */
function needsOwnAgents({ delivery }: Fleet, { name, platform, network }: Site): string | undefined {
  if (delivery.kind === "jenkins") return "Jenkins has no hosted agents";
  if (delivery.hosting === "server") return "an Azure DevOps Server has no Microsoft-hosted agents";
  const closed = [
    ...(platform.kind === "azure-stack-hub" && !network.internet.management ? ["management endpoints"] : []),
    ...(network.internet.kubernetesApi ? [] : ["Kubernetes API"]),
  ];
  return closed.length === 0
    ? undefined
    : `the ${closed.join(" and the ")} of ${name} can't be reached from the Internet`;
}

function* checkDisconnected({ sites, delivery }: Fleet): Iterable<Violation> {
  for (const [index, { name, platform }] of sites.entries()) {
    if (platform.kind !== "azure-stack-hub" || platform.connectivity !== "disconnected") continue;
    if (delivery.kind !== "azure-pipelines" || delivery.hosting !== "services") continue;
    yield {
      path: ["delivery"],
      message: `${name} is disconnected, so its agents can't reach Azure DevOps Services`,
      hint: "Use hosting: server, for an Azure DevOps Server on premises.",
      related: [{ path: ["sites", index, "platform", "connectivity"], message: "configured here" }],
    };
  }
}
