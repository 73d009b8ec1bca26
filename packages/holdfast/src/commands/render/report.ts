import { join } from "node:path";
import type { Colors } from "picocolors/types";
import type { SiteName } from "@holdfast/fleet";
import type { Terminal } from "../../terminal/terminal.ts";
import { isUpToDate } from "./output-folder.ts";
import type { Changes } from "./output-folder.ts";
import { RECORD } from "./output-record.ts";
import { colourDiff } from "./unified-diff.ts";

interface Reported {
  readonly out: string;
  readonly check?: boolean;
  readonly format: "text" | "json";
}

const LISTED_MAX = 50;

export function report(changes: Changes, sites: readonly SiteName[], options: Reported, terminal: Terminal): void {
  const { added, changed, removed, unchanged } = changes;
  const check = options.check === true;
  if (options.format === "json") {
    const result = {
      out: options.out,
      check,
      upToDate: isUpToDate(changes),
      sites,
      ...changes,
    };
    terminal.out(`${JSON.stringify(result, null, 2)}\n`);
    return;
  }
  const { green, yellow, red } = terminal.outColors;
  const edited = new Set(changes.edited);
  const byHand = (path: string): string => (edited.has(path) ? `${path} (edited by hand)` : path);
  const lines = limited([
    ...added.map((path) => green(`+ ${path}`)),
    ...changed.map((path) => yellow(`~ ${byHand(path)}`)),
    ...removed.map((path) => red(`- ${byHand(path)}`)),
    ...(check ? untrackedFileNotes(changes, terminal.outColors) : []),
  ]);
  const foreign = changes.foreign.length === 0 ? "" : `, ${changes.foreign.length} unmanaged`;
  const counts = `${added.length} added, ${changed.length} changed, ${removed.length} removed, ${unchanged} unchanged${foreign}`;
  const verb = check ? (isUpToDate(changes) ? "up to date" : "not up to date") : "rendered";
  terminal.out(`${lines}${options.out}: ${verb}; ${counts}\n`);
  if (!check) warnOfForeign(changes, terminal);
}

const RUNBOOK = "runbook/RUNBOOK.md";

/** Returns what to do with the files that were written. Empty if nothing changed. */
export function nextSteps({ added, changed, removed }: Changes, file: string, out: string): string {
  const paths = [...added, ...changed, ...removed];
  if (paths.length === 0) return "";
  const deploy = `Deploy with \`holdfast apply ${file}\`, or let Argo CD or Flux apply ${join(out, "kubernetes")}/<site>.`;
  const steps = [
    "Review the files and commit them.",
    ...(added.includes(RUNBOOK) ? [`Read ${join(out, RUNBOOK)} to set up and operate the fleet.`] : []),
    ...(paths.some((path) => path.startsWith("kubernetes/")) ? [deploy] : []),
  ];
  return `\nNext:\n${steps.map((step) => `  ${step}\n`).join("")}`;
}

/** Prints the diff in Git's format, or as JSON with file names. */
export function reportDiff(diff: string, changes: Changes, { out, format }: Reported, terminal: Terminal): void {
  if (format === "json") {
    terminal.out(`${JSON.stringify({ out, upToDate: isUpToDate(changes), ...changes, diff }, null, 2)}\n`);
    return;
  }
  terminal.out(colourDiff(diff, terminal.outColors));
  terminal.err(limited(untrackedFileNotes(changes, terminal.errColors)));
}

/** Reasons why a folder isn't up to date although no file would change. */
function untrackedFileNotes({ foreign, unrecorded }: Changes, { yellow, red }: Colors): string[] {
  const count = unrecorded.length === 1 ? "1 file here" : `${unrecorded.length} files here`;
  return [
    ...(unrecorded.length === 0 ? [] : [yellow(`~ ${RECORD} (missing, or doesn't list ${count})`)]),
    ...foreign.map((path) => red(`? ${path} (not written by holdfast)`)),
  ];
}

/** Warns about unmanaged files. They may be a user's work, so they are kept. But a pipeline would deploy them, so `--check` and `--diff` fail. */
function warnOfForeign({ foreign }: Changes, terminal: Terminal): void {
  if (foreign.length === 0) return;
  const { yellow, bold } = terminal.errColors;
  const count = foreign.length === 1 ? "1 file that" : `${foreign.length} files that`;
  terminal.err(
    `${yellow(bold("warning:"))} the rendered folders contain ${count} holdfast did not write. A pipeline would deploy them:\n`,
  );
  terminal.err(limited(foreign.map((path) => yellow(`? ${path}`))));
  terminal.err("  Move them to another folder. Until then, --check and --diff fail.\n");
}

function limited(lines: readonly string[]): string {
  const listed = lines.slice(0, LISTED_MAX).map((line) => `  ${line}\n`);
  return `${listed.join("")}${lines.length > LISTED_MAX ? `  and ${lines.length - LISTED_MAX} more\n` : ""}`;
}
