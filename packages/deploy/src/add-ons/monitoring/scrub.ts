/**
 * Replacements that remove personal data from log lines before they leave the site (R5, R6). They may remove too much: if a value is a list or an
 * object, the rest of the line is removed, because a regular expression can't find its end. The collector uses RE2, whose features used here also
 * exist in JavaScript, so tests can run the same rules on sample lines.
 */
interface ScrubRule {
  readonly pattern: string;
  readonly replacement: string;
}

const REMOVED = "[removed]";

export function scrubRules(personalFields: readonly string[]): readonly ScrubRule[] {
  return [
    ...personalFields.flatMap(rulesOf),
    // The ingress controller's log lines start with the user's address, without a field name.
    { pattern: "\\b(?:[0-9]{1,3}\\.){3}[0-9]{1,3}\\b", replacement: REMOVED },
    { pattern: "(?i)\\b[0-9a-f]{1,4}(?::[0-9a-f]{0,4}){3,7}\\b", replacement: REMOVED },
  ];
}

function rulesOf(field: string): readonly ScrubRule[] {
  const name = escape(field);
  // Matches JSON, including JSON in JSON strings, with any number of backslashes before the quotes.
  const key = `(?is)(\\\\*["']${name}\\\\*["']\\s*:\\s*)`;
  return [
    { pattern: `${key}[\\[{].*`, replacement: `\${1}"${REMOVED}"` },
    { pattern: `${key}\\\\+"[^"]*"`, replacement: `\${1}"${REMOVED}"` },
    { pattern: `${key}"(?:[^"\\\\]|\\\\.)*"`, replacement: `\${1}"${REMOVED}"` },
    { pattern: `${key}[^\\s,}\\]"']+`, replacement: `\${1}"${REMOVED}"` },
    // Matches key=value, key: value, and URL queries.
    {
      pattern: `(?i)(\\b${name}\\s*[=:]\\s*)(?:"(?:[^"\\\\]|\\\\.)*"|'[^']*'|[^\\s&,;"']+)`,
      replacement: `\${1}${REMOVED}`,
    },
  ];
}

function escape(text: string): string {
  return text.replaceAll(/[.*+?^${}()|[\]\\]/g, "\\$&");
}
