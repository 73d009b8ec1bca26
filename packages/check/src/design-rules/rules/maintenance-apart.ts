import type { MaintenanceWindow } from "@holdfast/fleet";
import type { DesignRule } from "../rule.ts";
import { overlap, spansOf } from "../week-times.ts";

export const maintenanceApart: DesignRule = {
  id: "maintenance-apart",
  severity: "warning",
  requirements: ["R128", "R129"],
  asks: "Maintenance windows of two sites never overlap, in summer or in winter.",
  why: "A site has less capacity during maintenance. If another site fails at that time, the remaining capacity must serve all users.",
  example: {
    broken: '- { site: orlando, days: [tu], start: "05:00", duration: 3h, timeZone: America/New_York }',
    fixed: '- { site: orlando, days: [th], start: "02:00", duration: 3h, timeZone: America/New_York }',
  },
  *check({ maintenance: { windows } }) {
    for (const [index, window] of windows.entries()) {
      if (spansOf(window) === undefined) {
        yield {
          path: ["maintenance", "windows", index, "timeZone"],
          severity: "error",
          message: `the time zone ${window.timeZone} doesn't exist`,
          hint: "Use a name such as America/New_York, Europe/Berlin or UTC.",
        };
      }
      const other = windows
        .slice(0, index)
        .findIndex((earlier) => earlier.site !== window.site && overlaps(earlier, window));
      if (other >= 0) {
        yield {
          path: ["maintenance", "windows", index],
          message: `the maintenance windows of ${window.site} and ${String(windows[other]?.site)} overlap, at least in some weeks of the year`,
          hint: "Move one of them to another day.",
          related: [{ path: ["maintenance", "windows", other], message: "the other window" }],
        };
      }
    }
  },
};

/** Returns whether the windows overlap in any week of the year. */
function overlaps(a: MaintenanceWindow, b: MaintenanceWindow): boolean {
  const [first, second] = [spansOf(a), spansOf(b)];
  if (first === undefined || second === undefined) return false;
  return first.some((spans, week) => spans.some((one) => second[week]?.some((other) => overlap(one, other)) ?? false));
}
