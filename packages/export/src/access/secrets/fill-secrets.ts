import type { RequiredSecret, SecretKey } from "@holdfast/deploy/manifests";
import type { SiteName } from "@holdfast/fleet";
import { shellScript } from "../../syntax/index.ts";
import type { ShellCall } from "../../syntax/index.ts";
import type { Provider } from "../../secret-storage/index.ts";
import { loginOf, storedIn } from "../../secret-storage/index.ts";
import fillPlatformSecrets from "./fill-platform-secrets.sh" with { type: "text" };
import fillSecrets from "./fill-secrets.sh" with { type: "text" };
import writeSecrets from "./write-secrets.sh" with { type: "text" };

/** Creates a site's Secrets from values that are stored elsewhere. */
export function fillSecretsScript(site: SiteName, secrets: readonly RequiredSecret[], provider: Provider): string {
  const calls = [
    ...secrets.filter((secret) => !isLogin(secret)).flatMap((secret) => secretCalls(site, secret, provider)),
    ...secrets.flatMap((secret) => loginCalls(secret, provider)),
  ];
  return shellScript(fillSecrets, { secrets: calls }, { provider: provider.shell, "write-secrets": writeSecrets });
}

/** Creates the add-ons' Secrets. Runs as the cluster's administrator, before the charts are installed. */
export function fillPlatformScript(site: SiteName, secrets: readonly RequiredSecret[], provider: Provider): string {
  const namespaces = [...new Set(secrets.map(({ namespace }) => namespace))];
  return shellScript(
    fillPlatformSecrets,
    { NAMESPACES: namespaces, secrets: secrets.flatMap((secret) => secretCalls(site, secret, provider)) },
    { provider: provider.shell, "write-secrets": writeSecrets },
  );
}

function secretCalls(site: SiteName, secret: RequiredSecret, provider: Provider): readonly ShellCall[] {
  const { namespace, name, type, keys } = secret;
  // Templates are last, because they use the other keys.
  const ordered = [...keys].sort((a, b) => Number(a.source.kind === "template") - Number(b.source.kind === "template"));
  return [["begin"], ...ordered.map((key) => keyCall(site, secret, key, provider)), ["write", namespace, name, type]];
}

function keyCall(site: SiteName, secret: RequiredSecret, key: SecretKey, provider: Provider): ShellCall {
  const { source } = key;
  switch (source.kind) {
    case "fixed":
      return ["fixed", key.key, source.value];
    case "template":
      return ["made_of", key.key, source.template];
    case "random":
    case "age-identity":
    case "given":
    case "certificate":
    case "authority":
    case "peer-kubeconfig":
      return ["stored", key.key, provider.reference(storedIn(secret, key, site))];
  }
}

function isLogin({ keys }: RequiredSecret): boolean {
  return keys.some(({ source }) => source.kind === "peer-kubeconfig");
}

/** A voter's login exists after its site was deployed. Until then, the controller reports it as missing. */
function loginCalls({ namespace, name, keys }: RequiredSecret, provider: Provider): readonly ShellCall[] {
  return keys.flatMap(({ source }) =>
    source.kind === "peer-kubeconfig"
      ? [["voter_login", namespace, name, provider.reference(loginOf(source.voter))]]
      : [],
  );
}
