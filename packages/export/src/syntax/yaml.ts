/**
 * Serializes JSON data as block-style YAML, preserving key order. A general library is 20 times slower, which matters
 * with a thousand sites.
 */
export function toYaml(value: unknown): string {
  const lines: string[] = [];
  writeBlock(lines, value, "", "");
  return `${lines.join("\n")}\n`;
}

/** `lead` is the prefix of the value's first line, and `indent` that of the other lines. */
function writeBlock(lines: string[], value: unknown, lead: string, indent: string): void {
  if (Array.isArray(value) && value.length > 0) {
    let first = lead;
    for (const item of value as readonly unknown[]) {
      writeBlock(lines, item, `${first}- `, `${indent}  `);
      first = indent;
    }
    return;
  }
  const entries = isMap(value) ? Object.entries(value).filter(([, member]) => member !== undefined) : [];
  if (entries.length > 0) {
    let first = lead;
    for (const [key, member] of entries) {
      const label = `${first}${scalar(key)}:`;
      if (Array.isArray(member) && member.length > 0) {
        lines.push(label);
        writeBlock(lines, member, `${indent}  `, `${indent}  `);
      } else if (isMap(member) && Object.values(member).some((inner) => inner !== undefined)) {
        lines.push(label);
        writeBlock(lines, member, `${indent}  `, `${indent}  `);
      } else if (typeof member === "string" && isLongText(member)) {
        lines.push(`${label} |${member.endsWith("\n") ? "" : "-"}`);
        const body = member.endsWith("\n") ? member.slice(0, -1) : member;
        // Indent the text in one pass, because it may be long. Empty lines stay empty.
        lines.push(`${indent}  ${body.replaceAll(/\n(?!\n)/g, `\n${indent}  `)}`);
      } else {
        lines.push(`${label} ${leaf(member)}`);
      }
      first = indent;
    }
    return;
  }
  lines.push(`${lead}${leaf(value)}`);
}

function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function leaf(value: unknown): string {
  if (typeof value === "string") return scalar(value);
  if (Array.isArray(value)) return "[]";
  if (isMap(value)) return "{}";
  return JSON.stringify(value);
}

/** Plain strings that YAML can't parse as a number, date, boolean, null or syntax. */
const PLAIN = /^[A-Za-z_/][A-Za-z0-9_./@=+-]*(?::[A-Za-z0-9_./@=+-]+)*(?: [A-Za-z0-9_./@=+-]+)*$/;
/** Quantities such as `250m` and `64Mi`, which YAML doesn't parse as numbers. */
const QUANTITY = /^[1-9][0-9]*(?:m|Ki|Mi|Gi|Ti)$/;
/** YAML 1.1 parsers, including Kubernetes', treat more words as booleans and null than YAML 1.2. */
const RESERVED = /^(?:y|n|yes|no|on|off|true|false|null|~|\.inf|\.nan)$/i;

function scalar(text: string): string {
  return (PLAIN.test(text) && !RESERVED.test(text)) || QUANTITY.test(text)
    ? text
    : JSON.stringify(text).replace(/[\u007f-\u009f\u2028\u2029\ufeff\ud800-\udfff]/g, escape);
}

function escape(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
}

/**
 * Matches text that a literal block preserves exactly: printable characters, and no leading or trailing whitespace
 * except one final newline. Blocks are used for long or multi-line text.
 */
const BLOCK = /^(?![ \t\n])[\t\n\x20-\x7e]*[\x21-\x7e]\n?$/;

function isLongText(text: string): boolean {
  return (text.length > 200 || text.slice(0, -1).includes("\n")) && BLOCK.test(text);
}
