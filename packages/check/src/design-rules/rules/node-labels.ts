import { hubSitesOf } from "@holdfast/fleet/azure-stack-hub";
import { isBelow } from "../hosts.ts";
import type { DesignRule } from "../rule.ts";

const NAME = /^[A-Za-z0-9](?:[A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$/;
const PREFIX = /^(?=.{1,253}$)[a-z0-9](?:[a-z0-9-]*[a-z0-9])?(?:\.[a-z0-9](?:[a-z0-9-]*[a-z0-9])?)*$/;
/** The kubelet refuses to start with labels in these domains, except for the subdomains in `ALLOWED`. */
const RESERVED = ["kubernetes.io", "k8s.io"];
const ALLOWED = ["kubelet.kubernetes.io", "node.kubernetes.io"];

export const nodeLabels: DesignRule = {
  id: "node-labels",
  severity: "error",
  requirements: ["R20", "R43"],
  asks: "Labels of worker pools have a valid format and don't use prefixes that Kubernetes reserves.",
  why: "AKS Engine rejects labels with an invalid format. With a reserved label, the nodes of the pool don't start.",
  example: {
    broken: '- { name: workers, count: 3, vmSize: Standard_D4_v2, labels: { "disk type": ssd } }',
    fixed: "- { name: workers, count: 3, vmSize: Standard_D4_v2 }",
  },
  *check(fleet) {
    for (const { site, index } of hubSitesOf(fleet)) {
      for (const [position, pool] of site.cluster.workerPools.entries()) {
        for (const [key, value] of Object.entries(pool.labels)) {
          const problem = problemOf(key, value);
          if (problem === undefined) continue;
          yield { path: ["sites", index, "cluster", "workerPools", position, "labels", key], ...problem };
        }
      }
    }
  },
};

/** https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#syntax-and-character-set */
function problemOf(key: string, value: string): { readonly message: string; readonly hint: string } | undefined {
  const slash = key.indexOf("/");
  const name = key.slice(slash + 1);
  const prefix = slash < 0 ? undefined : key.slice(0, slash);
  if (!NAME.test(name) || (prefix !== undefined && !PREFIX.test(prefix))) {
    return {
      message: `"${key}" isn't a valid label key`,
      hint: "Use letters, digits, hyphens, underscores and dots, at most 63 characters, after an optional domain and a slash.",
    };
  }
  if (value !== "" && !NAME.test(value)) {
    return {
      message: `"${value}" isn't a valid value for the label ${key}`,
      hint: "Use letters, digits, hyphens, underscores and dots, at most 63 characters.",
    };
  }
  const reserved = prefix !== undefined && RESERVED.some((domain) => isBelow(prefix, domain));
  if (reserved && !ALLOWED.some((domain) => isBelow(prefix, domain))) {
    return {
      message: `nodes with the label ${key} don't start, because Kubernetes reserves the prefix ${prefix}`,
      hint: "Use a domain that you own, or no prefix.",
    };
  }
  return undefined;
}
