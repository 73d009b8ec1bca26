import { formatPath } from "@holdfast/fleet";
import type { ParsedFleet } from "@holdfast/fleet";
import type { Finding } from "../design-rules/index.ts";
import { sortBySeverity } from "../design-rules/index.ts";
import type { ObservedCluster } from "./cluster-check.ts";
import { clusterChecks } from "./registry.ts";

export interface ClusterFinding extends Finding {
  readonly site: string;
  /** True if the finding points to a specific setting in the fleet file, false if it only points to the site. */
  readonly isAboutFile: boolean;
}

/** Checks all clusters that could be observed. A finding points to the related line of the fleet file, or to its site. */
export function checkClusters(
  { fleet, document }: ParsedFleet,
  clusters: readonly ObservedCluster[],
): readonly ClusterFinding[] {
  const found = clusters.flatMap((cluster) =>
    clusterChecks.flatMap((check) => {
      const others = clusters.filter((other) => other !== cluster);
      return [...check.evaluate(cluster, fleet, others)].map((problem): ClusterFinding => {
        const site = cluster.member.name;
        const index = fleet.sites.findIndex(({ name }) => name === site);
        const path = problem.path ?? (index < 0 ? ["witness", "name"] : ["sites", index, "name"]);
        return {
          site,
          isAboutFile: problem.path !== undefined,
          rule: check.id,
          severity: problem.severity ?? check.severity,
          requirements: [],
          message: `${site}: ${problem.message}`,
          hint: problem.hint,
          path: formatPath(path),
          at: document.positionOf(path),
          related: [],
        };
      });
    }),
  );
  return sortBySeverity(found);
}
