import type { MaintenanceWindow } from "@holdfast/fleet";
import { clockTime, rebootTimes, windowUse } from "@holdfast/fleet/azure-stack-hub";
import type { DesignRule, Violation } from "../rule.ts";

export const kuredWindows: DesignRule = {
  id: "kured-windows",
  severity: "error",
  requirements: ["R128", "R129"],
  asks: "If kured reboots the nodes, all maintenance windows of a site have the same hours and time zone.",
  why: "kured supports a list of days, but only one time span and one time zone. It ignores other windows, so nodes are rebooted later than planned.",
  example: {
    broken:
      '- { site: seattle, days: [tu], start: "02:00", duration: 3h, timeZone: America/Los_Angeles }\n- { site: seattle, days: [sa], start: "08:00", duration: 8h, timeZone: America/Los_Angeles }',
    fixed: '- { site: seattle, days: [tu], start: "02:00", duration: 3h, timeZone: America/Los_Angeles }',
  },
  *check({ maintenance }) {
    if (maintenance.reboots !== "kured") return;
    for (const site of new Set(maintenance.windows.map((window) => window.site)))
      yield* unusedWindows(maintenance.windows, site);
  },
};

/** maintenance-windows reports windows that are too short for any reboot. */
function* unusedWindows(windows: readonly MaintenanceWindow[], site: string): Iterable<Violation> {
  const own = windows.filter((window) => window.site === site);
  const times = rebootTimes(own);
  if (times === undefined) return;
  const used = `from ${clockTime(times.startMinute)} to ${clockTime(times.endMinute)} (${times.timeZone}) on ${times.days.join(", ")}`;
  for (const window of own) {
    const use = windowUse(times, window);
    if (use === "all") continue;
    const path = ["maintenance", "windows", windows.indexOf(window)];
    if (use === "none") {
      yield {
        path,
        message: `kured supports only one time span per site: it reboots nodes of ${site} ${used}, and never in this window`,
        hint: "Use the same start, duration and timeZone in all windows of the site, or set reboots: manual.",
      };
    } else {
      yield {
        path,
        severity: "warning",
        message: `kured checks days and hours separately, so it uses only part of this window at ${site}: it reboots nodes ${used}`,
        hint: "Use a window that starts and ends on the same day, with the same hours as the site's others, or set reboots: manual.",
      };
    }
  }
}
