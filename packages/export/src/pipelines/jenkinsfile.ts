import type { Fleet } from "@holdfast/fleet";
import type { RenderedFile } from "../rendered-file.ts";
import type { Agent } from "./agents.ts";
import { stagesOf } from "./plan.ts";
import type { Stage } from "./plan.ts";
import type { Choices } from "./stage-run.ts";
import {
  approvalOf,
  approvedChoices,
  azureLogin,
  choicesOf,
  commandOf,
  fetching,
  pipelineStoresSecrets,
  keptState,
  modeChoice,
  needsAzure,
  needsVault,
  poolUses,
  rebuilding,
  secretsOf,
  siteChoice,
  vaultLogin,
  withoutChoice,
} from "./stage-run.ts";

/** A declarative pipeline. Jenkins has only self-hosted agents: the label is the site's pool. */
export function jenkinsFiles(fleet: Fleet): readonly RenderedFile[] {
  const stages = stagesOf(fleet);
  const choice = (name: string, { options, description }: { options: readonly string[]; description: string }) =>
    `    choice(name: '${name}', choices: [${options.map(quote).join(", ")}], description: ${quote(description)})`;
  return [
    {
      path: "Jenkinsfile.groovy",
      content: `// Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
${functions(fleet, stages)}
pipeline {
  agent none
  options {
    // Two runs could change two sites at the same time.
    disableConcurrentBuilds()
    timestamps()
    timeout(time: 3, unit: 'DAYS')
  }
  parameters {
${choice("mode", modeChoice)}
${choice("site", siteChoice(stages))}
${choice("without", withoutChoice(stages))}
  }
  stages {
${stages.map((stage) => stageText(fleet, stage)).join("\n")}
  }
${failure(fleet)}}
`,
    },
  ];
}

/** Single quotes in Groovy don't expand variables, so those for the shell are preserved. */
function quote(text: string): string {
  return `'${text.replaceAll("\\", "\\\\").replaceAll("'", "\\'")}'`;
}

function functions(fleet: Fleet, stages: readonly Stage[]): string {
  const azure = `
// Runs a script while signed in to public Azure, and signs out afterwards. Passes the secret on standard input.
def inAzure(String command) {
  withCredentials([azureServicePrincipal(credentialsId: ${quote(azureLogin(fleet))}, subscriptionIdVariable: 'LOGIN_SUBSCRIPTION_ID',
      clientIdVariable: 'LOGIN_CLIENT_ID', clientSecretVariable: 'LOGIN_CLIENT_SECRET', tenantIdVariable: 'LOGIN_TENANT_ID')]) {
    withEnv(["COMMAND=\${command}"]) {
      sh '''#!/usr/bin/env bash
set -euo pipefail
AZURE_CONFIG_DIR="$(mktemp -d)"
export AZURE_CONFIG_DIR
trap 'rm -rf "$AZURE_CONFIG_DIR"' EXIT
printf '%s' "$LOGIN_CLIENT_SECRET" |
  az login --service-principal --username "$LOGIN_CLIENT_ID" --tenant "$LOGIN_TENANT_ID" --password @- --output none
unset LOGIN_CLIENT_SECRET
az account set --subscription "$LOGIN_SUBSCRIPTION_ID" --output none
bash -c "$COMMAND"
'''
    }
  }
}
`;
  const vault = `
// Provides the AppRole credentials to run-with.sh, which logs in to the vault for one script.
def inVault(String command) {
  withCredentials([${vaultLogin
    .map((name) => `string(credentialsId: ${quote(vaultCredential(fleet, name))}, variable: ${quote(name)})`)
    .join(",\n      ")}]) {
    sh command
  }
}
`;
  return [
    ...(stages.some((stage) => needsAzure(fleet, stage)) ? [azure] : []),
    ...(stages.some((stage) => needsVault(fleet, stage)) ? [vault] : []),
  ].join("");
}

/** `<fleet>-vault-role-id` for VAULT_ROLE_ID. */
export function vaultCredential({ name }: Fleet, variable: string): string {
  return `${name}-${variable.toLowerCase().replaceAll("_", "-")}`;
}

/** A user or group in Jenkins that can approve. Without one, every user with build permission could. */
export function approvers({ name }: Fleet): string {
  return `${name}-approvers`;
}

function stageText(fleet: Fleet, stage: Stage): string {
  const { id, title, agent, minutesMax, variables, site } = stage;
  const condition = conditionOf(stage);
  const environment = [
    // These are non-secret IDs and locations, set on the Jenkins folder or server.
    ...variables.map((name) => `${name} = "\${env.${name} ?: ''}"`),
    ...(stage.keepsState ? [`${keptState.variable} = "\${env.WORKSPACE}/${stateFolder(site)}"`] : []),
  ];
  return [
    ...(stage.approval ? [approvalText(fleet, stage)] : []),
    `    stage(${quote(title)}) {`,
    `      agent { label ${labelOf(agent)} }`,
    ...(condition === undefined ? [] : [`      when { beforeAgent true; expression { ${condition} } }`]),
    `      options { timeout(time: ${minutesMax}, unit: 'MINUTES') }`,
    ...section("environment", environment),
    ...section("steps", [...(stage.keepsState ? restoreLines(site) : []), ...runLines(fleet, stage)]),
    ...(id === "check" ? always(CHECK_REPORTS) : stage.keepsState ? always(keepLines(site)) : []),
    "    }",
  ].join("\n");
}

