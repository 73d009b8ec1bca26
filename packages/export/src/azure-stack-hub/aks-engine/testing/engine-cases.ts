import type { Edit } from "@holdfast/fleet/testing/examples";

/** Each case makes one change to the Azure Stack Hub example. AKS Engine's recorded responses are in testdata/engine-answers.json. */
const cluster = (from: string, to: string): Edit => [from, to];
const version = (text: string): readonly Edit[] => [["kubernetesVersion: 1.34.4", `kubernetesVersion: ${text}`]];
const controlPlane = (text: string): readonly Edit[] => [
  ["controlPlane: { count: 3, vmSize: Standard_DS2_v2, etcdDiskGiB: 128 }", `controlPlane: { ${text} }`],
];
const pool = (text: string): readonly Edit[] => [
  ["- { name: workers, count: 3, vmSize: Standard_D4_v2 }", `- ${text}`],
];
const network = (plugin: string, policy?: string): readonly Edit[] => [
  [
    "networkPlugin: azure\n      networkPolicy: azure",
    `networkPlugin: ${plugin}${policy === undefined ? "" : `\n      networkPolicy: ${policy}`}`,
  ],
];
const pods = (range: string): readonly Edit[] => [
  ...network("kubenet"),
  ["      serviceRange: 10.120", `      podRange: ${range}\n      serviceRange: 10.120`],
];
const services = (range: string, dns: string): readonly Edit[] => [
  [
    "serviceRange: 10.120.0.0/16\n      dnsServiceAddress: 10.120.0.10",
    `serviceRange: ${range}\n      dnsServiceAddress: ${dns}`,
  ],
];
const principal = (text: string): readonly Edit[] => [
  ["        keyVaultSecret: { vault: ratings-seattle-kv, name: aks-engine }", `        ${text}`],
];
const VAULT =
  "/subscriptions/00000000-0000-0000-0000-000000000001/resourceGroups/vaults/providers/Microsoft.KeyVault/vaults/keys";

