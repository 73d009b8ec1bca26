import { hubEndpoints } from "@holdfast/fleet/azure-stack-hub";
import { providerOf, tunnelKey } from "../../secret-storage/index.ts";
import { markdownText, shellQuote } from "../../syntax/index.ts";
import { assignmentsAt } from "./access.ts";
import { AGENT_SECRET } from "./build-agent-vm.ts";
import { azurePlaces } from "./azure-place.ts";
import { IPSEC_POLICY, vpnPeers } from "./connections.ts";
import { deployCommand } from "./deploy-command.ts";
import type { HubPlace, PlannedNetwork } from "./hub-place.ts";
import { plannedNetwork } from "./hub-place.ts";
import { sharedKeySecret, shellVariable } from "./names.ts";
import { siteTemplates } from "./site-templates.ts";
import { isFleetVault, vaultOf } from "./vault.ts";

/** Instructions for deploying the templates, for people and pipelines: all commands in order, and what to wait for. */
export function sitePage(place: HubPlace): string {
  const { name, platform } = place;
  const templates = siteTemplates(place);
  const commands = new Map(templates.map((template) => [template.name, deployCommand(template)]));
  const planned = plannedNetwork(place);
  const step = (file: string, title: string, ...text: readonly string[]): readonly string[] => {
    const command = commands.get(file);
    return command === undefined ? [] : [`## ${title}`, ...text.filter((line) => line !== ""), code(command)];
  };
  const groups = [...new Set(templates.map(({ resourceGroup }) => resourceGroup))];
  const sections = [
    `# ${name} on Azure Stack Hub`,
    `These templates use API profile ${platform.apiProfile}. Rendered by holdfast. Don't edit this file: change the fleet file and render it again. Each step is safe to repeat.`,
    "The parameters files contain values from the fleet file, and references to secrets that Resource Manager reads from the vault. All other values come from shell variables, as shown in the commands.",
    "## Sign in",
    code(signIn(place)),
    "Deploy `key-vault`, `access` and `locks` as Owner of the resource group, because Contributors can't create locks and role assignments. An administrator of the vault stores the secrets. The service principal, a Contributor, deploys the rest.",
    `Create missing resource groups:`,
    code(groups.map((group) => `az group create --name ${shellQuote(group)} --location ${platform.region}`).join("\n")),
    ...step("key-vault", "The vault", vaultText(place)),
    ...secretsSection(place),
    ...step("access", "Roles for groups", accessText(place)),
    ...step("1-network", "Phase 1: network and VPN gateway", networkText(planned)),
    ...(planned?.gatewayRange === undefined ? [] : [gatewayText(place, planned)]),
    ...step(
      "helper-vm",
      "The helper machine",
      `The machine has no public address. \`TOOLS_URL\` is the URL of a folder that ${name} can reach, on a mirror or in the Hub's storage. \`TOOLS_SHA256\` is the checksum of its file SHA256SUMS, which lists aks-engine-azurestack (release ${platform.engine.version}), az, kubectl, helm, jq and age. If the Hub uses a private CA, add the CA's certificate as a \`.crt\` file.`,
      'The Hub\'s marketplace must contain "Custom Script for Linux 2.0" and an Ubuntu 22.04 image. To use another image, set the image parameters.',
      code(`az vm image list --location ${platform.region} --publisher Canonical --all --output table`),
    ),
    ...step("build-agent-vm", "The pipeline agent", agentText()),
    ...step("2-connections", "Phase 2: tunnels", connectionsText(place)),
    ...clusterSection(place),
    ...step(
      "locks",
      "Locks",
      "Deploy the locks last, so that you can still delete a first attempt. To delete a locked resource, delete its lock first.",
    ),
  ];
  return `${sections.join("\n\n")}\n`;
}

function code(commands: string): string {
  return `\`\`\`sh\n${commands}\n\`\`\``;
}

