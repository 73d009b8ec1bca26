import type { Fleet } from "@holdfast/fleet";
import { providerOf } from "../secret-storage/index.ts";
import type { SitePool } from "./agents.ts";
import { modes } from "./plan.ts";
import type { Mode, Stage } from "./plan.ts";

/** Run logic shared by all pipeline systems, which differ only in syntax. */

/** Parameters of a manual run. */
export const modeChoice = {
  description: "What the run does. redeploy rebuilds a lost site; scale, upgrade and rotate modes change one cluster",
  default: "deploy" satisfies Mode,
  options: modes,
} as const;

/** Parameter for a site that is down. */
export function withoutChoice(stages: readonly Stage[]) {
  const description = "A site that is down: its agents and its cluster are skipped";
  return { description, default: "none", options: ["none", ...sitesOf(stages)] } as const;
}

export function siteChoice(stages: readonly Stage[]) {
  return { description: "The site to run for, or all", default: "all", options: ["all", ...sitesOf(stages)] } as const;
}

function sitesOf(stages: readonly Stage[]): readonly string[] {
  return [...new Set(stages.flatMap(({ site }) => (site === undefined ? [] : [site])))];
}

/** Run parameters that select a stage. An undefined field matches any value. */
export interface Choices {
  readonly modes?: readonly string[];
  readonly of?: {
    /** The stage runs when this site is selected. */
    readonly site: string;
    /** Whether the stage also runs when all sites are selected, unless its site is excluded. */
    readonly inAll: boolean;
    /** The stage also runs when one of these sites is rebuilt, to get the new address and logins, unless its site is excluded. */
    readonly rebuilt: readonly string[];
  };
}

/**
 * A run for one site must not depend on others, which may be down: waiting for their agents would block everything. Only runs that rebuild a site
 * have stages elsewhere, and skip the site that the user excludes.
 */
export function choicesOf({ modes: forModes, site, alsoFor }: Stage): Choices {
  // Operations that change nodes need an explicit site.
  const inAll = forModes.includes("deploy") || forModes.includes("first-deploy");
  return {
    ...(forModes.length === modes.length ? {} : { modes: forModes }),
    ...(site === undefined ? {} : { of: { site, inAll, rebuilt: alsoFor } }),
  };
}

export const rebuilding = "redeploy" satisfies Mode;

/**
 * Says when a pool is used: always in runs for `site`. With `lost`, it is also the fallback for runs that select none of `others`. The fallback
 * applies when `lost.site` is excluded if `lost.leftOut` is true, and when it isn't excluded otherwise.
 */
export interface PoolUse extends SitePool {
  readonly others: readonly string[];
  readonly lost?: { readonly site: string; readonly leftOut: boolean };
}

/** Exactly one condition is true in each run. Only one site can be excluded, so the first pool needs only one alternative. */
export function poolUses(pools: readonly SitePool[]): readonly PoolUse[] {
  const sites = pools.map(({ site }) => site);
  const [first = ""] = sites;
  return pools.map((each, index) => ({
    ...each,
    others: sites.filter((site) => site !== each.site),
    ...(index < 2 ? { lost: { site: first, leftOut: index === 1 } } : {}),
  }));
}

/** Approval is needed between the sites of a full delivery. Selecting a site or another mode counts as approval. */
export const approvedChoices = { mode: "deploy" satisfies Mode, site: "all" } as const;

export function approvalOf({ site }: Stage) {
  return {
    title: `Deploy to ${site ?? "the next site"}?`,
    instructions: `The sites before ${site ?? ""} were updated and are healthy. Check them before you continue.`,
  };
}

/** Environment of a stage in the pipeline system. */
export function environmentName(fleet: Fleet, { site }: Stage): string {
  return site === undefined ? fleet.name : `${fleet.name}-${site}`;
}

/** Stages that are signed in to public Azure: their scripts read their cluster's secrets from the vault, and store those that they create. */
export function needsAzure({ access }: Fleet, { id }: Stage): boolean {
  return id === "azure" || (id !== "check" && access.secrets.kind === "azure-key-vault");
}

/** Name of the login to public Azure, which the user creates. Scripts sign in to Hubs themselves. */
export function azureLogin({ name }: Fleet): string {
  return `${name}-azure`;
}

/** Credentials for HashiCorp Vault. */
export const vaultLogin = ["VAULT_ROLE_ID", "VAULT_SECRET_ID"] as const;

export function needsVault({ access }: Fleet, { id, secrets }: Stage): boolean {
  return access.secrets.kind === "hashicorp-vault" && id !== "check" && (secrets.length > 0 || id !== "azure");
}

export interface StageSecret {
  readonly env: string;
  /** Name of the stored secret. */
  readonly reference: string;
}

export function secretsOf(fleet: Fleet, { secrets }: Stage): readonly StageSecret[] {
  const provider = providerOf(fleet);
  return secrets.map(({ env, value }) => ({ env, reference: provider.reference(value) }));
}

/** True if the pipeline system stores the secrets, and adds them to the environment of scripts that list them. */
export function pipelineStoresSecrets({ access }: Fleet): boolean {
  return access.secrets.kind === "kubernetes";
}

export function scriptOf({ script }: Stage): string {
  return `rendered/${script}`;
}

/** Returns the script with its argument. `mode` is the pipeline system's expression for the run's mode. */
export function commandOf(stage: Stage, mode: string): string {
  const { argument } = stage;
  return [scriptOf(stage), ...(argument === undefined ? [] : [argument === "mode" ? mode : argument])].join(" ");
}

/** Prefix of a command that reads its secrets into the environment; empty if the pipeline system does that. */
export function fetching(fleet: Fleet, stage: Stage): readonly string[] {
  const secrets = pipelineStoresSecrets(fleet) ? [] : secretsOf(fleet, stage);
  if (secrets.length === 0) return [];
  return ["rendered/access/_secrets/run-with.sh", ...secrets.map(({ env, reference }) => `${env}=${reference}`), "--"];
}

/** The encrypted output of AKS Engine, stored by the pipeline system, because it is required to scale or upgrade the cluster. */
export const keptState = {
  variable: "HOLDFAST_STATE_COPY",
  restore: "Restore the encrypted output of AKS Engine",
  keep: "Store the encrypted output of AKS Engine",
  artifact: (site: string) => `aks-engine-state-${site}`,
} as const;
