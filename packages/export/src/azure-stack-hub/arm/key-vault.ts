import type { Fleet } from "@holdfast/fleet";
import { parameter } from "./template.ts";
import type { Parameter, ResourceBody, Template } from "./template.ts";

export interface VaultVersions {
  readonly vaults: string;
  readonly locks: string;
}

/** A user of the vault's secrets, with the required permissions. */
interface VaultPersona {
  /** Name of the parameter with the object ID. */
  readonly parameter: string;
  readonly about: string;
  readonly fromShell: string;
  readonly secrets: readonly SecretPermission[];
}

type SecretPermission = "get" | "list" | "set" | "delete" | "recover";

/**
 * Administrators of the vault. Only they can delete secrets. In public Azure, the names of deleted secrets stay reserved for weeks, so they can
 * also recover them. There is no permission to purge.
 */
export function vaultAdministrators(extra: readonly SecretPermission[] = []): VaultPersona {
  return {
    parameter: "administratorObjectId",
    about: "Object ID of the group that manages the vault's secrets.",
    fromShell: "$VAULT_ADMINISTRATORS_OBJECT_ID",
    secrets: ["get", "list", "set", "delete", ...extra],
  };
}

/**
 * The pipeline reads secrets and stores those that it creates: kubeconfigs, a gateway's address. Key Vault can't grant access to individual secrets,
 * so the pipeline can change any of them. It can't delete them. The vault task of Azure Pipelines also needs `list` (azure-pipelines-tasks
 * AzureKeyVaultV2); our scripts don't.
 */
export function vaultPipeline({ delivery }: Fleet): readonly VaultPersona[] {
  if (delivery.kind === "none") return [];
  const list: readonly SecretPermission[] = delivery.kind === "azure-pipelines" ? ["list"] : [];
  return [
    {
      parameter: "pipelineObjectId",
      about: "Object ID of the pipeline's identity, which can read secrets and store the logins that it creates.",
      fromShell: "$PIPELINE_OBJECT_ID",
      secrets: ["get", ...list, "set"],
    },
  ];
}

/**
 * A vault with access policies for its secrets. Templates never contain secrets: users and pipelines store them. Resource Manager reads them for
 * deployments of templates that refer to them, which requires `Microsoft.KeyVault/vaults/deploy/action`. Contributors have it, even without the
 * policies here.
 */
export function vaultTemplate(
  name: string,
  place: Pick<ResourceBody, "location" | "tags">,
  versions: VaultVersions,
  personas: readonly VaultPersona[],
): Template {
  const objectIds = personas.map(({ parameter: of, about, fromShell }): [string, Parameter] => [
    of,
    { type: "string", about, fromShell },
  ]);
  return {
    parameters: {
      vaultName: { type: "string", about: "3 to 24 letters, digits and hyphens.", value: name },
      ...Object.fromEntries(objectIds),
    },
    resources: [
      {
        type: "Microsoft.KeyVault/vaults",
        apiVersion: versions.vaults,
        name: `[${parameter("vaultName")}]`,
        ...place,
        properties: {
          tenantId: "[subscription().tenantId]",
          sku: { family: "A", name: "standard" },
          enabledForDeployment: false,
          enabledForDiskEncryption: false,
          // Templates and AKS Engine can read secrets from here.
          enabledForTemplateDeployment: true,
          accessPolicies: personas.map(({ parameter: of, secrets }) => accessPolicy(of, secrets)),
        },
      },
      {
        type: "Microsoft.KeyVault/vaults/providers/locks",
        apiVersion: versions.locks,
        name: `[concat(${parameter("vaultName")}, '/Microsoft.Authorization/keep')]`,
        dependsOn: [`[resourceId('Microsoft.KeyVault/vaults', ${parameter("vaultName")})]`],
        properties: { level: "CanNotDelete", notes: "Every deployment of the site reads its secrets from here." },
      },
    ],
    outputs: {
      vaultId: { type: "string", value: `[resourceId('Microsoft.KeyVault/vaults', ${parameter("vaultName")})]` },
    },
  };
}

function accessPolicy(objectId: string, secrets: readonly SecretPermission[]) {
  return { tenantId: "[subscription().tenantId]", objectId: `[${parameter(objectId)}]`, permissions: { secrets } };
}
