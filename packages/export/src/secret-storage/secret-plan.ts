import { digest } from "@holdfast/deploy/manifests";
import type { RequiredSecret, SecretKey } from "@holdfast/deploy/manifests";
import type { Fleet, SiteName } from "@holdfast/fleet";
import { isHubSite } from "@holdfast/fleet/azure-stack-hub";
import type { HubSite } from "@holdfast/fleet/azure-stack-hub";

/** Location of a value, independent of the provider. */
export interface StoredValue {
  /** A site, or `fleet` for values that are the same at every site. */
  readonly scope: string;
  /** Group of related values: a Kubernetes Secret or a login. */
  readonly name: string;
  readonly key: string;
}

/** A value that a person or script stores, and that deployments read. */
export interface PlannedValue extends StoredValue {
  readonly purpose: string;
  readonly filledBy: "create-missing.sh" | "you" | "the pipeline";
  readonly readBy: string;
  /** Set for values that are generated together: a certificate for these names, its key, and the certificate authority. */
  readonly part?: { readonly kind: "certificate"; readonly names: readonly string[] } | { readonly kind: "authority" };
}

export function scopeOf({ sameAtEverySite }: RequiredSecret, site: SiteName): string {
  return sameAtEverySite ? "fleet" : site;
}

/** Keys of a site's Kubernetes Secrets that must be stored. Others are fixed, or derived from these. */
export function storedKeys(
  secrets: readonly RequiredSecret[],
  site: SiteName,
  script = "fill-secrets.sh",
): readonly PlannedValue[] {
  return secrets.flatMap((secret) =>
    secret.keys.flatMap((key): PlannedValue[] => {
      const filledBy = fillerOf(key);
      if (filledBy === undefined) return [];
      const { name } = secret;
      const { source } = key;
      const part = source.kind === "certificate" || source.kind === "authority" ? { part: source } : {};
      const readBy = `${script}, for ${name}`;
      return [{ ...storedIn(secret, key, site), purpose: key.purpose, filledBy, readBy, ...part }];
    }),
  );
}

function fillerOf({ source }: SecretKey): PlannedValue["filledBy"] | undefined {
  if (["random", "certificate", "authority"].includes(source.kind)) return "create-missing.sh";
  return source.kind === "given" || source.kind === "age-identity" ? "you" : undefined;
}

export function storedIn(secret: RequiredSecret, { key }: SecretKey, site: SiteName): StoredValue {
  return { scope: scopeOf(secret, site), name: secret.name, key };
}

/** A kubeconfig for the registers of this voter: published by its site, and read by the others. */
export function loginOf(voter: SiteName): StoredValue {
  return { scope: voter, name: "voter-login", key: "kubeconfig" };
}

/** Not secret, but only known after the gateway was created, and needed at the other end of each tunnel. */
export const gatewayAddress = (site: SiteName): StoredValue => ({ scope: site, name: "gateway", key: "address" });

export const adminKubeconfig = (site: SiteName): StoredValue => ({ scope: site, name: "admin", key: "kubeconfig" });
export const deployerKubeconfig = (site: SiteName): StoredValue => ({
  scope: site,
  name: "deployer",
  key: "kubeconfig",
});

/** Credentials of the pipeline for a Hub, named after the environment variables that the scripts in aks-engine/ read. */
export function hubLogin({ name, platform }: HubSite): readonly (StoredValue & { readonly env: string })[] {
  const value = (key: string, env: string) => ({ scope: name, name: "hub", key, env });
  return [
    value("client-id", "AZURE_CLIENT_ID"),
    value("tenant-id", "AZURE_TENANT_ID"),
    value("subscription-id", "AZURE_SUBSCRIPTION_ID"),
    ...(platform.authentication === "client-secret"
      ? [value("client-secret", "AZURE_CLIENT_SECRET")]
      : [value("client-certificate", "HUB_CLIENT_CERTIFICATE"), value("client-private-key", "HUB_CLIENT_PRIVATE_KEY")]),
  ];
}

/** Decrypts the output of AKS Engine: a private key for one of `access.stateRecipients`. */
export const stateIdentity = (site: SiteName): StoredValue => ({
  scope: site,
  name: "engine-state",
  key: "age-identity",
});
/** SSH access to the nodes, which AKS Engine needs to renew certificates. */
export const nodeKey = (site: SiteName): StoredValue => ({ scope: site, name: "ssh", key: "private-key" });

