import type { Cluster, Fleet, WorkerPool } from "@holdfast/fleet";
import { engineReleaseOf, hasPrivateApi, hubEndpoints } from "@holdfast/fleet/azure-stack-hub";
import type { HubSite } from "@holdfast/fleet/azure-stack-hub";
import { PLACEHOLDERS, addressSpaceOf, hasOwnNetwork, keyVaultId, needsVolumes, subnetId } from "../site-facts.ts";

/**
 * Cluster definition for `aks-engine-azurestack deploy`, with the structure and key order of its examples/azure-stack/kubernetes-azurestack.json
 * (commit ff9dfe9). Contains no secrets. AKS Engine rejects unknown keys, so it contains no metadata of ours.
 */
export function buildApiModel(fleet: Fleet, site: HubSite): ApiModel {
  const { platform, cluster } = site;
  return {
    apiVersion: "vlabs",
    location: platform.region,
    properties: {
      orchestratorProfile: {
        orchestratorRelease: cluster.kubernetesVersion.split(".").slice(0, 2).join("."),
        orchestratorVersion: cluster.kubernetesVersion,
        kubernetesConfig: kubernetesConfig(fleet, site),
      },
      customCloudProfile: {
        portalURL: hubEndpoints(platform).portal,
        identitySystem: platform.identity === "adfs" ? "adfs" : "azure_ad",
        authenticationMethod: platform.authentication === "client-certificate" ? "client_certificate" : "client_secret",
        dependenciesLocation: platform.engine.dependencies,
      },
      // Disables telemetry to Microsoft.
      featureFlags: { enableTelemetry: false },
      masterProfile: {
        dnsPrefix: cluster.dnsPrefix,
        ...distroOf(site),
        count: cluster.controlPlane.count,
        vmSize: cluster.controlPlane.vmSize,
        osDiskSizeGB: cluster.controlPlane.osDiskGiB,
        availabilityProfile: "AvailabilitySet",
        ...subjectAltNames(site),
        ...vnetOf(site),
        ...controlPlaneAddresses(site),
      },
      agentPoolProfiles: cluster.workerPools.map((pool) => agentPool(site, pool)),
      linuxProfile: {
        adminUsername: cluster.ssh.user,
        ssh: { publicKeys: [{ keyData: cluster.ssh.publicKey }] },
        enableUnattendedUpgrades: fleet.maintenance.unattendedUpgrades,
        // Otherwise nodes would install updates before they join, which fails on a disconnected Hub, and may take hours with a restrictive
        // firewall.
        runUnattendedUpgradesOnBootstrap: false,
      },
      servicePrincipalProfile: servicePrincipal(site),
    },
  };
}

/** An API model as untyped JSON. `checkApiModel` validates the keys at run time, because it also accepts models that we didn't build. */
export type ApiModel = Readonly<Record<string, unknown>>;

function kubernetesConfig(fleet: Fleet, site: HubSite): ApiModel {
  const { cluster, network } = site;
  return {
    // Values from AKS Engine's Hub sample. A Hub's Resource Manager has lower rate limits than public Azure.
    cloudProviderBackoff: true,
    cloudProviderBackoffRetries: 1,
    cloudProviderBackoffDuration: 30,
    cloudProviderRateLimit: true,
    cloudProviderRateLimitQPS: 100,
    cloudProviderRateLimitBucket: 150,
    cloudProviderRateLimitQPSWrite: 25,
    cloudProviderRateLimitBucketWrite: 30,
    useCloudControllerManager: true,
    useInstanceMetadata: false,
    networkPlugin: cluster.networkPlugin,
    ...(cluster.networkPolicy === undefined ? {} : { networkPolicy: cluster.networkPolicy }),
    ...clusterSubnet(site),
    ...(network.serviceRange === undefined ? {} : { serviceCidr: network.serviceRange }),
    ...(network.dnsServiceAddress === undefined ? {} : { dnsServiceIP: network.dnsServiceAddress }),
    etcdDiskSizeGB: String(cluster.controlPlane.etcdDiskGiB),
    ...(hasPrivateApi(site) ? { privateCluster: { enabled: true } } : {}),
    kubeletConfig: { "--node-status-update-frequency": "1m" },
    controllerManagerConfig: {
      "--node-monitor-grace-period": "5m",
      ...evictionTimeout(cluster),
      "--route-reconciliation-period": "1m",
    },
    // On a Hub, the volume driver isn't installed by default.
    ...(needsVolumes(fleet, site) ? { addons: [{ name: "azuredisk-csi-driver", enabled: true }] } : {}),
  };
}

