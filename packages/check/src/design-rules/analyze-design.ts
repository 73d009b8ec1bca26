import { formatPath } from "@holdfast/fleet";
import type { ParsedFleet } from "@holdfast/fleet";
import type { FaultAnalysis } from "../fault-analysis/index.ts";
import { analyzeFaults } from "../fault-analysis/index.ts";
import type { Finding } from "./finding.ts";
import { designRules } from "./registry.ts";
import type { DesignRule, Severity, Violation } from "./rule.ts";
import { applySuppressions } from "./suppressions.ts";

export interface DesignCheck {
  /** Today's ISO date, to expire suppressions. */
  readonly today: string;
  readonly rules?: readonly DesignRule[];
  /** The fault analysis, if the caller has one already. */
  readonly faults?: FaultAnalysis;
}

const SEVERITY_ORDER: readonly Severity[] = ["error", "warning", "advice"];

/** Returns all findings of all rules, including suppressed ones: most severe first, then in the order of the file. */
export function analyzeDesign(
  parsed: ParsedFleet,
  { today, rules = designRules, faults: known }: DesignCheck,
): Finding[] {
  let analysis = known;
  const faults = () => (analysis ??= analyzeFaults(parsed.fleet));
  const findings = rules.flatMap((rule) =>
    distinct(rule.check(parsed.fleet, { faults })).map((violation): Finding => ({
      rule: rule.id,
      severity: violation.severity ?? rule.severity,
      requirements: rule.requirements,
      message: violation.message,
      hint: violation.hint,
      path: formatPath(violation.path),
      at: parsed.document.positionOf(violation.path),
      related: (violation.related ?? []).map(({ path, message }) => ({
        message,
        at: parsed.document.positionOf(path),
      })),
    })),
  );
  const ids = designRules.map((rule) => rule.id);
  return sortBySeverity(applySuppressions(findings, parsed, { today, known: ids }));
}

/** Combines findings that are the same for several sites. */
function distinct(violations: Iterable<Violation>): readonly Violation[] {
  const byText = new Map<string, Violation>();
  for (const violation of violations) byText.set(`${formatPath(violation.path)} ${violation.message}`, violation);
  return [...byText.values()];
}

export function sortBySeverity<T extends Finding>(findings: readonly T[]): T[] {
  return findings.toSorted(
    (a, b) =>
      SEVERITY_ORDER.indexOf(a.severity) - SEVERITY_ORDER.indexOf(b.severity) ||
      a.at.line - b.at.line ||
      a.at.column - b.at.column,
  );
}