/** All endpoints are derived from the portal's address. az discovers the remaining ones when it registers the cloud. */
function signIn({ platform, name }: HubPlace): string {
  const { management, storageSuffix, vaultDnsSuffix } = hubEndpoints(platform);
  const tenant = platform.identity === "adfs" ? "adfs" : '"$TENANT_ID"';
  // Command lines are visible to all users of the machine, so @ refers to a file with the secret.
  const credential =
    platform.authentication === "client-secret"
      ? '--password @"$CLIENT_SECRET_FILE"'
      : '--certificate "$CLIENT_CERTIFICATE_FILE"';
  return [
    "# Use a separate az configuration, so that you stay signed in to the cloud that holds the fleet's secrets.",
    `export AZURE_CONFIG_DIR="$HOME/.azure-${name}"`,
    "# az has its own list of certificate authorities. Use the system trust store, which may include the Hub's.",
    "export REQUESTS_CA_BUNDLE=/etc/ssl/certs/ca-certificates.crt",
    `az cloud show --name ${name} --output none 2> /dev/null || az cloud register --name ${name} --profile ${platform.apiProfile} \\\n  --endpoint-resource-manager ${management} --endpoint-sql-management https://notsupported \\\n  --suffix-storage-endpoint ${storageSuffix} --suffix-keyvault-dns .${vaultDnsSuffix}`,
    `az cloud set --name ${name}`,
    `# To sign in as a user instead: az login --tenant ${tenant}`,
    `az login --service-principal --tenant ${tenant} --username "$CLIENT_ID" ${credential}`,
    `az account set --subscription ${shellQuote(platform.subscription)}`,
    "SUBSCRIPTION_ID=$(az account show --query id --output tsv)",
    "WORK=$(mktemp -d)",
  ].join("\n");
}

function vaultText(place: HubPlace): string {
  const vault = vaultOf(place);
  const pipeline = isFleetVault(place.fleet, vault)
    ? " It also contains the secrets of the pipeline (`PIPELINE_OBJECT_ID`)."
    : "";
  return `\`${vault.name}\` must be on this Hub, because Resource Manager reads secrets only from its own vaults. Any user who can deploy here can use these secrets in a template. The group \`VAULT_ADMINISTRATORS_OBJECT_ID\` manages the secrets.${pipeline} A deployment removes all other access policies.`;
}

/** Reads secrets from files that only their owner can read, so that they appear neither in a command line nor in the shell's history. */
function secretsSection(place: HubPlace): readonly string[] {
  const { name } = vaultOf(place);
  const put = (secret: string, file: string) =>
    `az keyvault secret set --vault-name ${shellQuote(name)} --name ${shellQuote(secret)} --file "$WORK/${file}" --output none`;
  // Copies keys from the fleet's shared vault, if there is one, because both ends of a tunnel need the same key.
  const copied = place.role === "site" && place.fleet.access.secrets.kind !== "kubernetes";
  const peers = planned(place) && !copied ? vpnPeers(place) : [];
  const isCopied = copied && place.platform.authentication === "client-secret";
  const engine = isCopied ? undefined : place.platform.servicePrincipal.keyVaultSecret?.name;
  const lines = [
    "umask 077",
    ...(copied
      ? [
          "# Copy the tunnel keys and the service principal's secret from the fleet's vault. Populate that vault first: see access/_secrets/README.md.",
          `HUB_AZURE_CONFIG_DIR="$HOME/.azure-${place.name}" AZURE_CONFIG_DIR="$HOME/.azure" ../../access/${place.name}/fill-hub-vault.sh`,
        ]
      : []),
    ...peers.flatMap(({ member }) => {
      const secret = sharedKeySecret(place.name, member.name);
      // The fleet's vault already contains the key, and the other end needs the same one.
      if (place.fleet.access.secrets.kind !== "kubernetes")
        return [
          `# Save the key of the tunnel to ${member.name} in a file that only you can read. It is ${providerOf(place.fleet).where(tunnelKey(place.name, member.name))} in the fleet's vault.`,
          put(secret, secret),
        ];
      // One end generates the key: the first by name, unless the other end has no rendered templates.
      const here = member.platform.kind !== "azure-stack-hub" || place.name < member.name;
      return [
        here
          ? `# Run once: generate the pre-shared key for the tunnel to ${member.name}. Copy the file to the other end, which needs the same key.`
          : `# The key of this tunnel is generated at ${member.name}. Copy the file from there.`,
        ...(here ? [`openssl rand -base64 36 | tr -d '\\n' > "$WORK/${secret}"`] : []),
        put(secret, secret),
      ];
    }),
    ...(engine === undefined ? [] : ["# The secret of AKS Engine's service principal.", put(engine, engine)]),
    ...(place.fleet.delivery.selfHostedPools[place.name] === undefined
      ? []
      : ["# Token for registering an agent. Revoke it when the agent is registered.", put(AGENT_SECRET, AGENT_SECRET)]),
  ];
  return lines.length === 1
    ? []
    : ["Store the secrets. Files with secrets must be readable only by you:", code(lines.join("\n"))];
}

function planned(place: HubPlace): boolean {
  return plannedNetwork(place)?.gatewayRange !== undefined;
}

