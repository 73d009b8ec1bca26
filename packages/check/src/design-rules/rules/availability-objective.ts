import { formatDuration } from "@holdfast/fleet";
import type { CapabilityAnalysis, FaultAnalysis } from "../../fault-analysis/index.ts";
import type { DesignRule } from "../rule.ts";

export const availabilityObjective: DesignRule = {
  id: "availability-objective",
  severity: "error",
  requirements: ["R15", "R103"],
  asks: "The predicted availability meets `objectives.availability`.",
  why: "If the combined availability of all parts is too low, the fleet misses its objective even in an average year.",
  example: { broken: "availability: 99.9999%", fixed: "availability: 99.95%" },
  *check({ objectives: { availabilityPercent }, stores }, { faults }) {
    if (availabilityPercent === undefined) return;
    const analysis = faults();
    const looked = stores.length > 0 ? "serve-writes" : "serve-reads";
    const found = analysis.capabilities.find(({ capability }) => capability === looked);
    if (found?.availability === undefined || found.availability * 100 >= availabilityPercent) return;
    const { downtimeMsPerYear = 0 } = found;
    const allowedMs = ((100 - availabilityPercent) / 100) * YEAR_MS;
    yield {
      path: ["objectives", "availability"],
      message: `predicted ${looked === "serve-writes" ? "downtime for writes" : "downtime"} is ${span(downtimeMsPerYear)} a year, but the objective allows ${span(allowedMs)}`,
      hint: worst(found, analysis),
    };
  },
};

const YEAR_MS = 365.25 * 24 * 3_600_000;

function worst({ importance, downtimeMsPerYear = 0 }: CapabilityAnalysis, { components }: FaultAnalysis): string {
  const [first] = importance;
  const component = components.find(({ id }) => id === first?.id);
  if (first === undefined || component === undefined)
    return "The application never becomes available: fix the other findings first.";
  const percent = Math.round((first.downtimeMsPerYear / downtimeMsPerYear) * 100);
  return `Start with ${component.label}, which causes ${percent} % of the downtime. If you have measured values, add them to assumptions.figures.`;
}

/** Rounds to seconds, because the estimate isn't more precise. */
function span(ms: number): string {
  return formatDuration(Math.max(1_000, Math.round(ms / 1_000) * 1_000));
}
