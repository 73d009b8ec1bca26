import * as z from "zod";

/** Enforces Azure's naming rules early. Otherwise Resource Manager, AKS Engine or our scripts would reject the name hours later. */
function name(expected: string, pattern: RegExp) {
  const error = `expected ${expected}`;
  return z.string({ error }).regex(pattern, { error });
}

export const resourceGroupName = () =>
  name(
    "a resource group: at most 90 letters, digits, hyphens, underscores, periods and parentheses, no period at the end",
    /^[\w.()-]{0,89}[\w()-]$/,
  );

/** Virtual networks and subnets. */
export const networkName = () =>
  name(
    "the name of a network resource: at most 80 letters, digits, hyphens, underscores and periods",
    /^[A-Za-z0-9](?:[\w.-]{0,78}\w)?$/,
  );

export const subscription = () =>
  name(
    "the id or the name of a subscription, at most 64 characters without < > ; |",
    /^[^\u0000-\u0020\u007f-\u009f<>;|](?:[^\u0000-\u001f\u007f-\u009f<>;|]{0,62}[^\u0000-\u0020\u007f-\u009f<>;|])?$/,
  );

export const vmSize = () => name("a VM size such as Standard_D4_v2", /^[A-Za-z][A-Za-z0-9_-]{0,63}$/);

export const workspaceName = () =>
  name(
    "the name of a Log Analytics workspace: 4 to 63 letters, digits and hyphens",
    /^[A-Za-z0-9][A-Za-z0-9-]{2,61}[A-Za-z0-9]$/,
  );

export const azureRegion = () => name("an Azure region such as westus2", /^[a-z][a-z0-9]{1,49}$/);

const VAULT = "[A-Za-z](?:[A-Za-z0-9]|-(?=[A-Za-z0-9])){2,23}";
const VAULT_ID = String.raw`/subscriptions/[^/\s]+/resourceGroups/[\w.()-]{1,90}/providers/Microsoft\.KeyVault/vaults/`;

/** AKS Engine compares the parts of the ID case-sensitively. */
export const vault = () =>
  name(
    "a key vault: its name, 3 to 24 letters, digits and hyphens, or its id, /subscriptions/.../providers/Microsoft.KeyVault/vaults/NAME",
    new RegExp(`^(?:${VAULT_ID})?${VAULT}$`),
  );

export const vaultSecretName = () =>
  name("the name of a secret in a key vault: at most 127 letters, digits and hyphens", /^[A-Za-z0-9-]{1,127}$/);

/** Accounts of the base image, and names that Azure doesn't allow for administrators. */
const TAKEN =
  "1|123|a|actuser|adm|admin|admin1|admin2|administrator|aspnet|backup|bin|console|daemon|david|games|guest|irc|john|list|lp|mail|man|news|nobody|owner|proxy|root|server|sql|sshd|support|support_388945a0|sync|sys|syslog|test|test1|test2|test3|user|user1|user2|user3|user4|user5|uucp|video|www-data";

export const administratorName = () =>
  name(
    "a user name such as azureuser: at most 32 letters, digits, hyphens and underscores, and not a reserved name such as root or admin",
    new RegExp(`^(?!(?:${TAKEN})$)[A-Za-z_][A-Za-z0-9_-]{0,31}$`),
  );
