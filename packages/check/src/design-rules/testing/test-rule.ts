import { expect, it } from "vitest";
import { parseFleetDocument } from "@holdfast/fleet";
import { unwrap } from "@holdfast/fleet/base";
import { exampleNames, exampleText } from "@holdfast/fleet/testing/examples";
import type { Edit, ExampleName } from "@holdfast/fleet/testing/examples";
import { analyzeDesign } from "../analyze-design.ts";
import type { DesignRule } from "../rule.ts";

export interface RuleCase {
  readonly what: string;
  readonly example: ExampleName;
  readonly edits: readonly Edit[];
  /** Expected findings, each as `severity path`. */
  readonly findings: readonly string[];
}

/**
 * Tests a design rule. The unmodified examples must have only the findings in `inExamples`, and no errors. Each case is
 * a single violation or a near miss.
 */
export function testRule(
  rule: DesignRule,
  cases: readonly RuleCase[],
  inExamples: Readonly<Partial<Record<ExampleName, readonly string[]>>> = {},
): void {
  it.each(exampleNames)("finds nothing in examples/%s but what is to be expected", (example) => {
    const findings = findingsOf(rule, exampleText(example));
    expect(findings).toEqual(inExamples[example] ?? []);
    expect(findings.filter((finding) => finding.startsWith("error"))).toEqual([]);
  });
  it.each(cases)("$what", ({ example, edits, findings }) => {
    expect(findingsOf(rule, exampleText(example, edits))).toEqual(findings);
  });
}

/** No example suppresses anything, so any day will do. */
const TODAY = "2027-01-01";

/** Every rule is tested on the same examples, so each text is parsed once. */
const documents = new Map<string, ReturnType<typeof parseFleetDocument>>();

function findingsOf(rule: DesignRule, text: string): string[] {
  const parsed = documents.get(text) ?? parseFleetDocument(text, "holdfast.yaml");
  documents.set(text, parsed);
  return analyzeDesign(unwrap(parsed), { today: TODAY, rules: [rule] }).map(
    (finding) => `${finding.severity} ${finding.path}`,
  );
}
