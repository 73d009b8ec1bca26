import { isBehindIngress } from "@holdfast/fleet";
import type { IngressController } from "@holdfast/fleet";
import type { DesignRule } from "../rule.ts";

/** Retired components, with maintainer and date: https://kubernetes.io/blog/2025/11/11/ingress-nginx-retirement/ */
const RETIRED: Readonly<Partial<Record<IngressController, { readonly by: string; readonly since: string }>>> = {
  "ingress-nginx": { by: "the Kubernetes project", since: "March 2026" },
};

export const retiredComponent: DesignRule = {
  id: "retired-component",
  severity: "warning",
  requirements: ["R34", "R141"],
  asks: "The fleet uses no components that their maintainers have retired.",
  why: "A retired component gets no security fixes, and the ingress controller is directly exposed to users.",
  example: { broken: "ingressController: ingress-nginx", fixed: "ingressController: f5-nginx" },
  *check({ application, traffic: { ingressController } }) {
    const retired = RETIRED[ingressController];
    if (retired === undefined || !application.components.some(isBehindIngress)) return;
    yield {
      path: ["traffic", "ingressController"],
      message: `${ingressController} gets no security fixes: ${retired.by} retired it in ${retired.since}`,
      hint: "Use ingressController: f5-nginx (also NGINX) or traefik. Drain and change one site at a time.",
    };
  },
};
