import { annotationsOf, ingressAddresses } from "./ingress-addresses.ts";
import { needsIngress } from "./ingress-controllers.ts";
import type { PlatformChart, PlatformContext } from "./platform-chart.ts";
import { pullSecretValues } from "./platform-chart.ts";

/**
 * The community's controller, for existing installations (R14, R34). Retired in March 2026 with chart 4.15.1, without further fixes. It has
 * controller v1.15.1 and kube-webhook-certgen v1.6.9; the keys are those of charts/ingress-nginx/values.yaml in kubernetes/ingress-nginx. The rule
 * `retired-component` reports it.
 */
export const ingressNginx: PlatformChart = {
  release: "ingress-nginx",
  namespace: "ingress",
  what: "Ingress controller of the site. RETIRED: it gets no security fixes",
  pinAt: (fleet, member) =>
    needsIngress(fleet, member, "ingress-nginx")
      ? {
          chart: "ingress-nginx",
          repository: "https://kubernetes.github.io/ingress-nginx",
          version: "4.15.1",
          kubernetes: ">=1.21.0-0",
          images: {
            controller: { host: "registry.k8s.io", path: "ingress-nginx/controller", tag: "v1.15.1" },
            certgen: { host: "registry.k8s.io", path: "ingress-nginx/kube-webhook-certgen", tag: "v1.6.9" },
          },
        }
      : undefined,
  values: (context) => ({
    ...pullSecretValues(context.fleet),
    controller: {
      image: imageOf(context, "controller"),
      admissionWebhooks: { patch: { image: imageOf(context, "certgen") } },
      ingressClassResource: { name: "nginx", default: true },
      // Two replicas, so that one remains during a drain (R129). The chart then creates a disruption budget of one.
      replicaCount: 2,
      minAvailable: 1,
      resources: { requests: { cpu: "100m", memory: "128Mi" }, limits: { memory: "512Mi" } },
      metrics: { enabled: true },
      service: service(context),
    },
  }),
};

/** Removes the chart's digest, which belongs to the tag in its original registry and would take precedence. */
function imageOf({ image }: PlatformContext, name: string) {
  const { registry, path, tag } = image(name);
  return { registry, image: path, tag, digest: "" };
}

function service(place: PlatformContext) {
  const { users, peers } = ingressAddresses(place);
  const { externalTrafficPolicy, loadBalancerIP } = users;
  return {
    externalTrafficPolicy,
    ...(loadBalancerIP === undefined ? {} : { loadBalancerIP }),
    ...annotationsOf(users),
    ...(peers === undefined ? {} : { internal: { enabled: true, ...peers } }),
  };
}
