import { designRules, suppressionRules } from "@holdfast/check/design-rules";
import type { RuleText } from "@holdfast/check/design-rules";

export function rulesPage(): string {
  return `# Design rules

\`holdfast check\` applies these rules. An **error** means that the design can't meet its objectives (exit code 1), a **warning** is a risk, and
**advice** is a possible improvement. Some rules report a different severity in special cases. \`holdfast explain RULE\` prints the same text.
This page is generated: \`npm run docs\`.

To accept a finding temporarily, suppress it in the fleet file, with a reason and an end date:

\`\`\`yaml
checks:
  suppress:
    - { rule: spare-replica, path: "application.components[0]", reason: one node until the move, until: 2027-12-31 }
\`\`\`

${designRules.map(section).join("\n")}
# About suppressions

${suppressionRules.map(section).join("\n")}`;
}

function section({ id, severity, requirements, asks, why, example }: RuleText): string {
  const pattern = requirements.map((one) => `[${one}](../pattern.md#${one.toLowerCase()})`).join(", ");
  const lines =
    example === undefined
      ? ""
      : `
\`\`\`yaml
# Breaks it:
${example.broken}
# Keeps it:
${example.fixed}
\`\`\`
`;
  return `## ${id}

${asks}

${why}
${lines}
Severity: ${severity}.${pattern === "" ? "" : ` Pattern: ${pattern}.`}
`;
}
