import type { ClusterCheck } from "../cluster-check.ts";
import { isReady } from "../pod-placement.ts";

export const nodeReady: ClusterCheck = {
  id: "node-ready",
  severity: "warning",
  asks: "Every node is ready and has enough memory, disk space and process IDs.",
  why: "Pods are evicted from an unhealthy node or can't start on it, so the site has less capacity than expected.",
  *evaluate({ objects, kubectl }) {
    for (const { metadata, status } of objects.nodes ?? []) {
      const conditions = status?.conditions ?? [];
      const pressure = conditions.find(({ type, status: state }) => type.endsWith("Pressure") && state === "True");
      if (isReady(status) && pressure === undefined) continue;
      const { message } = pressure ?? conditions.find(({ type }) => type === "Ready") ?? {};
      const what = pressure === undefined ? "isn't ready" : `reports ${pressure.type}`;
      yield {
        message: `node ${metadata.name} ${what}${message === undefined ? "" : `: ${message}`}`,
        hint: `Check its conditions and events: ${kubectl} describe node ${metadata.name}`,
      };
    }
    if (objects.nodes?.length === 0)
      yield { severity: "error", message: "the cluster has no nodes", hint: "Add nodes to the cluster." };
  },
};
