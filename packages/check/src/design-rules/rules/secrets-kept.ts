import { commandWords } from "../command-words.ts";
import type { DesignRule } from "../rule.ts";

export const secretsKept: DesignRule = {
  id: "secrets-kept",
  severity: "error",
  requirements: ["R94", "R120", "R121", "R122"],
  asks: "The file says where secrets are stored: in a vault with its HTTPS address, or in the clusters.",
  why: "Deployments read secrets from there. Without an address the vault can't be reached, and without HTTPS others on the network can read the secrets.",
  example: {
    broken: "secrets: { kind: hashicorp-vault, vault: http://vault.enclave.example }",
    fixed: "secrets: { kind: hashicorp-vault, vault: https://vault.enclave.example }",
  },
  *check({ access: { secrets }, application }) {
    const path = ["access", "secrets"];
    const { kind, vault } = secrets;
    if (kind !== "kubernetes" && vault === undefined) {
      yield {
        path: [...path, "vault"],
        message: `secrets are stored in ${kind === "azure-key-vault" ? "Azure Key Vault" : "HashiCorp Vault"}, but no vault is named`,
        hint: kind === "azure-key-vault" ? "Set `vault` to its name." : "Add vault: https://...",
      };
    }
    if (kind === "azure-key-vault" && vault !== undefined && !KEY_VAULT.test(vault)) {
      yield {
        path: [...path, "vault"],
        message: `"${vault}" isn't a valid name for a Key Vault: use 3 to 24 letters, digits and hyphens`,
        hint: "Use its name, or its full address.",
      };
    }
    if (kind === "hashicorp-vault" && vault?.startsWith("http://") === true) {
      yield {
        path: [...path, "vault"],
        message: "secrets would be sent over the network unencrypted",
        hint: "Use https://",
      };
    }
    if (kind === "kubernetes" && vault !== undefined) {
      yield {
        path: [...path, "vault"],
        severity: "warning",
        message: "a vault is configured, but not used: secrets are stored in the clusters only",
        hint: "Set kind: azure-key-vault or kind: hashicorp-vault",
      };
    }
    for (const { text, path: at, component } of commandWords(application)) {
      if (!SECRET_ARGUMENT.test(text)) continue;
      yield {
        path: at,
        message: `${component} has what looks like a secret in its arguments, where it is visible in process lists`,
        hint: "Use an environment variable from `secrets`.",
      };
    }
  },
};

const KEY_VAULT = /^(?:https:\/\/.+|\/subscriptions\/.+|[A-Za-z0-9-]{3,24})$/;
const SECRET_ARGUMENT = /^--?(?:[a-z0-9-]+-)?(?:password|passwd|secret|token|api-?key)=(?!\$\(|\/)./i;
