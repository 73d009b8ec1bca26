import { formatDuration } from "@holdfast/fleet";
import type { Fleet, Site } from "@holdfast/fleet";
import type { DesignRule, Violation } from "../rule.ts";

/** Time to drain and reboot a node and wait until it is ready, with a safety margin. */
const REBOOT_MINUTES = 15;
const DAY_MS = 86_400_000;

export const maintenanceWindows: DesignRule = {
  id: "maintenance-windows",
  severity: "warning",
  requirements: ["R128", "R129"],
  asks: "Each site has a maintenance window that is long enough to reboot all nodes one by one.",
  why: "Without a window, nodes reboot during business hours. If it is too short, some nodes are never rebooted.",
  example: {
    broken: '- { site: seattle, days: [tu], start: "02:00", duration: 1h, timeZone: America/Los_Angeles }',
    fixed: '- { site: seattle, days: [tu], start: "02:00", duration: 3h, timeZone: America/Los_Angeles }',
  },
  *check(fleet) {
    const { maintenance, sites } = fleet;
    // Clusters that aren't built by AKS Engine are updated by their owner.
    const built = sites.filter((site) => site.cluster !== undefined);
    if (built.length === 0) return;
    // An operator chooses the time of each reboot.
    if (maintenance.reboots === "manual") return;
    const without = built.filter((site) => !maintenance.windows.some((window) => window.site === site.name));
    if (without.length > 0) {
      yield {
        path: ["maintenance", "windows"],
        message: `nodes of ${without.map((site) => site.name).join(" and ")} may reboot at any time, even at all sites at once`,
        hint: 'Add a window for each site: { site: ..., days: [tu], start: "02:00", duration: 3h }',
      };
    }
    yield* checkLengths(fleet, built);
  },
};

function* checkLengths({ maintenance }: Fleet, built: readonly Site[]): Iterable<Violation> {
  for (const [index, { site: name, durationMs }] of maintenance.windows.entries()) {
    const path = ["maintenance", "windows", index, "duration"];
    const cluster = built.find((site) => site.name === name)?.cluster;
    if (durationMs > DAY_MS) {
      yield {
        path,
        severity: "advice",
        message: `a window of ${formatDuration(durationMs)} overlaps with the next day's window, so nodes may reboot at any time`,
        hint: "Use a duration of a few hours.",
      };
    }
    if (cluster === undefined) continue;
    const nodes = cluster.controlPlane.count + cluster.workerPools.reduce((sum, pool) => sum + pool.count, 0);
    const neededMs = nodes * REBOOT_MINUTES * 60_000;
    if (durationMs < neededMs) {
      yield {
        path,
        message: `the maintenance window is too short: rebooting ${nodes} nodes one by one takes up to ${formatDuration(neededMs)}, but the window is only ${formatDuration(durationMs)}`,
        hint: `Use duration: ${formatDuration(neededMs)} or more.`,
      };
    }
  }
}
