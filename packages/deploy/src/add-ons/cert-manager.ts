import type { CertificateSolver, Fleet, Member } from "@holdfast/fleet";
import { ingressAnnotations, ingressClass } from "../manifests/index.ts";
import { operatedStores } from "./database-operators.ts";
import type { ChartPin, PlatformChart, PlatformContext } from "./platform-chart.ts";
import { pullSecretValues, repositoryAndTag } from "./platform-chart.ts";

const jetstack = (name: string) => ({ host: "quay.io", path: `jetstack/cert-manager-${name}`, tag: "v1.21.2" });

const pin: ChartPin = {
  chart: "cert-manager",
  repository: "oci://quay.io/jetstack/charts",
  version: "v1.21.2",
  kubernetes: "1.33 to 1.36",
  images: {
    controller: jetstack("controller"),
    webhook: jetstack("webhook"),
    cainjector: jetstack("cainjector"),
    acmesolver: jetstack("acmesolver"),
    startupapicheck: jetstack("startupapicheck"),
  },
};

/** Requests and renews the sites' certificates (R12). Keys: deploy/charts/cert-manager/values.yaml in cert-manager/cert-manager. */
export const certManager: PlatformChart = {
  release: "cert-manager",
  namespace: "cert-manager",
  what: "Requests and renews certificates; includes the ClusterIssuer of the fleet file",
  pinAt: (fleet, member) => (servesUsers(fleet, member) ? pin : undefined),
  values: ({ fleet, image }) => ({
    ...(fleet.registry.pullSecret === undefined ? {} : { global: pullSecretValues(fleet) }),
    crds: { enabled: true, keep: true },
    replicaCount: 2,
    podDisruptionBudget: { enabled: true },
    image: repositoryAndTag(image("controller")),
    webhook: { replicaCount: 2, podDisruptionBudget: { enabled: true }, image: repositoryAndTag(image("webhook")) },
    cainjector: { image: repositoryAndTag(image("cainjector")) },
    acmesolver: { image: repositoryAndTag(image("acmesolver")) },
    startupapicheck: { image: repositoryAndTag(image("startupapicheck")) },
  }),
  manifests: clusterIssuer,
};

/** Database operators also need it for the members' certificates and the backup plugin. */
export const certManagerOfOperators: PlatformChart = {
  release: "cert-manager",
  namespace: "cert-manager",
  what: "Certificates for the stores' servers",
  pinAt: (fleet, member) => (!servesUsers(fleet, member) && operatedStores(fleet, member).length > 0 ? pin : undefined),
  values: certManager.values,
};

function servesUsers({ traffic }: Fleet, { role }: Member): boolean {
  return role === "site" && traffic.tls.kind === "cert-manager";
}

function clusterIssuer({ fleet }: PlatformContext): Readonly<Record<string, unknown>> {
  const { tls } = fleet.traffic;
  if (tls.kind !== "cert-manager" || tls.solver === undefined) return {};
  return {
    "cluster-issuer.yaml": {
      apiVersion: "cert-manager.io/v1",
      kind: "ClusterIssuer",
      metadata: { name: tls.issuer },
      spec: issuerSpec(fleet, tls.issuer, tls.solver),
    },
    ...(tls.solver.kind === "http-01" ? { "network-policy.yaml": solverPolicy(fleet.application.namespace) } : {}),
  };
}

function issuerSpec(fleet: Fleet, name: string, solver: CertificateSolver) {
  if (solver.kind === "private-ca") return { ca: { secretName: solver.secret } };
  return {
    acme: {
      server: solver.server,
      email: solver.email,
      privateKeySecretRef: { name: `${name}-account` },
      solvers: [
        solver.kind === "http-01"
          ? http01(fleet)
          : // Uses the host's zone, not the solver's, because the sites' DNS servers answer challenge queries with a CNAME.
            { dns01: { cnameStrategy: "Follow", ...dns01(solver) }, selector: { dnsZones: [fleet.traffic.zone] } },
      ],
    },
  };
}

/** The certificate authority connects to this site, so port 80 must be open to the Internet. */
function http01(fleet: Fleet) {
  const annotations = ingressAnnotations(fleet, "paths");
  return {
    http01: {
      ingress: {
        ingressClassName: ingressClass(fleet),
        ...(annotations === undefined ? {} : { ingressTemplate: { metadata: { annotations } } }),
      },
    },
  };
}

function dns01(solver: Extract<CertificateSolver, { kind: "dns-01" }>) {
  if (solver.provider === "rfc2136") {
    const { host = "", port = 53 } = solver.nameserver ?? {};
    return {
      rfc2136: {
        nameserver: `${host}:${port}`,
        tsigAlgorithm: "HMACSHA256",
        // Name of the TSIG key, which must be the same on the DNS server.
        tsigKeyName: "cert-manager",
        tsigSecretSecretRef: { name: solver.secret, key: "tsig-secret" },
      },
    };
  }
  return {
    azureDNS: {
      // `holdfast apply` reads them from its environment: the subscription of the DNS zone, and the identity that can change it.
      subscriptionID: "${AZURE_DNS_SUBSCRIPTION_ID}",
      resourceGroupName: "${AZURE_DNS_RESOURCE_GROUP}",
      tenantID: "${AZURE_DNS_TENANT_ID}",
      clientID: "${AZURE_DNS_CLIENT_ID}",
      hostedZoneName: solver.zone,
      environment: "AzurePublicCloud",
      clientSecretSecretRef: { name: solver.secret, key: "client-secret" },
    },
  };
}

/** The challenge's pod runs in the application's namespace, which blocks connections by default. */
function solverPolicy(namespace: string) {
  return {
    apiVersion: "networking.k8s.io/v1",
    kind: "NetworkPolicy",
    metadata: { name: "acme-solver", namespace },
    spec: {
      podSelector: { matchLabels: { "acme.cert-manager.io/http01-solver": "true" } },
      policyTypes: ["Ingress"],
      ingress: [{ ports: [{ port: 8089, protocol: "TCP" }] }],
    },
  };
}
