import { formatPath } from "@holdfast/fleet";
import type { ParsedFleet } from "@holdfast/fleet";
import type { Finding } from "../design-rules/index.ts";
import type { ChangeRule } from "./change-rule.ts";
import { changeRules } from "./registry.ts";

/** Returns changes that can't be made in place, in the order of the new file, each with its place in the old file. */
export function checkChange(
  before: ParsedFleet,
  after: ParsedFleet,
  rules: readonly ChangeRule[] = changeRules,
): Finding[] {
  const findings = rules.flatMap((rule) =>
    [...rule.check({ before: before.fleet, after: after.fleet })].map((violation): Finding => ({
      rule: rule.id,
      severity: violation.severity ?? rule.severity,
      requirements: rule.requirements,
      message: violation.message,
      hint: violation.hint,
      path: formatPath(violation.path),
      at: after.document.positionOf(violation.path),
      related: [{ message: "the old value", at: before.document.positionOf(violation.before) }],
    })),
  );
  return findings.toSorted((a, b) => a.at.line - b.at.line || a.at.column - b.at.column);
}
