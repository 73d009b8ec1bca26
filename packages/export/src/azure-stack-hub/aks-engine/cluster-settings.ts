import type { Fleet } from "@holdfast/fleet";
import { engineReleaseOf, hubEndpoints, vmSizeOf } from "@holdfast/fleet/azure-stack-hub";
import type { HubSite } from "@holdfast/fleet/azure-stack-hub";
import { shellQuote } from "../../syntax/index.ts";
import { apiServerOf, hasOwnNetwork, sshHostOf, subscriptionId, virtualNetworkOf } from "./site-facts.ts";

type Setting = string | number | readonly (string | number)[];

/** Renders `cluster.sh` with this site's settings, so that the other scripts can be the same at every site. It contains no secrets. */
export function clusterSettings(fleet: Fleet, site: HubSite, modelSha256: string): string {
  const lines = Object.entries(settings(fleet, site, modelSha256)).map(([name, value]) => `${name}=${word(value)}`);
  return [
    "# shellcheck shell=bash disable=SC2034",
    "# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.",
    ...lines,
    "",
  ].join("\n");
}

function settings(fleet: Fleet, site: HubSite, modelSha256: string): Readonly<Record<string, Setting>> {
  const { platform, cluster, network } = site;
  const { controlPlane, workerPools } = cluster;
  const endpoints = hubEndpoints(platform);
  const release = engineReleaseOf(platform.engine.version);
  // Empty for unknown releases: then AKS Engine looks for its image itself.
  const image = release?.assumedFrom === undefined ? release?.baseImage : undefined;
  const vnet = virtualNetworkOf(site);
  return {
    FLEET: fleet.name,
    SITE: site.name,
    MODEL_SHA256: modelSha256,
    LOCATION: platform.region,
    RESOURCE_GROUP: platform.resourceGroup,
    SUBSCRIPTION: platform.subscription,
    SUBSCRIPTION_ID: subscriptionId(site) ?? "",
    CLIENT_ID: platform.servicePrincipal.clientId ?? "",
    IDENTITY_SYSTEM: platform.identity === "adfs" ? "adfs" : "azure_ad",
    AUTH_METHOD: platform.authentication === "client-certificate" ? "client_certificate" : "client_secret",
    CLUSTER_SECRET: platform.servicePrincipal.keyVaultSecret === undefined ? "command-line" : "key-vault",
    CLOUD_NAME: `holdfast-${site.name}`,
    API_PROFILE: platform.apiProfile,
    PORTAL_URL: endpoints.portal,
    MANAGEMENT_URL: endpoints.management,
    STORAGE_SUFFIX: endpoints.storageSuffix,
    VAULT_SUFFIX: endpoints.vaultDnsSuffix,
    ENGINE_VERSION: platform.engine.version,
    BASE_IMAGE_NAME: image?.name ?? "",
    BASE_IMAGE_VERSION: image?.version ?? "",
    KUBERNETES_VERSION: cluster.kubernetesVersion,
    DNS_PREFIX: cluster.dnsPrefix,
    API_SERVER: apiServerOf(site),
    SSH_HOST: sshHostOf(site),
    CONTROL_PLANE_COUNT: controlPlane.count,
    POOL_NAMES: workerPools.map(({ name }) => name),
    POOL_COUNTS: workerPools.map(({ count }) => count),
    NETWORK_PLUGIN: cluster.networkPlugin,
    VNET_RESOURCE_GROUP: vnet.resourceGroup,
    VNET: vnet.virtualNetwork,
    SUBNET: hasOwnNetwork(site) ? (network.nodeSubnet?.name ?? "") : "",
    ...needs(site),
    STATE_RECIPIENTS: fleet.access.stateRecipients,
  };
}

/** Includes one more VM of the largest size, because an upgrade creates a node before it deletes one. */
function needs({ cluster: { controlPlane, workerPools } }: HubSite): Readonly<Record<string, number>> {
  const machines = [controlPlane, ...workerPools].map(({ count, vmSize }) => ({
    count,
    cores: vmSizeOf(vmSize)?.vCpus ?? 0,
  }));
  const spare = Math.max(...machines.map(({ cores }) => cores));
  return {
    VMS_NEEDED: machines.reduce((sum, { count }) => sum + count, 1),
    CORES_NEEDED: machines.reduce((sum, { count, cores }) => sum + count * cores, spare),
  };
}

function word(value: Setting): string {
  return Array.isArray(value)
    ? `(${value.map((item) => shellQuote(String(item))).join(" ")})`
    : shellQuote(String(value));
}
