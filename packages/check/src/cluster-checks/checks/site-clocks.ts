import type { ClusterCheck, ObservedCluster } from "../cluster-check.ts";

const NOTICEABLE_MS = 5_000;
/** Maximum difference for signed DNS updates and many logins (recommended by RFC 8945). */
const HARMFUL_MS = 300_000;

export const siteClocks: ClusterCheck = {
  id: "site-clocks",
  severity: "warning",
  asks: "The clocks of all sites differ by a few seconds at most.",
  why: "Failover doesn't depend on clocks. However, a site whose clock is behind rejects new certificates and logins from other sites, and its logs are hard to correlate.",
  *evaluate(cluster, _, others) {
    // Reports the clock that differs most from the others; with two sites, the later one in the file.
    const all = [...others, cluster];
    const middle = medianOf(all.filter(({ clock }) => Number.isFinite(clock.errorMs)));
    if (middle === undefined || middle === cluster) return;
    const offMs = cluster.clock.offsetMs - middle.clock.offsetMs;
    const atLeastMs = Math.abs(offMs) - cluster.clock.errorMs - middle.clock.errorMs;
    if (!(atLeastMs >= NOTICEABLE_MS)) return;
    const seconds = Math.round(Math.abs(offMs) / 1000);
    yield {
      severity: atLeastMs >= HARMFUL_MS ? "error" : "warning",
      message: `its clock is ${seconds} s ${offMs < 0 ? "behind" : "ahead of"} the clock at ${middle.member.name}`,
      hint: "Synchronize the control-plane nodes with NTP. On a node, `chronyc tracking` or `timedatectl timesync-status` shows the time source.",
    };
  },
};

function medianOf(clusters: readonly ObservedCluster[]): ObservedCluster | undefined {
  const inOrder = clusters.toSorted(
    (a, b) => a.clock.offsetMs - b.clock.offsetMs || (a.member.name < b.member.name ? -1 : 1),
  );
  return inOrder[Math.floor((inOrder.length - 1) / 2)];
}
