import type { EngineRelease } from "@holdfast/fleet/azure-stack-hub";
import { checkKubernetesConfig } from "./check-kubernetes-config.ts";
import { checkNodes } from "./check-nodes.ts";
import { ModelReader, unknownKeys } from "./model-reader.ts";

/**
 * Returns the reasons why `aks-engine-azurestack deploy` would reject this model; empty if it accepts it. Mirrors AKS Engine's checks at commit
 * ff9dfe9 (pkg/api/vlabs/validate.go); check-api-model.test.ts compares them with its recorded results. Models that it accepts but that don't work,
 * such as a hundred nodes or two pools, are reported by design rules.
 */
export function checkApiModel(model: unknown, release: EngineRelease): readonly string[] {
  const reader = new ModelReader(model);
  return [
    ...unknownKeys(model).map((name) => `unknown key ${name}`),
    ...checkVersion(reader.at("properties", "orchestratorProfile"), release),
    ...checkCloud(reader),
    ...checkLinux(reader.at("properties", "linuxProfile")),
    ...checkServicePrincipal(reader.at("properties")),
    ...checkKubernetesConfig(reader.at("properties", "orchestratorProfile", "kubernetesConfig")),
    ...checkNodes(reader.at("properties")),
  ];
}

function checkVersion(profile: ModelReader, { version, kubernetesVersions, assumedFrom }: EngineRelease): string[] {
  const wanted = { release: profile.at("orchestratorRelease").text, version: profile.at("orchestratorVersion").text };
  const fits = kubernetesVersions.some(
    (known) =>
      (wanted.version === "" || wanted.version === known) &&
      (wanted.release === "" || known.startsWith(`${wanted.release}.`)),
  );
  if (fits || assumedFrom !== undefined) return [];
  const asked = [...new Set([wanted.release, wanted.version])].filter((text) => text !== "").join(", ");
  return [`AKS Engine ${version} deploys Kubernetes ${kubernetesVersions.join(", ")}, not ${asked}`];
}

function* checkCloud(model: ModelReader): Iterable<string> {
  const profile = model.at("properties", "customCloudProfile");
  const location = model.at("location").text;
  if (location === "") yield "location is missing";
  const portal = profile.at("portalURL").text;
  if (!portal.startsWith(`https://portal.${location}.`)) {
    yield `portalURL must start with https://portal.${location}.`;
  }
  yield* oneOf(profile, "identitySystem", ["azure_ad", "adfs"]);
  yield* oneOf(profile, "authenticationMethod", ["client_secret", "client_certificate"]);
  yield* oneOf(profile, "dependenciesLocation", ["public", "china", "german", "usgovernment"]);
}

function* oneOf(profile: ModelReader, key: string, values: readonly string[]): Iterable<string> {
  const value = profile.at(key).text;
  if (value !== "" && !values.includes(value)) yield `${key} is ${value}, not one of ${values.join(", ")}`;
}

function* checkLinux(profile: ModelReader): Iterable<string> {
  if (profile.at("adminUsername").text === "") yield "linuxProfile.adminUsername is missing";
  const keys = profile.at("ssh", "publicKeys").items();
  if (keys.length === 0) yield "linuxProfile.ssh.publicKeys has no key";
  if (keys.some((key) => key.at("keyData").text === "")) yield "an SSH key has no keyData";
}

const VAULT_ID = /^\/subscriptions\/\S+\/resourceGroups\/\S+\/providers\/Microsoft.KeyVault\/vaults\/[^/\s]+$/;

/** AKS Engine checks this only if managed identity is explicitly disabled. */
function* checkServicePrincipal(properties: ModelReader): Iterable<string> {
  const managed = properties.at("orchestratorProfile", "kubernetesConfig", "useManagedIdentity");
  if (!managed.present || managed.isTrue) return;
  const profile = properties.at("servicePrincipalProfile");
  const reference = profile.at("keyvaultSecretRef");
  if (profile.at("clientId").text === "") yield "servicePrincipalProfile.clientId is missing";
  if ((profile.at("secret").text === "") !== reference.present) {
    yield "servicePrincipalProfile takes either secret or keyvaultSecretRef";
  }
  if (reference.present && !VAULT_ID.test(reference.at("vaultID").text))
    yield "keyvaultSecretRef.vaultID is not a valid vault ID";
}
