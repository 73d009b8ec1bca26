import type { ClusterCheck } from "../cluster-check.ts";

export const apiServerReady: ClusterCheck = {
  id: "api-server-ready",
  severity: "error",
  asks: "The API server's own readiness checks pass.",
  why: "The API server stores this site's vote for the primary. If it isn't ready, requests fail and the fleet loses a vote.",
  *evaluate({ failing, kubectl }) {
    if (failing.length === 0) return;
    yield {
      message: `the Kubernetes API server isn't healthy (${failing.join(", ")})`,
      hint: `Show the details: ${kubectl} get --raw '/readyz?verbose'`,
    };
  },
};
