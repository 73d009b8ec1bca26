import { join } from "node:path";
import type { Problem } from "@holdfast/fleet/base";
import { diagnosticJson, diagnosticOf } from "../../errors/diagnostic.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import type { Changes } from "./output-folder.ts";
import { RECORD } from "./output-record.ts";

const LISTED_MAX = 50;

/** Refuses to overwrite or delete manual edits, which may exist nowhere else. Returns true if there are any, after printing them. */
export function refuseOverwriting(
  folder: string,
  changes: Changes,
  { format }: { readonly format: "text" | "json" },
  terminal: Terminal,
): boolean {
  const problems = overwriteProblems(folder, changes);
  if (problems.length === 0) return false;
  terminal.exitWith(1);
  if (format === "json") {
    terminal.out(
      `${JSON.stringify({ problems: problems.map((one) => diagnosticJson(diagnosticOf(one))) }, null, 2)}\n`,
    );
    return true;
  }
  const { errColors: colors } = terminal;
  const lines = problems
    .slice(0, LISTED_MAX)
    .map(({ code, message }) => `${colors.red(colors.bold(`error[${code}]`))}${colors.bold(`: ${message}`)}\n`);
  const more = problems.length > LISTED_MAX ? `and ${problems.length - LISTED_MAX} more\n` : "";
  const count = problems.length === 1 ? "1 file" : `${problems.length} files`;
  terminal.err(`${lines.join("")}${more}\n`);
  terminal.err(`${colors.red("✗")} nothing was rendered: changes in ${count} would be lost\n`);
  terminal.err(`  ${colors.bold("help:")} ${HOW}\n`);
  return true;
}

const HOW = "Show the differences with --diff <dir>. Move the changes to the fleet file, or discard them with --force.";

function overwriteProblems(folder: string, { changed, edited, unrecorded }: Changes): Problem[] {
  const unknown = new Set(unrecorded);
  return [
    ...edited.map((path) =>
      problem("output-file-edited", join(folder, path), "was edited by hand after it was rendered"),
    ),
    ...changed
      .filter((path) => unknown.has(path))
      .map((path) =>
        problem(
          "output-file-foreign",
          join(folder, path),
          `would be overwritten, but ${RECORD} doesn't list it as written by holdfast`,
        ),
      ),
  ];
}

function problem(code: "output-file-edited" | "output-file-foreign", file: string, what: string): Problem {
  return { code, message: `${file} ${what}`, hint: HOW };
}
