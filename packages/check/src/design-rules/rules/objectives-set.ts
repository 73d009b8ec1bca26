import { formatDuration } from "@holdfast/fleet";
import type { DesignRule } from "../rule.ts";

const YEAR_MS = 365.25 * 86_400_000;

export const objectivesSet: DesignRule = {
  id: "objectives-set",
  severity: "advice",
  requirements: ["R89"],
  asks: "The file defines objectives for availability, RTO and RPO that are consistent with each other.",
  why: "Without objectives, the design can't be checked, and during an outage it is unclear how much data loss or downtime is acceptable.",
  example: { broken: "availability: 99.99999%", fixed: "availability: 99.9%" },
  *check({ objectives }) {
    const { availabilityPercent, rtoMs, rpoMs } = objectives;
    const missing = [
      ...(availabilityPercent === undefined ? ["availability"] : []),
      ...(rtoMs === undefined ? ["rto"] : []),
      ...(rpoMs === undefined ? ["rpo"] : []),
    ];
    if (missing.length > 0) {
      yield {
        path: ["objectives", missing[0] ?? ""],
        message: `objectives are missing: ${missing.join(", ")}`,
        hint: "Add them to `objectives`, for example availability: 99.9%, rto: 1m, rpo: 0s",
      };
    }
    if (availabilityPercent === undefined || rtoMs === undefined) return;
    const downMs = YEAR_MS * (1 - availabilityPercent / 100);
    if (rtoMs > downMs) {
      yield {
        path: ["objectives", "availability"],
        severity: "warning",
        message: `${availabilityPercent}% availability allows ${formatDuration(Math.floor(downMs / 1_000) * 1_000)} of downtime a year, but recovering from one site failure may take ${formatDuration(rtoMs)}`,
        hint: "Use a shorter RTO, or a lower availability.",
        related: [{ path: ["objectives", "rto"], message: "the RTO" }],
      };
    }
  },
};