function accessText(place: HubPlace): string {
  const lines = assignmentsAt(place).map(({ group, role }) => {
    const through = group.includes.length === 0 ? "" : `, including the members of ${group.includes.join(", ")}`;
    return `- ${markdownText(`${group.name}${through}: ${role}`)}`;
  });
  const assignments = assignmentsAt(place);
  const lookUps = [...new Set(assignments.map(({ role }) => role))].map(
    (role) =>
      `${shellVariable("ROLE", role).slice(1)}=$(az role definition list --name ${shellQuote(role)} --query "[0].name" --output tsv)`,
  );
  return [
    "Create the groups in the directory, and note their object IDs.",
    lines.join("\n"),
    code(lookUps.join("\n")),
  ].join("\n\n");
}

function networkText(network: PlannedNetwork | undefined): string {
  if (network === undefined) return "";
  const { exists, virtualNetwork, resourceGroup, nodes, helpers } = network;
  return [
    exists
      ? `\`${virtualNetwork}\` exists. Only the subnets listed here are changed. Compare the output \`addressSpaces\` with the fleet file. If it already has a VPN gateway, add \`createVpnGateway=false\` here, and pass the gateway's name in phase 2.`
      : `Creates \`${virtualNetwork}\`.`,
    ...(helpers === undefined
      ? []
      : [`\`helperRange\` (${helpers.range}) was chosen automatically: check that it is free.`]),
    "A deployment replaces the subnet, so the attached route table is passed as a parameter. If the route table gets detached, run `attach-network.sh` again.",
    code(
      `ROUTE_TABLE_ID=$(az network vnet list --resource-group ${shellQuote(resourceGroup)} --output tsv \\\n  --query ${shellQuote(`[?name=='${virtualNetwork}'].subnets[] | [?name=='${nodes.name}'].routeTable.id | [0]`)})`,
    ),
  ].join("\n\n");
}

function gatewayText({ name }: HubPlace, { resourceGroup }: PlannedNetwork): string {
  const variable = shellVariable("GATEWAY_ADDRESS", name).slice(1);
  return [
    "Creating the gateway takes up to 45 minutes. The other sites need its address:",
    code(
      `${variable}=$(az deployment group show --name 1-network --resource-group ${shellQuote(resourceGroup)} --query properties.outputs.gatewayAddress.value --output tsv)`,
    ),
  ].join("\n\n");
}

function agentText(): string {
  return "The agent needs only outgoing HTTPS connections, and can be reached only by operators. The folder at `TOOLS_URL` must also contain the agent (vsts-agent-linux-x64-*.tar.gz) for Azure Pipelines, or the runner (actions-runner-linux-x64-*.tar.gz) for GitHub Actions.";
}

function connectionsText(place: HubPlace): string {
  const peers = vpnPeers(place).map(({ member }) => member);
  const hubs = peers.filter(({ platform }) => platform.kind === "azure-stack-hub").map(({ name }) => name);
  const inAzure = azurePlaces(place.fleet).map(({ name }) => name);
  const azure = peers.filter(({ name }) => inAzure.includes(name)).map(({ name }) => name);
  const others = peers
    .filter(({ platform, name }) => platform.kind !== "azure-stack-hub" && !inAzure.includes(name))
    .map(({ name }) => name);
  const policy = Object.entries(IPSEC_POLICY)
    .map(([field, value]) => `${field} ${value}`)
    .join(", ");
  return [
    `Wait until phase 1 is complete at ${peers.map(({ name }) => name).join(", ")}, and set ${peers.map(({ name }) => `\`${shellVariable("GATEWAY_ADDRESS", name).slice(1)}\``).join(", ")}.`,
    ...(hubs.length === 0
      ? []
      : [`Each Hub deploys its own end of a tunnel, so also run phase 2 at ${hubs.join(", ")}.`]),
    ...azure.map((name) => `${name} is in public Azure: see \`arm/${name}\` for its end of the tunnel.`),
    ...(others.length === 0
      ? []
      : [
          `${others.join(", ")} isn't on a Hub: set up its gateway there, with the same key and the address ranges of ${place.name}.`,
        ]),
    ...(place.network.vpnGateway?.sku === "Basic"
      ? ["A gateway with the Basic SKU uses the Hub's default policy."]
      : [`Both ends use the same policy: ${policy}.`]),
    "Tunnels have a lower MTU. On other gateways, clamp the TCP MSS to 1350 bytes.",
  ].join("\n\n");
}

/** Routes are attached by a script instead of a template, because their names are only known from AKS Engine's output. */
function clusterSection({ name, cluster }: HubPlace): readonly string[] {
  if (cluster === undefined) return [];
  return [
    "## Phase 3: the cluster",
    `On the helper machine, follow \`aks-engine/${name}/README.md\`: \`deploy.sh\` builds the cluster, and \`attach-network.sh\` attaches its routes to the nodes' subnet. Until then, pods can only reach pods on the same node.`,
  ];
}
