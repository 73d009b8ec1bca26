import type { IngressController } from "@holdfast/fleet";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import type { ClusterCheck } from "../cluster-check.ts";

/** Names of the controllers, by `spec.controller` of the IngressClass. */
const CONTROLLERS: Readonly<Record<string, IngressController>> = {
  "nginx.org/ingress-controller": "f5-nginx",
  "traefik.io/ingress-controller": "traefik",
  "k8s.io/ingress-nginx": "ingress-nginx",
};

const CHARTS: Readonly<Record<IngressController, string>> = {
  "f5-nginx": "nginx-ingress oci://ghcr.io/nginx/charts/nginx-ingress",
  traefik: "traefik oci://ghcr.io/traefik/helm/traefik",
  "ingress-nginx": "ingress-nginx ingress-nginx --repo https://kubernetes.github.io/ingress-nginx",
};

export const ingressClass: ClusterCheck = {
  id: "ingress-class",
  severity: "error",
  asks: "Each site has the ingress controller that the fleet file specifies.",
  why: "Without it, users can't reach the site, even if everything else is healthy.",
  *evaluate({ manifests, objects, member }, { traffic, addons }) {
    const wanted = new Set(manifests.flatMap(classOf));
    const classes = objects.ingressClasses;
    if (classes === undefined) return;
    for (const name of wanted) {
      const found = classes.find(({ metadata }) => metadata.name === name);
      if (found === undefined && addons.install.includes("ingress-controller")) continue;
      if (found === undefined) {
        yield {
          message: `users can't reach the application, because no ingress controller serves the class "${name}"`,
          hint: `Add ingress-controller to addons.install, then run holdfast apply. Or install it yourself: helm install ${CHARTS[traffic.ingressController]} --namespace ingress --create-namespace --kube-context ${member.name}`,
        };
        continue;
      }
      const installed = CONTROLLERS[found.spec.controller];
      if (installed !== undefined && installed !== traffic.ingressController) {
        yield {
          message: `the cluster has the ingress controller ${installed}, but the fleet file specifies ${traffic.ingressController}`,
          hint: `Set traffic.ingressController: ${installed}, or replace the controller.`,
          path: ["traffic", "ingressController"],
        };
      }
    }
  },
};

function classOf({ kind, spec }: Manifest): string[] {
  const name = kind === "Ingress" ? (spec as { readonly ingressClassName?: string }).ingressClassName : undefined;
  return name === undefined ? [] : [name];
}
