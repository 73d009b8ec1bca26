import type { Fleet } from "@holdfast/fleet";
import { azureTemplates, deployCommand } from "../../azure-stack-hub/arm/index.ts";
import type { NamedTemplate } from "../../azure-stack-hub/arm/index.ts";
import { shellScript } from "../../syntax/index.ts";
import alone from "./alone.sh" with { type: "text" };
import azure from "./azure.sh" with { type: "text" };
import check from "./check.sh" with { type: "text" };
import given from "./given.sh" with { type: "text" };
import installHoldfast from "./install-holdfast.sh" with { type: "text" };

/** Runs before any change: checks the design, and that the files in Git match the fleet file. */
export const checkScript = shellScript(check, {}, { "install-holdfast": installHoldfast });

/** Azure Pipelines has no lock for a whole run, so a newer run stops with an explanation. */
export const singleRunScript = shellScript(alone, {}, { given });

/** The vault must be created before the first run, because the pipeline reads its own logins there. */
export function pipelineTemplates(fleet: Fleet): readonly NamedTemplate[] {
  return azureTemplates(fleet).filter(({ name }) => name !== "key-vault");
}

/** Non-secret pipeline variables for the public Azure templates. */
export function azureVariables(fleet: Fleet): readonly string[] {
  const asked = pipelineTemplates(fleet).flatMap(({ template }) =>
    Object.values(template.parameters).flatMap(({ fromShell }) =>
      fromShell === undefined ? [] : [fromShell.slice(1)],
    ),
  );
  return ["AZURE_LOCATION", ...asked.filter((name) => !name.startsWith("ROLE_"))];
}

/** Undefined if the fleet has no resources in public Azure. */
export function azureScript(fleet: Fleet): string | undefined {
  const templates = pipelineTemplates(fleet);
  const [first] = templates;
  if (first === undefined) return undefined;
  const roles = templates.flatMap(({ template }) =>
    Object.values(template.parameters).flatMap(({ fromShell }) =>
      fromShell?.startsWith("$ROLE_") === true ? [fromShell.slice(1)] : [],
    ),
  );
  return shellScript(
    azure,
    {
      REQUIRED: azureVariables(fleet),
      RESOURCE_GROUP: first.resourceGroup,
      find_roles: roles.map((variable) => ["role", variable, roleOf(variable)]),
    },
    { given, deployments: `${templates.map(deployCommand).join("\n")}\n` },
  );
}

/** Converts `ROLE_ACRPULL` to AcrPull; Azure ignores the case of role names. */
function roleOf(variable: string): string {
  return variable.replace(/^ROLE_/, "").toLowerCase();
}
