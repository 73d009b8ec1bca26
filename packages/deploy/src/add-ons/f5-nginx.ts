import type { Fleet } from "@holdfast/fleet";
import { annotationsOf, ingressAddresses } from "./ingress-addresses.ts";
import { needsIngress, peerService } from "./ingress-controllers.ts";
import type { PlatformChart } from "./platform-chart.ts";
import { repositoryAndTag } from "./platform-chart.ts";

const RELEASE = "nginx-ingress";
const NAMESPACE = "ingress";
const CHART = "nginx-ingress";

/** Self-signed certificate for clients that send no host name, such as Traffic Manager's probes. No client should trust it. */
const DEFAULT_CERTIFICATE = "ingress-default-server";

/**
 * F5's NGINX Ingress Controller, open-source edition. It meets the pattern's NGINX requirement and still gets security fixes (R14, R34, R141). Chart
 * 2.7.3 is controller 5.6.3; keys:
 * charts/nginx-ingress/values.yaml in nginx/kubernetes-ingress. It validates resources itself, without a webhook.
 */
export const f5Nginx: PlatformChart = {
  release: RELEASE,
  namespace: NAMESPACE,
  what: "Ingress controller of the site",
  pinAt: (fleet, member) =>
    needsIngress(fleet, member, "f5-nginx")
      ? {
          chart: CHART,
          repository: "oci://ghcr.io/nginx/charts",
          version: "2.7.3",
          kubernetes: "1.29 and later",
          images: { controller: { host: "docker.io", path: "nginx/nginx-ingress", tag: "5.6.3" } },
        }
      : undefined,
  selfSigned: (fleet) => (hasTls(fleet) ? DEFAULT_CERTIFICATE : undefined),
  values: ({ fleet, member, image }) => {
    const { pullSecret } = fleet.registry;
    const { users } = ingressAddresses({ fleet, member });
    const { externalTrafficPolicy, loadBalancerIP } = users;
    return {
      controller: {
        image: repositoryAndTag(image("controller")),
        ...(pullSecret === undefined ? {} : { serviceAccount: { imagePullSecretsNames: [pullSecret] } }),
        ingressClass: { name: "nginx", create: true, setAsDefaultIngress: true },
        // Two replicas, so that one remains during a drain (R129).
        replicaCount: 2,
        podDisruptionBudget: { enabled: true, minAvailable: 1 },
        resources: { requests: { cpu: "100m", memory: "128Mi" }, limits: { memory: "512Mi" } },
        // Supports only plain Ingresses: no custom resources, and no snippets that inject raw NGINX configuration.
        enableCustomResources: false,
        enableSnippets: false,
        telemetryReporting: { enable: false },
        // Otherwise it rejects TLS connections without a host name, such as Traffic Manager's probes.
        ...(hasTls(fleet) ? { defaultTLS: { secret: `${NAMESPACE}/${DEFAULT_CERTIFICATE}` } } : {}),
        // gRPC needs HTTP/2.
        ...(fleet.application.components.some(({ exposure }) => exposure?.protocol === "grpc")
          ? { config: { entries: { http2: "true" } } }
          : {}),
        service: {
          externalTrafficPolicy,
          ...(loadBalancerIP === undefined ? {} : { loadBalancerIP }),
          ...annotationsOf(users),
        },
      },
      prometheus: { create: true },
    };
  },
  manifests: (place) =>
    peerService(place, {
      release: RELEASE,
      selector: { "app.kubernetes.io/name": CHART, "app.kubernetes.io/instance": RELEASE },
      targetPorts: { http: 80, https: 443 },
    }),
};

function hasTls({ traffic }: Fleet): boolean {
  return traffic.tls.kind !== "none";
}
