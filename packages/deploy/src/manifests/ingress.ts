import { hostsOf, isBehindIngress } from "@holdfast/fleet";
import type { Component, Fleet } from "@holdfast/fleet";
import { ownedLabels } from "@holdfast/fleet/cluster-objects";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import type { SiteContext } from "./context.ts";
import { patchRendered } from "./strategic-merge.ts";

/** IngressClass of the site's controller (R34, R141); both NGINX controllers use the same name. */
export function ingressClass({ traffic }: Fleet): string {
  return traffic.ingressController === "traefik" ? "traefik" : "nginx";
}

/**
 * F5's controller assigns a host to its oldest Ingress and rejects the others, unless one is marked as the host's `master` and the others add paths
 * as its `minions`. Other controllers merge them automatically.
 * https://docs.nginx.com/nginx-ingress-controller/configuration/ingress-resources/cross-namespace-configuration/
 */
export function ingressAnnotations({ traffic }: Fleet, part: "host" | "paths") {
  if (traffic.ingressController !== "f5-nginx") return undefined;
  return { "nginx.org/mergeable-ingress-type": part === "host" ? "master" : "minion" };
}

/** gRPC needs HTTP/2, which must be enabled for connections to the pods in each controller. */
function protocolAnnotations({ traffic }: Fleet, { name, exposure }: Component): Readonly<Record<string, string>> {
  if (exposure?.protocol !== "grpc") return {};
  switch (traffic.ingressController) {
    case "f5-nginx":
      return { "nginx.org/grpc-services": name };
    case "ingress-nginx":
      return { "nginx.ingress.kubernetes.io/backend-protocol": "GRPC" };
    case "traefik":
      return {};
  }
}

/** Traefik reads the protocol from the Service. */
export function serviceAnnotations({ traffic }: Fleet, { exposure }: Component) {
  return exposure?.protocol === "grpc" && traffic.ingressController === "traefik"
    ? { annotations: { "traefik.ingress.kubernetes.io/service.serversscheme": "h2c" } }
    : {};
}

/** Ingresses that own a host and its certificate, for controllers that need them. They have no paths. */
export function renderHosts(context: SiteContext): readonly Manifest[] {
  const { application, name, traffic } = context.fleet;
  const annotations = ingressAnnotations(context.fleet, "host");
  if (annotations === undefined || !application.components.some(isBehindIngress)) return [];
  return hostsOf(traffic).map((host) => ({
    apiVersion: "networking.k8s.io/v1",
    kind: "Ingress",
    metadata: {
      // The host name contains dots, so it can't collide with a component name.
      name: host,
      namespace: application.namespace,
      labels: ownedLabels({ fleet: name, site: context.name }),
      annotations,
    },
    spec: { ingressClassName: ingressClass(context.fleet), ...tlsOf(context, host), rules: [{ host }] },
  }));
}

/** One Ingress per host of a component, because F5's controller can only merge Ingresses with a single host. All share the site's address. */
export function exposeComponent(
  context: SiteContext,
  component: Component,
  metadata: Manifest["metadata"],
): readonly Manifest[] {
  const { exposure } = component;
  if (exposure === undefined) return [];
  const merged = ingressAnnotations(context.fleet, "paths");
  const annotations = { ...merged, ...protocolAnnotations(context.fleet, component) };
  return exposure.hosts.map((host, index) => {
    const ingress: Manifest = {
      apiVersion: "networking.k8s.io/v1",
      kind: "Ingress",
      metadata: {
        ...metadata,
        ...(index === 0 ? {} : { name: `${component.name}.${host}` }),
        ...(Object.keys(annotations).length === 0 ? {} : { annotations }),
      },
      spec: {
        ingressClassName: ingressClass(context.fleet),
        // The certificate is only set in the Ingress that owns the host.
        ...(merged === undefined ? tlsOf(context, host) : {}),
        rules: [
          {
            host,
            http: {
              paths: exposure.paths.map(({ path, match }) => ({
                path,
                pathType: match === "exact" ? "Exact" : "Prefix",
                backend: { service: { name: component.name, port: { name: exposure.port } } },
              })),
            },
          },
        ],
      },
    };
    return patchRendered(ingress, component.patch?.ingress);
  });
}

function tlsOf(context: SiteContext, host: string) {
  const secretName = tlsSecretName(context);
  return secretName === undefined ? {} : { tls: [{ hosts: [host], secretName }] };
}

/** Secret with the site's certificate for the host name; undefined without TLS. */
export function tlsSecretName({ fleet }: SiteContext): string | undefined {
  const { tls } = fleet.traffic;
  switch (tls.kind) {
    case "none":
      return undefined;
    case "secret":
      return tls.secret;
    case "cert-manager":
      return `${fleet.application.name}-tls`;
  }
}

/** cert-manager requests the certificate from the issuer and renews it (R12): https://cert-manager.io/docs/usage/certificate/ */
export function renderCertificate(context: SiteContext): readonly Manifest[] {
  const { application, name: fleet, traffic } = context.fleet;
  const secretName = tlsSecretName(context);
  if (traffic.tls.kind !== "cert-manager" || secretName === undefined) return [];
  return [
    {
      apiVersion: "cert-manager.io/v1",
      kind: "Certificate",
      metadata: {
        name: secretName,
        namespace: application.namespace,
        labels: ownedLabels({ fleet, site: context.name }),
        ...(traffic.tls.solver?.kind === "http-01" ? { annotations: UNTIL_ISSUED } : {}),
      },
      spec: {
        secretName,
        dnsNames: hostsOf(traffic),
        issuerRef: { group: "cert-manager.io", kind: "ClusterIssuer", name: traffic.tls.issuer },
        privateKey: { algorithm: "ECDSA", size: 256, rotationPolicy: "Always" },
      },
    },
  ];
}

/** Requests a temporary certificate. The HTTP-01 challenge is redirected to HTTPS, which fails if the ingress has no certificate yet. */
const UNTIL_ISSUED = { "cert-manager.io/issue-temporary-certificate": "true" };
