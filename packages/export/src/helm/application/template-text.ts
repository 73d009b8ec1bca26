import { toYaml } from "../../syntax/index.ts";

/**
 * Text of a chart's template: YAML with placeholders for Helm. A placeholder is a string with control characters, which a fleet file can't contain.
 * The YAML writer handles it like any other string, and it is then replaced by a template action.
 */
const MARK = "\u0001";
const MARKED = /"\\u0001([vb])((?:[^"\\]|\\.)*?)\\u0001"/g;

/** `{{ expression }}` in place of a scalar; the expression adds the quotes. */
export function scalarOf(expression: string): string {
  return `${MARK}v${expression}${MARK}`;
}

/** Placeholder for a map or list from the values, indented to fit. */
export function blockOf(expression: string): string {
  return `${MARK}b${expression}${MARK}`;
}

/** Renders a template. Each variable that it uses is defined at the top as `$name`. `condition` wraps the object in an `if`. */
export function templateText(
  data: unknown,
  variables: Readonly<Record<string, string>> = {},
  condition?: string,
): string {
  const text = toYaml(data).split("\n").map(lineOf).join("\n");
  const used = Object.entries(variables).filter(([name]) => text.includes(`$${name}.`));
  const definitions = used.map(([name, expression]) => `{{- $${name} := ${expression} }}\n`).join("");
  return definitions + (condition === undefined ? text : `{{- if ${condition} }}\n${text}{{- end }}\n`);
}

function lineOf(line: string): string {
  const indent = /^ *(?:- )*/.exec(line)?.[0].length ?? 0;
  let text = "";
  let end = 0;
  for (const match of line.matchAll(MARKED)) {
    const expression = JSON.parse(`"${match[2] ?? ""}"`) as string;
    text += literal(line.slice(end, match.index));
    // A block starts on its own line, so the line before must not end with white space.
    text =
      match[1] === "b"
        ? `${text.trimEnd()} {{- toYaml ${expression} | nindent ${indent + 2} }}`
        : `${text}{{ ${expression} }}`;
    end = match.index + match[0].length;
  }
  return text + literal(line.slice(end));
}

/** Escapes braces that come from the fleet file. */
function literal(text: string): string {
  return text.replaceAll("{{", '{{ "{{" }}');
}