export function tunnelKey(one: SiteName, other: SiteName): StoredValue {
  const [first = one, second = other] = [one, other].toSorted();
  return { scope: "fleet", name: `vpn-${first}-${second}`, key: "shared-key" };
}

/** Values that the pipeline and operators need at a site, in addition to the application's own Secrets. */
export function deliverySecrets(fleet: Fleet, site: SiteName, votes: boolean): readonly PlannedValue[] {
  const hub = fleet.sites.filter(isHubSite).find(({ name }) => name === site);
  const cluster = {
    purpose: "administrator access to the cluster",
    readBy: "the pipeline, to set up the platform and permissions",
  };
  const joined = fleet.links.some(({ kind, between }) => kind === "vpn" && between.includes(site));
  return [
    ...(hub === undefined ? [] : hubSecrets(fleet, hub)),
    ...(joined && fleet.sites.some(isHubSite)
      ? [
          {
            ...gatewayAddress(site),
            purpose: "public address of the VPN gateway (not secret)",
            filledBy: hub === undefined ? ("you" as const) : ("the pipeline" as const),
            readBy: "the pipeline, for the connections of the other sites",
          },
        ]
      : []),
    { ...adminKubeconfig(site), ...cluster, filledBy: hub === undefined ? "you" : "the pipeline" },
    {
      ...deployerKubeconfig(site),
      purpose: "the deployer's login, which can only deploy rendered objects",
      filledBy: "the pipeline",
      readBy: "the pipeline, to deploy the application",
    },
    ...(votes
      ? [
          {
            ...loginOf(site),
            purpose: "access to this voter's registers",
            filledBy: "the pipeline" as const,
            readBy: "fill-secrets.sh at the other sites",
          },
        ]
      : []),
  ];
}

function hubSecrets(fleet: Fleet, hub: HubSite): readonly PlannedValue[] {
  const pipeline = { filledBy: "you" as const, readBy: "the pipeline, to build the cluster" };
  const purposes: Readonly<Record<string, string>> = {
    "client-id": "application ID of the service principal",
    "tenant-id": "tenant ID of the service principal, or adfs if you use AD FS",
    "subscription-id": `ID of the subscription ${hub.platform.subscription}`,
    "client-secret": "the service principal's secret",
    "client-certificate": "the service principal's certificate, PEM",
    "client-private-key": "the certificate's private key, PEM",
  };
  const tunnels = fleet.links.filter(({ kind, between }) => kind === "vpn" && between.includes(hub.name));
  return [
    ...hubLogin(hub).map(({ scope, name, key }) => ({ scope, name, key, purpose: purposes[key] ?? key, ...pipeline })),
    { ...stateIdentity(hub.name), purpose: "decrypts the output of AKS Engine (age)", ...pipeline },
    {
      ...nodeKey(hub.name),
      purpose: "SSH access to the nodes",
      filledBy: "you",
      readBy: "rotate-certs.sh and get-logs.sh",
    },
    ...tunnels.map(({ between: [one, other] }): PlannedValue => ({
      ...tunnelKey(one, other),
      purpose: `key of the tunnel between ${one} and ${other}`,
      filledBy: "create-missing.sh",
      readBy: "fill-hub-vault.sh, for the connection",
    })),
  ];
}

/** Azure Key Vault: `^[0-9a-zA-Z-]{1,127}$`, one value per name. */
export function keyVaultName({ scope, name, key }: StoredValue): string {
  const raw = [scope, name, key];
  const parts = raw.map((part) => part.replaceAll(/[^A-Za-z0-9-]+/g, "-").replace(/^-+/, ""));
  const plain = parts.join("--");
  // Dots and underscores aren't allowed, so a digest distinguishes names that would become equal. Common names stay readable.
  const isPlain = raw.every((part) => /^\.?[A-Za-z0-9-]+(?:\.[a-z0-9]+)?$/.test(part)) && plain.length <= 127;
  return isPlain ? plain : `${plain.slice(0, 110)}-${digest(raw.join("\n"))}`;
}

/** HashiCorp Vault, key-value store version 2: a path with fields. */
export function vaultPath({ name: fleet }: Fleet, { scope, name }: Pick<StoredValue, "scope" | "name">): string {
  return `holdfast/${fleet}/${scope}/${name}`;
}

/** A secret variable of the pipeline. */
export function variableName({ scope, name, key }: StoredValue): string {
  return [scope, name, key]
    .map((part) =>
      part
        .replaceAll(/[^A-Za-z0-9]+/g, "_")
        .replace(/^_+/, "")
        .toUpperCase(),
    )
    .join("__");
}