function approvalText(fleet: Fleet, stage: Stage): string {
  const { title, instructions } = approvalOf(stage);
  const { mode, site } = approvedChoices;
  return `    stage(${quote(title)}) {
      when { beforeInput true; expression { ${[is("site", site), is("mode", mode), isNot("without", stage.site ?? "")].join(" && ")} } }
      // Uses no agent, because an approval may take days.
      input {
        message ${quote(instructions)}
        submitter ${quote(approvers(fleet))}
      }
      steps { echo 'approved' }
    }`;
}

function section(name: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [`      ${name} {`, ...lines.map((line) => `        ${line}`), "      }"];
}

function always(lines: readonly string[]): readonly string[] {
  return section("post", ["always {", ...lines.map((line) => `  ${line}`), "}"]);
}

type Parameter = "mode" | "site" | "without";
const is = (name: Parameter, word: string): string => `params.${name} == ${quote(word)}`;
const isNot = (name: Parameter, word: string): string => `params.${name} != ${quote(word)}`;
const isOneOf = (name: Parameter, words: readonly string[]): string =>
  `params.${name} in [${words.map(quote).join(", ")}]`;

function labelOf(agent: Agent): string {
  switch (agent.kind) {
    case "hosted":
      return quote("linux");
    case "self-hosted":
      return quote(agent.pool);
    case "self-hosted-anywhere": {
      const [first, ...others] = poolUses(agent.pools);
      const rules = others.map(({ site, pool, others: elsewhere, lost }) => {
        const lostOnly =
          lost?.leftOut === true
            ? [[...elsewhere.map((each) => isNot("site", each)), is("without", lost.site)].join(" && ")]
            : [];
        return `${[is("site", site), ...lostOnly].join(" || ")} ? ${quote(pool)} : `;
      });
      return `"\${${rules.join("")}${quote(first?.pool ?? "")}}"`;
    }
  }
}

function conditionOf(stage: Stage): string | undefined {
  const { modes, of } = choicesOf(stage);
  const parts = [
    ...(modes === undefined ? [] : [isOneOf("mode", modes)]),
    ...(of === undefined ? [] : [siteCondition(of)]),
  ];
  return parts.length === 0 ? undefined : parts.join(" && ");
}

function siteCondition({ site, inAll, rebuilt }: NonNullable<Choices["of"]>): string {
  const elsewhere = [
    ...(inAll ? [is("site", "all")] : []),
    ...(rebuilt.length === 0 ? [] : [`${is("mode", rebuilding)} && ${isOneOf("site", rebuilt)}`]),
  ];
  const more = elsewhere.length === 0 ? [] : [`${isNot("without", site)} && (${elsewhere.join(" || ")})`];
  return more.length === 0 ? is("site", site) : `(${[is("site", site), ...more].join(" || ")})`;
}

/** Groovy interpolation is safe here: it only inserts the mode, which comes from a fixed list, and the command contains no secrets. */
function runLines(fleet: Fleet, stage: Stage): readonly string[] {
  const command = `"${[...fetching(fleet, stage), commandOf(stage, "${params.mode}")].join(" ")}"`;
  const run = needsAzure(fleet, stage)
    ? `inAzure(${command})`
    : needsVault(fleet, stage)
      ? `inVault(${command})`
      : `sh ${command}`;
  const bindings = pipelineStoresSecrets(fleet)
    ? secretsOf(fleet, stage).map(
        ({ env, reference }) => `string(credentialsId: ${quote(reference)}, variable: ${quote(env)})`,
      )
    : [];
  return bindings.length === 0 ? [run] : [`withCredentials([${bindings.join(",\n          ")}]) {`, `  ${run}`, "}"];
}

const CHECK_REPORTS = [
  "junit allowEmptyResults: true, testResults: 'results/check.xml'",
  "archiveArtifacts allowEmptyArchive: true, artifacts: 'results/*'",
];

/** Each site has its own folder, because all sites' artifacts are archived in one place and would overwrite each other. */
function stateFolder(site = ""): string {
  return keptState.artifact(site);
}

/** A pool may have several machines, so this one may not have built the cluster. */
function restoreLines(site: string | undefined): readonly string[] {
  const folder = stateFolder(site);
  return [
    `sh 'rm -rf ${folder}'`,
    `// ${keptState.restore}: from the last completed run, successful or not. The first run has none.`,
    `copyArtifacts(projectName: env.JOB_NAME, selector: lastCompleted(), filter: '${folder}/**', optional: true)`,
  ];
}

function keepLines(site: string | undefined): readonly string[] {
  return [
    `// ${keptState.keep}: it is required to scale or upgrade the cluster.`,
    `archiveArtifacts allowEmptyArchive: true, artifacts: '${stateFolder(site)}/**'`,
  ];
}

function failure({ monitoring: { alertMail }, name }: Fleet): string {
  if (alertMail === undefined) return "";
  return `  post {
    failure {
      mail to: ${quote(alertMail)}, subject: ${quote(`${name}: the delivery failed`)}, body: "See \${env.BUILD_URL}"
    }
  }
`;
}
