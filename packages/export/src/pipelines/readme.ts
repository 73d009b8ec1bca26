import { membersOf } from "@holdfast/fleet";
import type { Fleet } from "@holdfast/fleet";
import { approvers, vaultCredential } from "./jenkinsfile.ts";
import { stagesOf } from "./plan.ts";
import type { Stage } from "./plan.ts";
import type { Agent } from "./agents.ts";
import { OPERATED_STORES } from "./scripts/database-stages.ts";
import { azureLogin, needsAzure, vaultLogin } from "./stage-run.ts";

/** Setup instructions for the pipeline, and the agents of each stage with the reason. */
export function pipelinesPage(fleet: Fleet): string {
  const stages = stagesOf(fleet);
  return [
    `# Delivery of ${fleet.name}\n`,
    "The repository contains the fleet file as `holdfast.yaml`, and the output of `holdfast render holdfast.yaml --out rendered` in the folder",
    "`rendered`. The first stage fails if they don't match. Each commit is deployed one site at a time. When you start a run manually,",
    "choose a mode and a site. Use **first-deploy** for the first run: it publishes each site's logins, and checks the sites at the end, because",
    "stores need the votes of all sites. Use **redeploy** to rebuild a lost site, on the same Hub or on another one that you set in the fleet file. It runs",
    "the same stages for that site, and updates the tunnels and logins of the others.\n",
    ...setUp(fleet, stages),
    ...IMAGES,
    ...databases(fleet, stages),
    ...siteDownSection(fleet),
    ...failureSection(fleet),
    "## Agents\n",
    "Hosted agents can use endpoints that are reachable from the Internet. `scale` and `upgrade` of AKS Engine also drain nodes, so they need",
    "both endpoints. Self-hosted agents need only outgoing HTTPS connections (port 443).\n",
    "| site | management endpoints | Kubernetes API |",
    "| --- | --- | --- |",
    ...membersOf(fleet).map(
      ({ name, network: { internet }, platform }) =>
        `| ${name} | ${platform.kind === "azure-stack-hub" ? yes(internet.management) : "no Hub"} | ${yes(internet.kubernetesApi)} |`,
    ),
    "",
    "| stage | agent | modes | requires |",
    "| --- | --- | --- | --- |",
    ...stages.map(
      ({ title, agent, modes, approval }) =>
        `| ${title} | ${describeAgent(fleet, agent)} | ${modes.join(", ")} | ${approval ? "approval" : ""} |`,
    ),
    "",
    "Each stage runs one script in this folder. You can also run them manually.",
    "",
  ].join("\n");
}

const IMAGES: readonly string[] = [
  "Before the first run, and for each new version, push the images of holdfast and of your application to the registry, because the pipeline",
  "doesn't build them. `images/README.md` in holdfast's repository has the commands.\n",
];

function yes(reached: boolean): string {
  return reached ? "on the Internet" : "only on the local network";
}

function describeAgent({ delivery }: Fleet, agent: Agent): string {
  switch (agent.kind) {
    case "self-hosted":
      return `self-hosted: \`${agent.pool}\``;
    case "self-hosted-anywhere":
      return `self-hosted, the pool of the run's site or the first available: ${agent.pools.map(({ pool }) => `\`${pool}\``).join(", ")}`;
    case "hosted":
      return delivery.kind === "github-actions" ? "GitHub-hosted" : "Microsoft-hosted";
  }
}

function setUp(fleet: Fleet, stages: readonly Stage[]): readonly string[] {
  const { delivery, access, name } = fleet;
  const variables = [...new Set(stages.flatMap((stage) => stage.variables))];
  const named = variables.map((variable) => `\`${variable}\``).join(", ");
  const publicAzure = stages.some((stage) => needsAzure(fleet, stage));
  const identity =
    access.secrets.kind === "azure-key-vault"
      ? `whose identity can read and set secrets in \`${access.secrets.vault ?? ""}\``
      : "whose identity can create the fleet's resources there";
  const vault =
    access.secrets.kind === "hashicorp-vault"
      ? ` and the secrets ${vaultLogin.map((name) => `\`${name}\``).join(" and ")}`
      : access.secrets.kind === "kubernetes"
        ? " and the secrets in `access/_secrets/README.md`"
        : "";
  switch (delivery.kind) {
    case "azure-pipelines":
      return [
        "## Setup\n",
        `1. Create a pipeline from \`rendered/pipelines/azure-pipelines.yml\`, and the environments \`${name}\` and one per site, with the check`,
        "   *Exclusive lock* and your own checks. The first stage stops a run if an older one is still active, so allow the build service to",
        "   read the pipeline's runs and to set tags (*Edit build quality*, *View builds*).",
        `2. Create a variable group \`${name}\` with ${named}${vault}.`,
        ...(publicAzure
          ? [`3. Create a service connection \`${azureLogin(fleet)}\` to public Azure, ${identity}.`]
          : []),
        "",
      ];
    case "github-actions":
      return [
        "## Setup\n",
        "1. Run `cp rendered/pipelines/github-actions.yml .github/workflows/deliver.yml`. Repeat this after each change, because the first job compares the two files.",
        `2. Create repository variables: ${named}${vault}.`,
        ...(publicAzure
          ? [
              "3. Set `AZURE_LOGIN_CLIENT_ID`, `AZURE_LOGIN_TENANT_ID` and `AZURE_LOGIN_SUBSCRIPTION_ID` to an identity with federated credentials for this repository's environments.",
            ]
          : []),
        `4. Create environments \`${name}-SITE\`, and \`${name}-SITE-approval\` with required reviewers for each site that needs approval.`,
        "5. Add self-hosted runners with the labels below, but never add them to a public repository. Allow only the actions that the workflow pins.\n",
      ];
    case "jenkins":
      return [
        "## Setup\n",
        "1. Create a pipeline job with the script path `rendered/pipelines/Jenkinsfile.groovy`, and agents with the labels below. Install the plugins Pipeline,",
        "   Credentials Binding, Timestamper, JUnit, Mailer and Copy Artifact, and allow the job to copy artifacts from itself.",
        `2. Set global or folder variables: ${named}.`,
        ...(publicAzure
          ? [`3. Create a credential \`${azureLogin(fleet)}\` (plugin Azure Credentials), ${identity}.`]
          : []),
        ...(access.secrets.kind === "hashicorp-vault"
          ? [`4. Create secret texts ${vaultLogin.map((each) => `\`${vaultCredential(fleet, each)}\``).join(" and ")}.`]
          : access.secrets.kind === "kubernetes"
            ? ["4. Create secret texts with the names in `access/_secrets/README.md`."]
            : []),
        `5. Create a group \`${approvers(fleet)}\` of people who can approve the next site.\n`,
      ];
    case "none":
      return [];
  }
}

