import { parseFleetDocument } from "@holdfast/fleet";
import { unwrap } from "@holdfast/fleet/base";
import { exampleText } from "@holdfast/fleet/testing/examples";
import type { Edit, ExampleName } from "@holdfast/fleet/testing/examples";
import { checkChange, compareDesigns } from "../../change-check/index.ts";
import { analyzeDesign, sortBySeverity } from "../../design-rules/index.ts";
import { analyzeFaults } from "../../fault-analysis/index.ts";
import type { CheckReport } from "../check-report.ts";

interface Variant {
  readonly edits?: readonly Edit[];
  /** Edits that turn the example into the previous fleet file. Omit to skip the comparison. */
  readonly against?: readonly Edit[];
  readonly today?: string;
}

/** Returns the `holdfast check` report for an example, with optional edits. */
export function exampleReport(
  name: ExampleName,
  { edits = [], against, today = "2026-01-01" }: Variant = {},
): CheckReport {
  return reportOf(exampleText(name, edits), {
    today,
    ...(against === undefined ? {} : { against: exampleText(name, against) }),
  });
}

export function reportOf(
  text: string,
  { today, against }: { readonly today: string; readonly against?: string },
): CheckReport {
  const after = checkText(text, "holdfast.yaml", today);
  if (against === undefined) return after;
  const before = checkText(against, "old.yaml", today);
  return {
    ...after,
    findings: sortBySeverity([...after.findings, ...checkChange(before.parsed, after.parsed)]),
    change: compareDesigns(before, after),
  };
}

function checkText(text: string, file: string, today: string): CheckReport {
  const parsed = unwrap(parseFleetDocument(text, file));
  const analysis = analyzeFaults(parsed.fleet);
  return { file, parsed, findings: analyzeDesign(parsed, { today, faults: analysis }), analysis };
}
