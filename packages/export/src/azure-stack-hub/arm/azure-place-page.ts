import { gatewayAddress, providerOf } from "../../secret-storage/index.ts";
import { shellQuote } from "../../syntax/index.ts";
import { gatewayTemplates } from "./azure-gateway.ts";
import type { AzurePlace } from "./azure-place.ts";
import { IPSEC_POLICY } from "./connections.ts";
import { deployCommand } from "./deploy-command.ts";
import { sharedKeySecret, shellVariable } from "./names.ts";
import { publicVault } from "./public-vault.ts";

/** Instructions for deploying the VPN of a site in public Azure: all commands in order, and what to wait for. */
export function azurePlacePage(place: AzurePlace): string {
  const { name, planned } = place;
  const [network = "", connections = ""] = gatewayTemplates(place).map(deployCommand);
  const sections = [
    `# ${name} in public Azure`,
    "These steps set up this site's VPN. Rendered by holdfast. Don't edit this file: change the fleet file and render it again. Each step is safe to repeat.",
    clusterText(place),
    "## Sign in",
    code(signIn(place)),
    "## Phase 1: network and VPN gateway",
    planned.exists
      ? `\`${planned.virtualNetwork}\` already exists, so only the gateway's subnet is added. Compare the output \`addressSpaces\` with the fleet file. If it already has a VPN gateway, add \`createVpnGateway=false\` here, and pass the gateway's name in phase 2.`
      : `Creates \`${planned.virtualNetwork}\` if it doesn't exist. Don't redeploy the network later, because that would delete other subnets.`,
    `\`gatewayRange\` (${planned.gatewayRange}) must be free. The subnet gets no security group and no route table.`,
    ...(planned.exists ? [] : [code(detectNetworkCommand(place))]),
    code(network),
    "Creating the gateway takes up to 45 minutes. The other sites need its address:",
    code(publishAddressCommand(place)),
    "## Phase 2: tunnels",
    `Wait until phase 1 is complete at ${place.peers.map(({ member }) => member.name).join(", ")}, because their addresses are needed:`,
    code(peerAddresses(place)),
    keysText(place),
    `Both ends use the same policy: ${Object.entries(IPSEC_POLICY)
      .map(([field, value]) => `${field} ${value}`)
      .join(", ")}. This is the default for Hub gateways with the Basic SKU.`,
    code(connections),
  ];
  return `${sections.join("\n\n")}\n`;
}

function code(commands: string): string {
  return `\`\`\`sh\n${commands}\n\`\`\``;
}

function clusterText({ planned, nodeAddresses }: AzurePlace): string {
  const where = planned.nodes === undefined ? "with its own subnet" : `in its subnet \`${planned.nodes.name}\``;
  const expected =
    nodeAddresses.length === 0 ? "" : ` The other sites expect it at ${nodeAddresses.join(" and ")}, in that network.`;
  return `Create the cluster's nodes in \`${planned.virtualNetwork}\`, ${where}.${expected} Its security group must allow the ports of the stores, only from the address ranges of the other sites.`;
}

function signIn({ region, planned, fleet }: AzurePlace): string {
  const vault = publicVault(fleet);
  return [
    "umask 077",
    "unset AZURE_CONFIG_DIR",
    "az cloud set --name AzureCloud",
    "az login",
    ...(vault === undefined ? [] : [`# Select the subscription that contains the vault ${vault.name}.`]),
    'az account set --subscription "$AZURE_SUBSCRIPTION"',
    ...(vault === undefined ? [] : ["SUBSCRIPTION_ID=$(az account show --query id --output tsv)"]),
    "WORK=$(mktemp -d)",
    `az group create --name ${shellQuote(planned.resourceGroup)} --location ${region === undefined ? '"$AZURE_LOCATION"' : shellQuote(region)}`,
  ].join("\n");
}

function detectNetworkCommand({ planned }: AzurePlace): string {
  const query = `contains([].name, '${planned.virtualNetwork}') && 'false' || 'true'`;
  return `CREATE_NETWORK=$(az network vnet list --resource-group ${shellQuote(planned.resourceGroup)} --output tsv \\\n  --query ${shellQuote(query)})`;
}

function addressOf(site: string): string {
  return shellVariable("GATEWAY_ADDRESS", site).slice(1);
}

function publishAddressCommand({ fleet, name, planned }: AzurePlace): string {
  const provider = providerOf(fleet);
  return [
    `${addressOf(name)}=$(az deployment group show --name 1-network --resource-group ${shellQuote(planned.resourceGroup)} --query properties.outputs.gatewayAddress.value --output tsv)`,
    provider.writable
      ? `printf '%s' "$${addressOf(name)}" | ../../access/_secrets/put.sh ${shellQuote(provider.reference(gatewayAddress(name)))}`
      : `echo "$${addressOf(name)}"`,
  ].join("\n");
}

function peerAddresses({ fleet, peers }: AzurePlace): string {
  const vault = publicVault(fleet);
  return peers
    .map(({ member: { name } }) =>
      vault === undefined
        ? `${addressOf(name)}= # the public address of the gateway of ${name}`
        : `${addressOf(name)}=$(az keyvault secret show --vault-name ${shellQuote(vault.name)} --name ${shellQuote(providerOf(fleet).reference(gatewayAddress(name)))} --query value --output tsv)`,
    )
    .join("\n");
}

function keysText({ fleet, name, peers }: AzurePlace): string {
  const vault = publicVault(fleet);
  return vault === undefined
    ? `Both ends of a tunnel must use the same pre-shared key. Write each tunnel's key to ${peers.map(({ member }) => `\`$WORK/${sharedKeySecret(name, member.name)}\``).join(", ")}. Delete the files afterwards.`
    : `Resource Manager reads the tunnels' pre-shared keys from \`${vault.name}\`. To deploy, you need a role with \`Microsoft.KeyVault/vaults/deploy/action\` on it, such as Contributor.`;
}
