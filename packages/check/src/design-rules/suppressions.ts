import { suggest } from "@holdfast/fleet";
import type { ParsedFleet, Suppression } from "@holdfast/fleet";
import type { Finding } from "./finding.ts";
import type { RuleText } from "./rule.ts";

const unknownRule: RuleText = {
  id: "unknown-rule",
  severity: "error",
  requirements: [],
  asks: "Every rule in `checks.suppress` exists.",
  why: "A misspelt rule suppresses nothing.",
};

const suppressionUnused: RuleText = {
  id: "suppression-unused",
  severity: "advice",
  requirements: [],
  asks: "Every entry of `checks.suppress` suppresses a finding.",
  why: "An entry that remains after its finding is fixed would hide the next finding of that rule.",
};

/** These rules check the file's suppressions, so they run after all others. */
export const suppressionRules: readonly RuleText[] = [unknownRule, suppressionUnused];

/** Marks suppressed findings, and checks the suppressions themselves. */
export function applySuppressions(
  findings: readonly Finding[],
  { fleet, document }: ParsedFleet,
  { today, known }: { readonly today: string; readonly known: readonly string[] },
): Finding[] {
  const { suppress } = fleet.checks;
  if (suppress.length === 0) return [...findings];
  const path = (index: number) => `checks.suppress[${index}]`;
  const at = (index: number, ...rest: string[]) => document.positionOf(["checks", "suppress", index, ...rest]);
  const matching = (finding: Finding) =>
    suppress.flatMap((one, index) => (matches(one, finding) ? [{ ...one, index }] : []));

  const marked = findings.map((finding): Finding => {
    const fitting = matching(finding);
    // ISO dates can be compared as text.
    const valid = fitting.find(({ until }) => until >= today);
    if (valid !== undefined) return { ...finding, suppressed: { reason: valid.reason, until: valid.until } };
    const expired = fitting.map(({ until, index }) => ({
      message: `its suppression expired on ${until}`,
      at: at(index, "until"),
    }));
    return { ...finding, related: [...finding.related, ...expired] };
  });

  const about = suppress.flatMap((one, index): Finding[] => {
    if (!known.includes(one.rule)) {
      return [
        {
          rule: unknownRule.id,
          severity: unknownRule.severity,
          requirements: unknownRule.requirements,
          message: `there is no rule "${one.rule}"`,
          hint: suggest(one.rule, known, "Rules") ?? "Run `holdfast explain` to list the rules.",
          path: `${path(index)}.rule`,
          at: at(index, "rule"),
          related: [],
        },
      ];
    }
    if (findings.some((finding) => matches(one, finding))) return [];
    return [
      {
        rule: suppressionUnused.id,
        severity: suppressionUnused.severity,
        requirements: suppressionUnused.requirements,
        message: `the suppression of ${one.rule} isn't needed${one.path === undefined ? "" : ` at ${one.path}`}, because there is no such finding`,
        hint: "Remove the entry.",
        path: path(index),
        at: at(index),
        related: [],
      },
    ];
  });
  return [...marked, ...about];
}

function matches({ rule, path }: Suppression, finding: Finding): boolean {
  if (rule !== finding.rule) return false;
  if (path === undefined || path === finding.path) return true;
  return finding.path.startsWith(path) && /^[.[]/.test(finding.path.slice(path.length));
}
