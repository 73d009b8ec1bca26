import { isIpv4 } from "@holdfast/fleet";
import type { Fleet, SiteName } from "@holdfast/fleet";
import type { HubSite } from "@holdfast/fleet/azure-stack-hub";
import { SYSTEM_NAMESPACE, VOTER_TOKEN } from "@holdfast/fleet/cluster-objects";
import { shellScript } from "../../syntax/index.ts";
import type { ShellCall } from "../../syntax/index.ts";
import { DEPLOYER_ACCOUNT } from "../site-roles.ts";
import type { PlannedValue, Provider } from "../../secret-storage/index.ts";
import { deployerKubeconfig, hubLogin, loginOf, tunnelKey } from "../../secret-storage/index.ts";
import certificateFunctions from "./certificates.sh" with { type: "text" };
import createMissing from "./create-missing.sh" with { type: "text" };
import createKubeconfig from "./deployer-kubeconfig.sh" with { type: "text" };
import fillHubVault from "./fill-hub-vault.sh" with { type: "text" };
import publishLogin from "./publish-login.sh" with { type: "text" };
import put from "./put.sh" with { type: "text" };
import runWith from "./run-with.sh" with { type: "text" };

/** Provides values to a single command in its environment, without printing them. */
export function runWithScript(provider: Provider): string {
  return shellScript(runWith, {}, { provider: provider.shell });
}

/** Stores values that the pipeline creates for later use, such as kubeconfigs and gateway addresses. */
export function putScript(provider: Provider): string {
  return shellScript(put, {}, { provider: provider.shell });
}

function certificateCalls(values: readonly PlannedValue[], provider: Provider): readonly ShellCall[] {
  const reference = (value: PlannedValue) => provider.reference(value);
  const certificates = values.flatMap((value) => {
    const { part, scope, name, key } = value;
    if (part?.kind !== "certificate" || key !== "tls.crt") return [];
    const privateKey = values.find((each) => each.scope === scope && each.name === name && each.key === "tls.key");
    const names = part.names.map((each) => `${isIpv4(each) ? "IP" : "DNS"}:${each}`).join(",");
    return privateKey === undefined ? [] : [["certificate", reference(value), reference(privateKey), names]];
  });
  if (certificates.length === 0) return [];
  const authorities = values.filter(({ part }) => part?.kind === "authority").map(reference);
  return [...certificates, ["sign", ...authorities]];
}

/** Generates random values and stores them directly in the vault, so users never see them. */
export function createMissingScript(values: readonly PlannedValue[], provider: Provider): string {
  const plain = values.flatMap((value) => {
    if (value.part !== undefined) return [];
    if (value.filledBy === "create-missing.sh") return [["random", provider.reference(value)]];
    return value.filledBy === "you" ? [["yours", provider.reference(value), value.purpose]] : [];
  });
  const signed = certificateCalls(values, provider);
  return shellScript(
    createMissing,
    { values: [...plain, ...signed] },
    { provider: provider.shell, certificates: signed.length === 0 ? "" : certificateFunctions },
  );
}

/** The voter's API server creates the token. Other sites read it from the vault, so they don't need access to each other. */
export function publishLoginScript(site: SiteName, server: string, provider: Provider): string {
  return shellScript(
    publishLogin,
    {
      NAMESPACE: SYSTEM_NAMESPACE,
      TOKEN_NAME: VOTER_TOKEN,
      SERVER: server,
      REFERENCE: provider.reference(loginOf(site)),
    },
    { provider: provider.shell },
  );
}

/** Uses the administrator's login to create an expiring login for the deployer. */
export function deployerKubeconfigScript(site: SiteName, provider: Provider): string {
  const reference = provider.writable ? provider.reference(deployerKubeconfig(site)) : "";
  return shellScript(
    createKubeconfig,
    { SITE: site, NAMESPACE: SYSTEM_NAMESPACE, ACCOUNT: DEPLOYER_ACCOUNT, REFERENCE: reference },
    { provider: provider.writable ? provider.shell : "" },
  );
}

/** Resource Manager can read secrets for templates only from a vault on the same Hub, so an administrator of that vault copies them there. */
export function fillHubVaultScript(fleet: Fleet, hub: HubSite, vault: string, provider: Provider): string {
  const tunnels = fleet.links.filter(({ kind, between }) => kind === "vpn" && between.includes(hub.name));
  const secret = hubLogin(hub).find(({ key }) => key === "client-secret");
  const named = hub.platform.servicePrincipal.keyVaultSecret;
  const keys = tunnels.map(({ between: [one, other] }) => tunnelKey(one, other));
  const secrets = [
    ...(secret === undefined || named === undefined ? [] : [["copy", provider.reference(secret), named.name]]),
    ...keys.map((key) => ["copy", provider.reference(key), key.name]),
  ];
  return shellScript(fillHubVault, { HUB_VAULT: vault, secrets }, { provider: provider.shell });
}