/** The fleet file doesn't say whether an operator runs a store, so this is a setting of the pipeline. */
function databases(fleet: Fleet, stages: readonly Stage[]): readonly string[] {
  if (!stages.some(({ variables }) => variables.includes(OPERATED_STORES))) return [];
  const names = fleet.stores.map(({ name }) => `\`${name}\``).join(", ");
  return [
    "## Stores with an operator\n",
    `\`${OPERATED_STORES}\` lists the stores that are deployed from the folder \`databases\`, separated by spaces (available: ${names}). By default, holdfast's own`,
    "servers run all stores, and the stages *databases* do nothing. To install the operators, add `database-operators` to the fleet file's add-ons. The",
    `stage *databases* deploys the listed stores, and the application's stage skips holdfast's own servers for them (\`kubernetes/SITE/${fleet.application.namespace}/STORE\`).`,
    "holdfast always runs an arbiter that is alone at its site. A stage stops in these cases:\n",
    "- a Secret in `databases/README.md` is missing: create it;",
    "- holdfast's servers and an operator would run the same store: move its data first;",
    "- the store doesn't exist at its first site, and the run isn't a **first-deploy**: after a loss, change the fleet file to start at a remaining site;",
    "- the primary or the main site was moved manually: change the fleet file accordingly.\n",
    "In a **first-deploy**, PostgreSQL's primary is deployed before its standbys, and MongoDB's main site after the others, regardless of the order of sites.\n",
  ];
}

/** A stage without a running agent doesn't fail: it waits, and so do all later ones. */
function siteDownSection({ sites, delivery: { kind } }: Fleet): readonly string[] {
  if (sites.length < 2) return [];
  const push = kind === "github-actions" ? "a push" : "a commit";
  return [
    "## If a site is down\n",
    "A run for one site doesn't depend on the agents, stages or checks of any other site. If other sites don't respond, its last stage prints a warning.",
    "Stages that aren't tied to a site's agents, and the witness's stages, use the agents of the run's site. Two kinds of runs need other",
    "sites. For these, select the site that is down under **without**, to skip its agents and cluster:\n",
    "- **redeploy** of a site also updates the tunnels and logins of others. A site that is down is updated later, by its own **redeploy**;",
    `- a run for **all**, including ${push}, has stages at each site, and waits for missing agents: cancel it, and run **deploy** for all`,
    "  **without** that site. If the run's site is the witness, also select the site that is down.\n",
  ];
}

function failureSection({ delivery }: Fleet): readonly string[] {
  const state =
    delivery.kind === "azure-pipelines"
      ? "The artifact is restored from the last successful run. After a failed run, use the same agent, whose own copy is newer, or copy the artifact manually."
      : delivery.kind === "github-actions"
        ? "A cache is deleted after a week without use. After that, or with another runner, restore the latest artifact `aks-engine-state-…` manually before the run."
        : "The artifact is restored from the last completed run, if it was for the same site. Otherwise, copy it manually from the last run for the site.";
  return [
    "## If a run fails\n",
    "A failed stage stops the run, so the remaining sites aren't changed and continue to serve users. You can run every stage again. To undo",
    "a change, revert it with a new commit, which runs through the same stages and approvals. This reverts settings of databases, but not their",
    "data: to restore data, see `databases/README.md` and the runbook.",
    `AKS Engine's encrypted state is on the agent under \`~/.local/state/holdfast\`, and each run stores a copy. ${state}\n`,
  ];
}
