import type { DesignRule } from "../rule.ts";

/** Namespaces of Kubernetes, of holdfast, or of add-ons. */
const TAKEN = ["default", "holdfast-system", "cert-manager", "ingress", "ingress-nginx"];

export const ownNamespace: DesignRule = {
  id: "own-namespace",
  severity: "warning",
  requirements: ["R13"],
  asks: "The application has a namespace of its own.",
  why: "Quotas, roles and network policies apply to a whole namespace, so they would affect other applications, too.",
  example: { broken: "namespace: default", fixed: "namespace: ratingsapp" },
  *check({ application: { namespace } }) {
    if (!TAKEN.includes(namespace) && !namespace.startsWith("kube-")) return;
    yield {
      path: ["application", "namespace"],
      message: `the namespace ${namespace} is shared with other workloads`,
      hint: "Use a namespace named after the application.",
    };
  },
};
