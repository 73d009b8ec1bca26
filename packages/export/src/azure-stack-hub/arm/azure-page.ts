import type { Fleet } from "@holdfast/fleet";
import { providerOf } from "../../secret-storage/index.ts";
import type { StoredValue } from "../../secret-storage/index.ts";
import { shellQuote } from "../../syntax/index.ts";
import { azureTemplates } from "./azure-templates.ts";
import { deployCommand } from "./deploy-command.ts";
import { applicationInsights } from "./log-analytics.ts";

/** Instructions for deploying the templates for public Azure. */
export function azurePage(fleet: Fleet): string {
  const templates = azureTemplates(fleet);
  const [first] = templates;
  const group = shellQuote(first?.resourceGroup ?? "");
  const sections = [
    `# ${fleet.name} in public Azure`,
    "Rendered by holdfast. Don't edit this file: change the fleet file and render it again. Each step is safe to repeat. These resources contain no personal data: the application and its data are at the sites.",
    '```sh\nunset AZURE_CONFIG_DIR\naz cloud set --name AzureCloud\naz login\naz account set --subscription "$AZURE_SUBSCRIPTION"\naz group create --name ' +
      `${group} --location "$AZURE_LOCATION"\n\`\`\``,
    ...templates.flatMap((template) => [
      `## ${titles[template.name] ?? template.name}`,
      ...(notes(fleet)[template.name] ?? []),
      `\`\`\`sh\n${deployCommand(template)}\n\`\`\``,
      ...(template.name === "log-analytics" ? connectionString(fleet, template.resourceGroup) : []),
    ]),
  ];
  return `${sections.join("\n\n")}\n`;
}

const titles: Readonly<Record<string, string>> = {
  "key-vault": "The fleet's vault",
  "container-registry": "Images and charts",
  "log-analytics": "Metrics, logs and alerts",
  "traffic-manager": "Traffic Manager",
  "dns-delegation": "DNS for the application",
};

const CONNECTION: StoredValue = { scope: "fleet", name: "azure-monitor", key: "connection-string" };

/** The connection string gives write access, so it goes from Azure directly to the vault, and not to a file. */
function connectionString(fleet: Fleet, resourceGroup: string): readonly string[] {
  const provider = providerOf(fleet);
  const read = `az resource show --resource-group ${shellQuote(resourceGroup)} --resource-type Microsoft.Insights/components \\\n  --name ${applicationInsights(fleet)} --query properties.ConnectionString --output tsv`;
  return [
    `The clusters' collectors need its connection string. Store it with the fleet's secrets${provider.writable ? ", signed in as one of its administrators" : `: ${provider.where(CONNECTION)}`}:`,
    `\`\`\`sh\n${provider.writable ? `${read} | tr -d '\\n' |\n  ../../access/_secrets/put.sh ${shellQuote(provider.reference(CONNECTION))}` : read}\n\`\`\``,
  ];
}

function notes({ traffic, registry, delivery, monitoring }: Fleet): Readonly<Record<string, readonly string[]>> {
  const down = (traffic.probe.intervalMs * traffic.probe.fall + traffic.probe.timeoutMs) / 1_000;
  return {
    "key-vault": [
      `The template creates a lock, so deploy it as Owner. ${delivery.kind === "none" ? "" : "The pipeline (`PIPELINE_OBJECT_ID`) can read secrets, and store the logins that it creates. "}The group \`VAULT_ADMINISTRATORS_OBJECT_ID\` can set and delete them. A deployment removes all other access policies.`,
    ],
    "container-registry": [
      `The clusters pull images from ${registry.server} with the service principals that built them. To assign the pull role, you (and the pipeline) must be Owner, or both Contributor and User Access Administrator.`,
      '```sh\nROLE_ACRPULL=$(az role definition list --name AcrPull --query "[0].name" --output tsv)\n```',
    ],
    "log-analytics": [
      monitoring.alertMail === undefined
        ? "**Alerts are not sent**, because the fleet file has no `monitoring.alertMail`."
        : `Alerts are sent to ${monitoring.alertMail}. Azure sends a confirmation there when it creates the action group. Alerts only see data that has reached Azure, which takes a few minutes. A disconnected site sends none.`,
    ],
    "traffic-manager": [
      `After at most ${down} s, Traffic Manager no longer returns a failed site. Resolvers cache an answer for another ${traffic.ttlSeconds} s (predicted).`,
      ...(traffic.whenAllDown === "answer-none"
        ? [
            "Traffic Manager doesn't support `whenAllDown: answer-none`: if all sites appear down, it returns all of them.",
          ]
        : []),
    ],
    "dns-delegation": [
      traffic.provider === "azure-traffic-manager"
        ? `Users open ${traffic.host}. Delegate ${traffic.zone} in the parent zone to the name servers in the output \`nameServers\`.`
        : `Delegates ${traffic.zone} to the sites.`,
    ],
  };
}
