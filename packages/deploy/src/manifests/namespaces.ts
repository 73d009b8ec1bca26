import { ownedLabels } from "@holdfast/fleet/cluster-objects";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import type { SiteContext } from "./context.ts";

/** Enforces the restricted standard for all pods. */
export function renderNamespace({ fleet, name: site }: SiteContext, name: string): Manifest {
  return {
    apiVersion: "v1",
    kind: "Namespace",
    metadata: {
      name,
      labels: {
        ...ownedLabels({ fleet: fleet.name, site }),
        "pod-security.kubernetes.io/audit": "restricted",
        "pod-security.kubernetes.io/enforce": "restricted",
        "pod-security.kubernetes.io/warn": "restricted",
      },
    },
  };
}
