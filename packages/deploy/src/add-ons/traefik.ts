import { annotationsOf, ingressAddresses } from "./ingress-addresses.ts";
import { needsIngress, peerService } from "./ingress-controllers.ts";
import type { PlatformChart } from "./platform-chart.ts";
import { pullSecretNames, registryAndTag } from "./platform-chart.ts";

/**
 * Traefik, as an alternative to NGINX (R14, R34: "or another suitable ingress controller"). Chart 41.5.0 is for v3.7.13; keys: traefik/values.yaml
 * in traefik/traefik-helm-chart. Since version 40, `service.spec` contains the whole Service spec, and redirections are under `ports.web.http`.
 */
export const traefik: PlatformChart = {
  release: "traefik",
  namespace: "ingress",
  what: "Ingress controller of the site",
  pinAt: (fleet, member) =>
    needsIngress(fleet, member, "traefik")
      ? {
          chart: "traefik",
          repository: "https://traefik.github.io/charts",
          version: "41.5.0",
          kubernetes: "1.25 and later",
          images: { proxy: { host: "docker.io", path: "library/traefik", tag: "v3.7.13" } },
        }
      : undefined,
  values: ({ fleet, member, image }) => {
    const { users } = ingressAddresses({ fleet, member });
    const { externalTrafficPolicy, loadBalancerIP } = users;
    const secrets = pullSecretNames(fleet);
    return {
      image: registryAndTag(image("proxy")),
      // Two replicas, so that one remains during a drain (R129).
      deployment: { replicas: 2, ...(secrets.length === 0 ? {} : { imagePullSecrets: secrets }) },
      podDisruptionBudget: { enabled: true, minAvailable: 1 },
      resources: { requests: { cpu: "100m", memory: "128Mi" }, limits: { memory: "512Mi" } },
      ingressClass: { enabled: true, isDefaultClass: true, name: "traefik" },
      // Supports only plain Ingresses, with prefixes as defined by Kubernetes: /api doesn't match /apis.
      providers: { kubernetesCRD: { enabled: false }, kubernetesIngress: { strictPrefixMatching: true } },
      global: { checkNewVersion: false, sendAnonymousUsage: false },
      ...(fleet.traffic.tls.kind === "none" ? {} : { ports: { web: REDIRECTED } }),
      service: {
        ...annotationsOf(users),
        spec: {
          type: "LoadBalancer",
          externalTrafficPolicy,
          ...(loadBalancerIP === undefined ? {} : { loadBalancerIP }),
        },
      },
    };
  },
  // The chart's label contains the namespace.
  manifests: (place) =>
    peerService(place, {
      release: "traefik",
      selector: { "app.kubernetes.io/name": "traefik", "app.kubernetes.io/instance": "traefik-ingress" },
      targetPorts: { http: "web", https: "websecure" },
    }),
};

/** Redirects HTTP to HTTPS, which the other controllers do by default. */
const REDIRECTED = {
  http: { redirections: { entryPoint: { to: "websecure", scheme: "https", permanent: true } } },
};
