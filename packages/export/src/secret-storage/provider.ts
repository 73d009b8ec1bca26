import type { Fleet } from "@holdfast/fleet";
import { shellScript } from "../syntax/index.ts";
import { keyVaultName, variableName, vaultPath } from "./secret-plan.ts";
import type { StoredValue } from "./secret-plan.ts";
import hashicorpVaultShell from "./hashicorp-vault.sh" with { type: "text" };
import keyVaultShell from "./key-vault.sh" with { type: "text" };
import variablesShell from "./pipeline-variables.sh" with { type: "text" };

/** Storage for secrets, as used by the scripts. */
export interface Provider {
  readonly title: string;
  /** Whether scripts can store values. Only users can set variables of the pipeline. */
  readonly writable: boolean;
  /** Description for users. */
  where(value: StoredValue): string;
  /** Argument of `fetch` and `put` in `shell`: a single shell word. */
  reference(value: StoredValue): string;
  /**
   * Shell functions: `fetch REFERENCE FILE` fails if there is no value. If writable, also `put REFERENCE FILE` and `present REFERENCE`, which exits
   * the script if the vault can't be read. Otherwise a network failure could cause a password to be overwritten.
   */
  readonly shell: string;
}

export function providerOf(fleet: Fleet): Provider {
  const { kind, vault = "" } = fleet.access.secrets;
  switch (kind) {
    case "azure-key-vault":
      return keyVault(vault);
    case "hashicorp-vault":
      return hashicorpVault(fleet, vault);
    case "kubernetes":
      return pipelineVariables;
  }
}

function keyVault(vault: string): Provider {
  return {
    title: `Azure Key Vault \`${vault}\``,
    writable: true,
    where: keyVaultName,
    reference: keyVaultName,
    shell: shellScript(keyVaultShell, { VAULT: vault }),
  };
}

const MOUNT = "secret";

function hashicorpVault(fleet: Fleet, address: string): Provider {
  const reference = (value: StoredValue) => `${vaultPath(fleet, value)}#${value.key}`;
  return {
    title: `HashiCorp Vault at ${address}`,
    writable: true,
    where: (value) => `${MOUNT}/${vaultPath(fleet, value)}, field ${value.key}`,
    reference,
    shell: shellScript(hashicorpVaultShell, { DEFAULT_ADDRESS: address, DEFAULT_MOUNT: MOUNT }),
  };
}

const pipelineVariables: Provider = {
  title: "secret variables of the pipeline (or of your shell)",
  writable: false,
  where: variableName,
  reference: variableName,
  shell: variablesShell,
};
