import type { Fleet } from "@holdfast/fleet";
import type { HubPlace } from "./hub-place.ts";
import { resourceName } from "./names.ts";

/** Placeholder for the subscription's ID, if the fleet file gives only its name. The site's README explains how to replace it. */
export const SUBSCRIPTION_ID = "__SUBSCRIPTION_ID__";

const VAULT_ID = /^\/subscriptions\/[^/]+\/resourceGroups\/([^/]+)\/providers\/Microsoft\.KeyVault\/vaults\/([^/]+)$/i;
const GUID = /^[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

export interface Vault {
  readonly name: string;
  readonly resourceGroup: string;
  readonly id: string;
}

/**
 * The site's own vault on its Hub, because Resource Manager reads secrets only from vaults that it manages. If the fleet file names the vault with
 * the service principal's secret, that one is used.
 */
export function vaultOf({ name, platform }: Pick<HubPlace, "name" | "platform">): Vault {
  const named = platform.servicePrincipal.keyVaultSecret?.vault;
  const [id, group, vault] = VAULT_ID.exec(named ?? "") ?? [];
  if (id !== undefined && group !== undefined && vault !== undefined) return { name: vault, resourceGroup: group, id };
  return vaultNamed(named ?? resourceName(name, "kv", 24), platform);
}

function vaultNamed(name: string, { subscription, resourceGroup }: HubPlace["platform"]): Vault {
  const owner = GUID.test(subscription) ? subscription : SUBSCRIPTION_ID;
  const id = `/subscriptions/${owner}/resourceGroups/${resourceGroup}/providers/Microsoft.KeyVault/vaults/${name}`;
  return { name, resourceGroup, id };
}

/** Whether it also contains the fleet's shared secrets, so that the pipeline needs access. */
export function isFleetVault({ access }: Fleet, { name }: Vault): boolean {
  return access.secrets.kind === "azure-key-vault" && access.secrets.vault?.toLowerCase() === name.toLowerCase();
}
