import type { Problem } from "@holdfast/fleet/base";
import type { ClusterError } from "@holdfast/kubernetes";

/** Explains why a cluster refused a request: a missing permission isn't a lost connection. */
export function clusterProblem({ code, message }: ClusterError): Problem {
  switch (code) {
    case "unreachable":
    case "timeout":
      return { code: "site-unreachable", message };
    case "refused": {
      const hint =
        "Use another login: `holdfast render --only access` writes the role that a deployer needs, and --delete-data needs an administrator. To continue without this site, list the others with --site.";
      return { code: "cluster-refused", message, hint };
    }
    default:
      return { code: "change-refused", message };
  }
}
