import type { ClusterCheck } from "../cluster-check.ts";

/** Kubernetes minor versions. Versions before `OLDEST_POSSIBLE` lack APIs that the manifests use. */
const OLDEST_POSSIBLE = 27;
const TESTED = { from: 29, to: 36 };

export const clusterVersion: ClusterCheck = {
  id: "cluster-version",
  severity: "error",
  asks: `The cluster runs Kubernetes 1.${OLDEST_POSSIBLE} or later, preferably 1.${TESTED.from} to 1.${TESTED.to}.`,
  why: "Older API servers reject the manifests, and newer versions haven't been tested.",
  *evaluate({ version }) {
    const minor = Number(/^v?1\.(\d+)/.exec(version)?.[1]);
    if (minor >= TESTED.from && minor <= TESTED.to) return;
    const isTooOld = minor < OLDEST_POSSIBLE;
    yield {
      severity: isTooOld ? "error" : "warning",
      message: isTooOld
        ? `Kubernetes ${version} is too old to run the fleet`
        : `holdfast has not been tested with Kubernetes ${version}`,
      hint: `Use Kubernetes 1.${TESTED.from} to 1.${TESTED.to}.`,
    };
  },
};
