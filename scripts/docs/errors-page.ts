import { problemCodes } from "@holdfast/fleet/base";

export function errorsPage(): string {
  const rows = Object.entries(problemCodes).map(
    ([code, { meaning, remedy }]) => `| \`${code}\` | ${meaning} | ${remedy} |`,
  );
  return `# Error codes

Every error has a stable code that scripts can match. Most errors end a command with exit code 2; its \`--help\` lists the others. With \`--format json\` problems are printed on stdout as \`{ "problems": [{ severity, code, message, hint, path, file, line, column }] }\`.
Findings of \`holdfast check\` about the design are in [rules.md](rules.md). This page is generated: \`npm run docs\`.

| code | meaning | what to do |
| --- | --- | --- |
${rows.join("\n")}
`;
}
