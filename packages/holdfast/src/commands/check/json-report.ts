import { isForUsers, meetsAvailability, openFindings, suppressedFindings } from "@holdfast/check/check-report";
import type { CheckReport } from "@holdfast/check/check-report";
import type { Finding } from "@holdfast/check/design-rules";
import { version } from "@holdfast/fleet/base";
import { diagnosticJson, diagnosticOfFinding } from "../../errors/diagnostic.ts";

/**
 * Output for other programs, documented in docs/reference/check-json.md. Keys may be added, never changed. `problems` is also printed, alone, for a
 * file that can't be used.
 */
export function jsonReport(report: CheckReport): string {
  const { file, parsed, analysis, change } = report;
  const open = openFindings(report);
  const count = (severity: Finding["severity"]) => open.filter((finding) => finding.severity === severity).length;
  const { fleet } = parsed;
  const json = {
    holdfast: version,
    file,
    fleet: {
      name: fleet.name,
      sites: fleet.sites.map(({ name }) => name),
      witness: fleet.witness?.name,
      stores: fleet.stores.map(({ name }) => name),
    },
    summary: {
      errors: count("error"),
      warnings: count("warning"),
      advice: count("advice"),
      suppressed: report.findings.length - open.length,
      objectives: fleet.objectives,
      capabilities: analysis.capabilities.map(({ capability, availability, downtimeMsPerYear, cutSets }) => ({
        capability,
        availability,
        downtimeMsPerYear,
        objectiveMet: isForUsers(capability)
          ? meetsAvailability(availability, fleet.objectives.availabilityPercent)
          : undefined,
        singlePoints: cutSets.flatMap((set) => (set.length === 1 ? set : [])),
      })),
    },
    problems: open.map(findingJson),
    suppressed: suppressedFindings(report).map((finding) => ({ ...findingJson(finding), ...finding.suppressed })),
    analysis,
    change: change && {
      ...change,
      findings: { appeared: change.findings.appeared.map(findingJson), gone: change.findings.gone.map(findingJson) },
    },
  };
  return `${JSON.stringify(json, null, 2)}\n`;
}

function findingJson(finding: Finding): object {
  return diagnosticJson(diagnosticOfFinding(finding));
}
