import { membersOf } from "@holdfast/fleet";
import type { Fleet } from "@holdfast/fleet";
import {
  azurePlaces,
  azureTemplates,
  hubPlaces,
  isFleetVault,
  publicVault,
  vaultOf,
} from "../../azure-stack-hub/arm/index.ts";
import { mirrorFiles, ownImages } from "../../helm/index.ts";
import { chapter, step, steps, text } from "../blocks.ts";
import type { Block, Step } from "../blocks.ts";
import { joined, runCommand } from "../facts.ts";
import type { Facts } from "../facts.ts";
import { manualSetupSteps } from "./by-hand.ts";

export function standUp(facts: Facts): readonly Block[] {
  const { fleet, hubs, hasPipeline } = facts;
  const inAzure = azurePlaces(fleet).map(({ name }) => name);
  return [
    chapter("Deploy the fleet"),
    text(
      "These steps take you from the fleet file to a running application. Each step is safe to repeat. The folder `rendered` contains the output of `holdfast render`.",
    ),
    steps(
      step(
        "Check the fleet file, render, and commit. Continue only if the first command finds no errors.",
        "holdfast check holdfast.yaml",
        "holdfast render holdfast.yaml --out rendered",
        "git add holdfast.yaml rendered && git commit --message 'Add the fleet and its rendered files'",
      ),
      step("Optionally, test the fleet on one machine, and kill each site once.", "holdfast lab up holdfast.yaml"),
      ...(hubs.length > 0
        ? [
            `Ask the operators of ${joined(hubs.map(({ name }) => name))} for a subscription, quotas, AKS Engine's base image and "Custom Script for Linux 2.0" in the marketplace, a service principal, and infrastructure backups.`,
          ]
        : []),
      ...directory(facts),
      ...publicAzure(facts),
      ...vault(facts),
      ...(hubs.length > 0
        ? [
            {
              text: `Prepare each Hub as described in \`rendered/arm/<site>/README.md\`: its vault, roles for groups, and the machine for AKS Engine${hasPipeline ? " and the pipeline agent" : ""}. Then copy the secrets for its templates to that vault.`,
              ...(fleet.access.secrets.kind === "kubernetes"
                ? {}
                : {
                    code: hubs
                      .map(
                        ({ name }) => `HUB_AZURE_CONFIG_DIR=~/.azure-${name} rendered/access/${name}/fill-hub-vault.sh`,
                      )
                      .join("\n"),
                  }),
            },
          ]
        : []),
      ...inAzure.map(
        (name) =>
          `${name}: deploy phase 1 of its VPN, as described in \`rendered/arm/${name}/README.md\`. The other sites need the address of its gateway.`,
      ),
      ...registry(facts),
      ...(hasPipeline
        ? [
            `Set up the pipeline, as described in \`rendered/pipelines/README.md\`.`,
            step(
              "Run the pipeline. It creates networks and gateways first, then deploys one site at a time. It tests the application at the end, because stores need the votes of all sites.",
              runCommand(facts, "first-deploy", "all"),
            ),
          ]
        : manualSetupSteps(facts)),
      ...inAzure.map((name) => `${name}: deploy phase 2 of its VPN, now that the other gateways have addresses.`),
      delegation(facts),
      step("Check the result.", "holdfast status holdfast.yaml"),
      "Schedule a failover drill, as described below, so that you know failover works before you need it.",
    ),
  ];
}

function directory({ fleet, hubs }: Facts): readonly Step[] {
  if (fleet.access.groups.length === 0 || hubs.length === 0) return [];
  const identities = new Set(hubs.map(({ platform }) => platform.identity));
  return [
    step(
      "Create the groups in the directory, add their IDs to the fleet file (`access.groups[].objectId`), then render and commit again: the next steps need the IDs.",
      ...(identities.has("azure-ad") ? ["rendered/access/_directory/create-groups.sh"] : []),
      ...(identities.has("adfs") ? ["pwsh rendered/access/_directory/Create-Groups.ps1"] : []),
    ),
  ];
}