/**
 * Sets the pods' address range. The Azure plugin takes pod addresses from the nodes' network. kube-proxy masquerades traffic from outside this range,
 * so a wrong range would hide the source addresses that network policies match on.
 */
function clusterSubnet(site: HubSite): ApiModel {
  const { cluster, network } = site;
  const range =
    cluster.networkPlugin === "kubenet" ? network.podRange : hasOwnNetwork(site) ? addressSpaceOf(network) : undefined;
  return range === undefined ? {} : { clusterSubnet: range };
}

/** Kubernetes removed this flag in 1.27, and AKS Engine omits it from then on. */
function evictionTimeout({ kubernetesVersion }: Cluster): ApiModel {
  const minor = Number(kubernetesVersion.split(".")[1]);
  return minor < 27 ? { "--pod-eviction-timeout": "5m" } : {};
}

/** A release requires a specific base image; `checkApiModel` rejects unknown releases. */
function distroOf({ platform }: HubSite): ApiModel {
  const distro = engineReleaseOf(platform.engine.version)?.distro;
  return distro === undefined ? {} : { distro };
}

/** Controllers of other sites use this name for the API server, so its certificate must contain it. */
function subjectAltNames({ addresses }: HubSite): ApiModel {
  const api = addresses.peering.kubernetesApi;
  return api === undefined ? {} : { subjectAltNames: [api.host] };
}

function vnetOf(site: HubSite): ApiModel {
  const subnet = subnetId(site);
  return subnet === undefined ? {} : { vnetSubnetId: subnet };
}

function controlPlaneAddresses(site: HubSite): ApiModel {
  if (!hasOwnNetwork(site)) return {};
  const { network } = site;
  const space = addressSpaceOf(network);
  return {
    ...(network.firstControlPlaneAddress === undefined
      ? {}
      : { firstConsecutiveStaticIP: network.firstControlPlaneAddress }),
    // Otherwise AKS Engine uses 10.0.0.0/8, which excludes the other sites' ranges from address translation.
    ...(space === undefined ? {} : { vnetCidr: space }),
  };
}

function agentPool(site: HubSite, pool: WorkerPool): ApiModel {
  return {
    name: pool.name,
    count: pool.count,
    vmSize: pool.vmSize,
    ...distroOf(site),
    osDiskSizeGB: pool.osDiskGiB,
    ...(pool.dataDisksGiB.length === 0 ? {} : { diskSizesGB: pool.dataDisksGiB, storageProfile: "ManagedDisks" }),
    // AKS Engine's default is scale sets, which a Hub doesn't support.
    availabilityProfile: "AvailabilitySet",
    AcceleratedNetworkingEnabled: false,
    ...(Object.keys(pool.labels).length === 0 ? {} : { customNodeLabels: sorted(pool.labels) }),
    ...vnetOf(site),
  };
}

function servicePrincipal(site: HubSite): ApiModel {
  const { clientId, keyVaultSecret } = site.platform.servicePrincipal;
  // Both must be empty for AKS Engine to read them from its command line.
  if (keyVaultSecret === undefined) return { clientId: "", secret: "" };
  return {
    clientId: clientId ?? PLACEHOLDERS.clientId,
    keyvaultSecretRef: { vaultID: keyVaultId(site, keyVaultSecret), secretName: keyVaultSecret.name },
  };
}

function sorted(labels: Readonly<Record<string, string>>): Readonly<Record<string, string>> {
  return Object.fromEntries(Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : 1)));
}
