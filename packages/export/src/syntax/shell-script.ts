import { assert } from "@holdfast/fleet/base";
import prelude from "./prelude.sh" with { type: "text" };
import { shellQuote } from "./shell.ts";
import workFolder from "./work-folder.sh" with { type: "text" };

/** A function's name and its arguments. */
export type ShellCall = readonly string[];

type ShellValue = string | readonly string[] | readonly ShellCall[];

const commonParts: Readonly<Record<string, string>> = { prelude, "work-folder": workFolder };

const PLACEHOLDER =
  /^(\w+)(=''|=\(\)|\(\) \{ :; \})$|^(?:# shellcheck source=.*\n)?(?:source|\.) (?:[\w./-]+\/)?([\w-]+)\.sh\n/gm;

/**
 * Turns a `.sh` file into a self-contained script. The file is valid shell with these placeholders, each on its own line:
 *
 * - `NAME=''` gets a string, `NAME=()` a list, and `name() { :; }` a list of calls. Every word is quoted.
 * - `source name.sh` or `. name.sh` is replaced by the part of that name.
 */
export function shellScript(
  text: string,
  values: Readonly<Record<string, ShellValue>> = {},
  parts: Readonly<Record<string, string>> = {},
): string {
  const unused = new Set([...Object.keys(values), ...Object.keys(parts)]);
  // A single pass, so that a value is never mistaken for a placeholder.
  const script = text.replaceAll(PLACEHOLDER, (line, name: string, form: string, part: string | undefined) => {
    unused.delete(part ?? name);
    if (part !== undefined) {
      const included = parts[part] ?? commonParts[part];
      assert(included !== undefined, `no part for ${line}`);
      return included.replace(/^# shellcheck shell=.*\n/, "");
    }
    // Variables in lower case belong to the script.
    if (form.startsWith("=") && name !== name.toUpperCase()) return line;
    const value = values[name];
    assert(value !== undefined && (typeof value === "string") === (form === "=''"), `no value for ${line}`);
    if (typeof value === "string") return `${name}=${shellQuote(value)}`;
    if (value.length === 0) return line;
    const items = value.map((item) => [item].flat().map(shellQuote).join(" "));
    if (form !== "=()") return `${name}() {\n  ${items.join("\n  ")}\n}`;
    // shellcheck reports an unquoted comma in a list as a wrong separator.
    return `${name}=(${items.map((item) => (/^[^']*,/.test(item) ? `'${item}'` : item)).join(" ")})`;
  });
  assert(unused.size === 0, `no placeholder for ${[...unused].join(", ")}`);
  return script;
}
