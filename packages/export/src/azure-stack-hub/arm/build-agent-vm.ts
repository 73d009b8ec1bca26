import type { Delivery } from "@holdfast/fleet";
import { operatorRange, toolsParameters } from "./helper-vm.ts";
import type { HubPlace } from "./hub-place.ts";
import { plannedNetwork } from "./hub-place.ts";
import { installTools } from "./install-script.ts";
import { resourceName } from "./names.ts";
import { denyAllOther } from "./security-rules.ts";
import type { SecurityRule } from "./security-rules.ts";
import { parameter } from "./template.ts";
import type { Parameter, Template } from "./template.ts";
import { vaultOf } from "./vault.ts";
import { machineTemplate } from "./virtual-machine.ts";
import { shellScript } from "../../syntax/index.ts";
import buildAgent from "./scripts/build-agent-vm.sh" with { type: "text" };
import azurePipelines from "./scripts/register-azure-pipelines.sh" with { type: "text" };
import githubActions from "./scripts/register-github-actions.sh" with { type: "text" };
import jenkins from "./scripts/register-jenkins.sh" with { type: "text" };

/** Secret used to register an agent. Revoke it after registration. */
export const AGENT_SECRET = "pipeline-agent";

/**
 * Machine for the pipeline agent at a site that hosted agents can't reach (R133-R138). The agent polls its server and needs no
 * incoming connections, so its rules allow only outgoing HTTPS and the destinations in the fleet file.
 */
export function agentTemplate(place: HubPlace): Template | undefined {
  const script = agentScript(place);
  const pool = place.fleet.delivery.selfHostedPools[place.name];
  if (script === undefined || pool === undefined) return undefined;
  return machineTemplate(place, {
    what: "agent",
    rules: agentRules(place),
    rulesParameters: { operatorRange },
    install: script,
    environment: {
      TOOLS_URL: "toolsUrl",
      TOOLS_SHA256: "toolsSha256",
      SERVER_URL: "serverUrl",
      POOL: "agentPool",
      AGENT_TOKEN: "agentToken",
    },
    parameters: {
      ...toolsParameters,
      serverUrl: serverUrl(place.fleet.delivery),
      agentPool: { type: "string", about: "Pool or label of the agent.", value: pool },
      agentToken: {
        type: "securestring",
        about: "Token for registering an agent.",
        secret: { vaultId: vaultOf(place).id, name: AGENT_SECRET },
      },
    },
  });
}

/** Undefined for systems without supported agents. */
export function agentScript(place: HubPlace): string | undefined {
  const register = registrations[place.fleet.delivery.kind];
  if (register === undefined || place.fleet.delivery.selfHostedPools[place.name] === undefined) return undefined;
  return shellScript(
    buildAgent,
    { AGENT_NAME: resourceName(place.name, "agent", 60) },
    { "install-tools": installTools(place), register },
  );
}

/** The token is passed in the environment, or in a file that only root can read, because command lines are visible to all users of the machine. */
const registrations: Readonly<Partial<Record<string, string>>> = {
  "azure-pipelines": azurePipelines,
  // The runner reads its inputs from ACTIONS_RUNNER_INPUT_*: actions/runner, src/Runner.Listener/CommandSettings.cs.
  "github-actions": githubActions,
  jenkins,
};

/** In Azure DevOps and GitHub, the first part of a repository's path is the organization or collection. */
function serverUrl({ kind, repository }: Delivery): Parameter {
  const about =
    "URL of the pipeline server: an Azure DevOps organization or collection, a GitHub organization, or a Jenkins controller.";
  const [server] = /^https:\/\/[^/]+\/[^/]+/.exec(repository?.url ?? "") ?? [];
  const isThere =
    (kind === "azure-pipelines" && repository?.kind === "azure-repos") ||
    (kind === "github-actions" && repository?.kind === "github");
  return isThere && server !== undefined
    ? { type: "string", about, value: server }
    : { type: "string", about, fromShell: "$SERVER_URL" };
}

function agentRules(place: HubPlace): readonly SecurityRule[] {
  const { addresses } = place;
  const allow = (rule: Omit<SecurityRule, "access">): SecurityRule => ({ ...rule, access: "Allow" });
  const out = (
    name: string,
    about: string,
    protocol: "Tcp" | "Udp",
    ports: readonly number[],
    to?: readonly string[],
  ) => allow({ name, about, direction: "Outbound", protocol, ports, ...(to === undefined ? {} : { to }) });
  const planned = plannedNetwork(place);
  const others = otherPorts(place);
  return [
    allow({
      name: "allow-operators",
      about: "SSH for operators.",
      direction: "Inbound",
      protocol: "Tcp",
      from: [`[${parameter("operatorRange")}]`],
      ports: [22],
    }),
    out("allow-https", "The pipeline server, the Hub's endpoints, registries and the Kubernetes API.", "Tcp", [443]),
    out("allow-dns-udp", "DNS.", "Udp", [53]),
    out("allow-dns-tcp", "DNS over TCP, for long answers.", "Tcp", [53]),
    ...(others.length === 0
      ? []
      : [out("allow-listed", "Ports that the fleet file lists for egress and the proxy.", "Tcp", others)]),
    ...(planned === undefined
      ? []
      : [
          out(
            "allow-nodes",
            "The cluster's nodes: SSH and the Kubernetes API.",
            "Tcp",
            [...new Set([22, 443, addresses.peering.kubernetesApi?.port ?? 443])],
            [planned.nodes.range],
          ),
        ]),
    denyAllOther("Inbound"),
    denyAllOther("Outbound"),
  ];
}

/** Ports other than 443, which is always open. */
function otherPorts({ network }: HubPlace): readonly number[] {
  const { destinations, proxy } = network.egress;
  const proxies = [proxy?.http, proxy?.https].flatMap((url) => {
    const port = /^https?:\/\/[^/]*:(\d+)/.exec(url ?? "")?.[1];
    return port === undefined ? [] : [Number(port)];
  });
  const ports = new Set([...destinations.map(({ port }) => port), ...proxies]);
  return [...ports].filter((port) => port !== 443).toSorted((a, b) => a - b);
}