function vault({ fleet, hasPipeline }: Facts): readonly (Step | string)[] {
  switch (fleet.access.secrets.kind) {
    case "azure-key-vault":
      return [
        ...vaultElsewhere(fleet),
        step(
          `Populate the vault \`${fleet.access.secrets.vault ?? ""}\`. The script generates random values, and lists those that you have to provide.`,
          "rendered/access/_secrets/create-missing.sh",
        ),
      ];
    case "hashicorp-vault":
      return [
        step(
          `Set up and populate the vault at ${fleet.access.secrets.vault ?? ""}. The script generates random values, and lists those that you have to provide.`,
          "rendered/access/_secrets/set-up-vault.sh",
          "rendered/access/_secrets/create-missing.sh",
        ),
      ];
    case "kubernetes":
      // Without a pipeline, `holdfast apply` generates the values.
      if (!hasPipeline) return [];
      return [
        "Set an environment variable for each secret in `rendered/access/_secrets/README.md`. Generate random values with `openssl rand -hex 32`.",
      ];
  }
}

/** Pushes images to the registry. Must run before any step that pulls images. */
function registry({ fleet, hasPipeline }: Facts): readonly Step[] {
  const names = ownImages(fleet).map((image) => `\`${image}\``);
  return [
    step(
      `Build and push your own images: ${joined(names)}. For holdfast's images and the sample's, see \`images/README.md\` in holdfast's repository. Build your application's images as usual${hasPipeline ? "; the pipeline doesn't build them" : ""}.`,
    ),
    ...(mirrorFiles(fleet).length === 0
      ? []
      : [
          step(
            "Mirror the images and charts that sites can't pull from their vendors (`rendered/helm/IMAGES.txt`, `CHARTS.txt`). To transfer them on a disk, use `pull` and `push` instead.",
            registryLogin(fleet),
            "rendered/helm/mirror.sh copy",
          ),
        ]),
  ];
}

function registryLogin({ registry: { server, kind, charts } }: Fleet): string {
  if (kind === "azure-container-registry") return `az acr login --name ${server.split(".")[0] ?? server}`;
  const chartServer = charts?.replace(/^oci:\/\//, "").split("/")[0] ?? server;
  return `skopeo login ${server} && helm registry login ${chartServer}`;
}

/** Shared Azure resources. The vault and the registry must exist before they are filled. */
function publicAzure({ fleet, hasPipeline }: Facts): readonly string[] {
  const templates = azureTemplates(fleet).map(({ name }) => name);
  if (templates.length === 0) return [];
  const made = joined(templates.map((name) => IN_PUBLIC_AZURE[name] ?? name));
  const later = hasPipeline ? " Later, the pipeline keeps all of them except the vault up to date." : "";
  return [
    `Sign in to public Azure as Owner, and run the commands of \`rendered/arm/_azure/README.md\` in order. They create ${made}.${later}`,
  ];
}

const IN_PUBLIC_AZURE: Readonly<Record<string, string>> = {
  "key-vault": "the fleet's vault",
  "container-registry": "the registry",
  "log-analytics": "the workspace for metrics and logs, with its alerts",
  "traffic-manager": "the Traffic Manager profile",
  "dns-delegation": "the application's zone",
};

/** The vault on a Hub is created before its other resources. */
function vaultElsewhere(fleet: Fleet): readonly string[] {
  if (publicVault(fleet) !== undefined) return [];
  const hub = hubPlaces(fleet).find((place) => isFleetVault(fleet, vaultOf(place)));
  return [
    hub === undefined
      ? `The vault \`${fleet.access.secrets.vault ?? ""}\` must exist: holdfast doesn't create it.`
      : `Create the fleet's vault on the Hub at ${hub.name}: sign in and deploy \`key-vault\`, as described in \`rendered/arm/${hub.name}/README.md\`. You do the rest of that page in a later step.`,
  ];
}

function delegation({ fleet }: Facts): Step | string {
  const { zone, provider, azureTrafficManager } = fleet.traffic;
  if (provider === "azure-traffic-manager")
    return `Delegate \`${zone}\` to the Azure DNS name servers, as described in \`rendered/arm/_azure/README.md\`. Its host name is an alias of \`${azureTrafficManager?.relativeName ?? ""}.trafficmanager.net\`.`;
  const servers = membersOf(fleet).flatMap(({ name, addresses }) =>
    addresses.dns === undefined ? [] : [`${name} (${addresses.dns.host})`],
  );
  return `Delegate \`${zone}\` to the DNS servers of the sites: ${joined(servers)}.`;
}