export const engineCases: Readonly<Record<string, readonly Edit[]>> = {
  "as it is": [],
  "Kubernetes 1.33.10": version("1.33.10"),
  "Kubernetes 1.35.0": version("1.35.0"),
  "Kubernetes 1.33.9": version("1.33.9"),
  "Kubernetes 1.34.5": version("1.34.5"),
  "Kubernetes 1.32.9": version("1.32.9"),
  "Kubernetes 1.36.0": version("1.36.0"),
  "Kubernetes 1.21.0": version("1.21.0"),
  "1 control-plane node": controlPlane("count: 1, vmSize: Standard_DS2_v2"),
  "2 control-plane nodes": controlPlane("count: 2, vmSize: Standard_DS2_v2"),
  "4 control-plane nodes": controlPlane("count: 4, vmSize: Standard_DS2_v2"),
  "5 control-plane nodes": controlPlane("count: 5, vmSize: Standard_DS2_v2"),
  "7 control-plane nodes": controlPlane("count: 7, vmSize: Standard_DS2_v2"),
  "9 control-plane nodes": controlPlane("count: 9, vmSize: Standard_DS2_v2"),
  "etcd disk of 32 GiB": controlPlane("count: 3, vmSize: Standard_DS2_v2, etcdDiskGiB: 32"),
  "etcd disk of 1023 GiB": controlPlane("count: 3, vmSize: Standard_DS2_v2, etcdDiskGiB: 1023"),
  "control plane with a system disk of 30 GiB": controlPlane("count: 3, vmSize: Standard_DS2_v2, osDiskGiB: 30"),
  "control plane with a system disk of 1023 GiB": controlPlane("count: 3, vmSize: Standard_DS2_v2, osDiskGiB: 1023"),
  "control plane with a system disk of 1024 GiB": controlPlane("count: 3, vmSize: Standard_DS2_v2, osDiskGiB: 1024"),
  "control plane of an unknown size": controlPlane("count: 3, vmSize: Standard_Nonsense"),
  "1 worker": pool("{ count: 1, vmSize: Standard_D4_v2 }"),
  "50 workers": pool("{ count: 50, vmSize: Standard_D4_v2 }"),
  "1000 workers": pool("{ count: 1000, vmSize: Standard_D4_v2 }"),
  "workers of an unknown size": pool("{ count: 3, vmSize: Standard_Nonsense }"),
  "workers with a system disk of 30 GiB": pool("{ count: 3, vmSize: Standard_D4_v2, osDiskGiB: 30 }"),
  "workers with a system disk of 1024 GiB": pool("{ count: 3, vmSize: Standard_D4_v2, osDiskGiB: 1024 }"),
  "one data disk": pool("{ count: 3, vmSize: Standard_D4_v2, dataDisksGiB: [128] }"),
  "four data disks": pool("{ count: 3, vmSize: Standard_D4_v2, dataDisksGiB: [1, 10, 100, 1023] }"),
  "a label": pool("{ count: 3, vmSize: Standard_D4_v2, labels: { example.com/tier: web } }"),
  "a label with a bad key": pool('{ count: 3, vmSize: Standard_D4_v2, labels: { "bad key!": x } }'),
  "a label with a bad value": pool('{ count: 3, vmSize: Standard_D4_v2, labels: { tier: "a b" } }'),
  "a label with two slashes": pool("{ count: 3, vmSize: Standard_D4_v2, labels: { a/b/c: x } }"),
  "a pool name of 12 characters": pool("{ name: abcdefghijkl, count: 3, vmSize: Standard_D4_v2 }"),
  "two pools": pool("{ count: 3, vmSize: Standard_D4_v2 }\n        - { name: more, count: 3, vmSize: Standard_D4_v2 }"),
  "two pools of one name": pool("{ count: 3, vmSize: Standard_D4_v2 }\n        - { count: 3, vmSize: Standard_D4_v2 }"),
  "kubenet without a policy": network("kubenet"),
  "kubenet with calico": network("kubenet", "calico"),
  "kubenet with azure": network("kubenet", "azure"),
  "kubenet with antrea": network("kubenet", "antrea"),
  "the Azure plugin without a policy": network("azure"),
  "the Azure plugin with calico": network("azure", "calico"),
  "the Azure plugin with antrea": network("azure", "antrea"),
  "kubenet with pods in a /16": pods("10.110.0.0/16"),
  "kubenet with pods in a /24": pods("10.110.0.0/24"),
  "the Azure plugin in an address space of a /23": [
    ["addressSpaces: [10.100.0.0/16]", "addressSpaces: [10.100.0.0/23]"],
    ["range: 10.100.0.0/23", "range: 10.100.1.0/24"],
    ["gatewaySubnet: 10.100.255.224/27", "gatewaySubnet: 10.100.0.0/27"],
  ],
  "the Azure plugin in an address space of a /24": [
    ["addressSpaces: [10.100.0.0/16]", "addressSpaces: [10.100.1.0/24]"],
    ["range: 10.100.0.0/23", "range: 10.100.1.128/25"],
    ["gatewaySubnet: 10.100.255.224/27", "gatewaySubnet: 10.100.1.0/27"],
  ],
  "services in a /24": services("10.120.0.0/24", "10.120.0.10"),
  "DNS at the first address of the services": services("10.120.0.0/16", "10.120.0.1"),
  "DNS at the second address of the services": services("10.120.0.0/16", "10.120.0.2"),
  "DNS at the last address of the services": services("10.120.0.0/24", "10.120.0.255"),
  "DNS at the services' own address": services("10.120.0.0/24", "10.120.0.0"),
  "no addresses for services": [["      serviceRange: 10.120.0.0/16\n      dnsServiceAddress: 10.120.0.10\n", ""]],
  "no first control-plane address": [["      firstControlPlaneAddress: 10.100.1.229\n", ""]],
  "a first control-plane address in front": [
    ["firstControlPlaneAddress: 10.100.1.229", "firstControlPlaneAddress: 10.100.0.10"],
  ],
  "a network of the engine's own": [
    ["      existing: { resourceGroup: ratings-seattle-k8s, virtualNetwork: ratings-seattle }\n", ""],
    ["      nodeSubnet: { name: k8s-nodes, range: 10.100.0.0/23 }\n", ""],
    ["      firstControlPlaneAddress: 10.100.1.229\n", ""],
  ],
  "an API server on the Internet": [
    ["kubernetesApi: false, management: false", "kubernetesApi: true, management: false"],
  ],
  "a certificate for another name of the API server": [
    ["kubernetesApi: 10.100.1.239:443", "kubernetesApi: api.seattle.example:443"],
  ],
  "a DNS prefix of 3 characters": [["dnsPrefix: ratings", "dnsPrefix: abc"]],
  "a DNS prefix of 45 characters": [["dnsPrefix: ratings", `dnsPrefix: a${"b".repeat(44)}`]],
  "a DNS prefix in capitals": [["dnsPrefix: ratings", "dnsPrefix: Ratings"]],
  "AD FS": [["identity: azure-ad", "identity: adfs"]],
  "a certificate to sign in": [["identity: azure-ad", "identity: azure-ad\n      authentication: client-certificate"]],
  "packages from another cloud": [["engine: { version: 0.85.0 }", "engine: { version: 0.85.0, dependencies: china }"]],
  "a newer patch release of the engine": [["version: 0.85.0", "version: 0.85.1"]],
  "a vault by its id": principal(`keyVaultSecret: { vault: ${VAULT}, name: aks-engine }`),
  "a client id of the file's": principal(
    "clientId: 00000000-0000-0000-0000-00000000000a\n        keyVaultSecret: { vault: ratings-seattle-kv, name: aks-engine }",
  ),
  "another administrator": [cluster("user: azureuser", "user: operator")],
  "no unattended upgrades": [["unattendedUpgrades: true", "unattendedUpgrades: false"]],
  "a Hub by an older API profile": [
    ["connectivity: connected", "connectivity: connected\n      apiProfile: 2019-03-01-hybrid"],
  ],
};
