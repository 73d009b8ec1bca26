import type { RequiredSecret, SecretKey } from "@holdfast/deploy/manifests";
import type { Fleet, SiteName } from "@holdfast/fleet";
import { prettyJson } from "@holdfast/fleet/base";
import { shellScript, toYaml } from "../../syntax/index.ts";
import type { RenderedFile } from "../../rendered-file.ts";
import { loginOf, storedIn, vaultPath } from "../../secret-storage/index.ts";
import type { StoredValue } from "../../secret-storage/index.ts";
import setUpVault from "./set-up-vault.sh" with { type: "text" };

/** Identity of a site's External Secrets Operator in Vault. */
const ACCOUNT = "holdfast-secrets";

/** One-time setup of HashiCorp Vault: policies for paths, and logins for the pipeline and the clusters. */
export function vaultFiles(fleet: Fleet, sites: readonly SiteName[]): readonly RenderedFile[] {
  const root = `holdfast/${fleet.name}`;
  return [
    {
      path: "policies/pipeline.hcl",
      content: [
        "# Lets the pipeline read the fleet's secrets, and store the logins that it creates.",
        rule(`secret/data/${root}/*`, ["read"]),
        ...sites.flatMap((site) =>
          ["admin", "deployer", "gateway", "voter-login"].map((name) =>
            rule(`secret/data/${root}/${site}/${name}`, ["create", "read", "update", "patch"]),
          ),
        ),
      ].join("\n"),
    },
    {
      path: "policies/administrator.hcl",
      content: [
        "# Lets administrators manage all values, including passwords, which the pipeline can't change.",
        rule(`secret/data/${root}/*`, ["create", "read", "update", "patch", "delete"]),
        rule(`secret/metadata/${root}/*`, ["read", "list", "delete"]),
      ].join("\n"),
    },
    {
      path: "set-up-vault.sh",
      content: shellScript(setUpVault, { PREFIX: `holdfast-${fleet.name}`, SITES: sites }),
      executable: true,
    },
  ];
}

function rule(path: string, capabilities: readonly string[]): string {
  return `path ${JSON.stringify(path)} {\n  capabilities = ${JSON.stringify(capabilities)}\n}\n`;
}

interface VaultSite {
  readonly fleet: Fleet;
  readonly site: SiteName;
  readonly secrets: readonly RequiredSecret[];
}

/** Renders the files for clusters that use the External Secrets Operator instead of fill-secrets.sh. */
export function vaultSiteFiles({ fleet, site, secrets }: VaultSite): readonly RenderedFile[] {
  const namespaces = [...new Set(secrets.map(({ namespace }) => namespace))];
  const paths = new Set(
    secrets.flatMap((secret) =>
      secret.keys.flatMap((key) => remoteOf(secret, key, site).map((value) => vaultPath(fleet, value))),
    ),
  );
  return [
    {
      path: "vault/policy.hcl",
      content: [
        `# Lets the cluster at ${site} read only the values of its own Secrets.`,
        ...[...paths].map((path) => rule(`secret/data/${path}`, ["read"])),
      ].join("\n"),
    },
    {
      path: "vault/role.json",
      content: prettyJson({
        bound_service_account_names: [ACCOUNT],
        bound_service_account_namespaces: namespaces,
        audience: "vault",
        token_policies: [`holdfast-${fleet.name}-${site}`],
        token_ttl: "1h",
      }),
    },
    {
      path: "vault/external-secrets.yaml",
      content: `# Apply this instead of running fill-secrets.sh if you use the External Secrets Operator. The cluster then syncs changes from the vault.\n${[
        ...namespaces.flatMap((namespace) => storeOf(fleet, site, namespace)),
        ...secrets.map((secret) => externalSecret({ fleet, site, secrets }, secret)),
      ]
        .map(toYaml)
        .join("---\n")}`,
    },
  ];
}

function storeOf(fleet: Fleet, site: SiteName, namespace: string): readonly unknown[] {
  return [
    {
      apiVersion: "v1",
      kind: "ServiceAccount",
      metadata: { name: ACCOUNT, namespace },
      automountServiceAccountToken: false,
    },
    {
      apiVersion: "external-secrets.io/v1",
      kind: "SecretStore",
      metadata: { name: "vault", namespace },
      spec: {
        provider: {
          vault: {
            server: fleet.access.secrets.vault,
            path: "secret",
            version: "v2",
            auth: {
              kubernetes: {
                mountPath: `kubernetes-${site}`,
                role: `holdfast-${fleet.name}`,
                serviceAccountRef: { name: ACCOUNT, audiences: ["vault"] },
              },
            },
          },
        },
      },
    },
  ];
}

/** Returns the key's location in the vault. Fixed and derived values have none. */
function remoteOf(secret: RequiredSecret, key: SecretKey, site: SiteName): readonly StoredValue[] {
  switch (key.source.kind) {
    case "random":
    case "age-identity":
    case "given":
    case "certificate":
    case "authority":
      return [storedIn(secret, key, site)];
    case "peer-kubeconfig":
      return [loginOf(key.source.voter)];
    case "fixed":
    case "template":
      return [];
  }
}

function externalSecret({ fleet, site }: VaultSite, secret: RequiredSecret): unknown {
  const { namespace, name, type, keys } = secret;
  // Variables in the operator's templates must be identifiers.
  const variable = (key: string) => key.replaceAll(/[^A-Za-z0-9]+/g, "_");
  const remote = keys.flatMap((key) =>
    remoteOf(secret, key, site).map((value) => ({
      secretKey: variable(key.key),
      remoteRef: { key: vaultPath(fleet, value), property: value.key },
    })),
  );
  const fixed = new Map(
    keys.flatMap(({ key, source }) => (source.kind === "fixed" ? [[key, source.value] as const] : [])),
  );
  const shown = (key: string) => fixed.get(key) ?? `{{ .${variable(key)} }}`;
  return {
    apiVersion: "external-secrets.io/v1",
    kind: "ExternalSecret",
    metadata: { name, namespace },
    spec: {
      refreshInterval: "1h",
      secretStoreRef: { kind: "SecretStore", name: "vault" },
      target: {
        name,
        creationPolicy: "Owner",
        template: {
          engineVersion: "v2",
          type,
          data: Object.fromEntries(
            keys.map(({ key, source }) => [
              key,
              source.kind === "template"
                ? source.template.replaceAll(/\{([^{}]+)\}/g, (_, other: string) => shown(other))
                : shown(key),
            ]),
          ),
        },
      },
      data: remote,
    },
  };
}
