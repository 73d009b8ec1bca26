import { analyzeDesign } from "@holdfast/check/design-rules";
import type { ParsedFleet } from "@holdfast/fleet";
import { countSeverities, diagnosticJson, diagnosticOfFinding } from "./diagnostic.ts";
import { sourceReader } from "../fleet/fleet-file.ts";
import { formatDiagnostics } from "./problems.ts";
import type { Terminal } from "../terminal/terminal.ts";

/**
 * Prints the errors of the design and returns true if there are any. `render` and `apply` refuse such a file, because the deployment would fail
 * half-way. `consequence` says what was not done, and how to override it.
 */
export function reportDesignErrors(
  parsed: ParsedFleet,
  { format, consequence }: { readonly format: "text" | "json"; readonly consequence: string },
  terminal: Terminal,
): boolean {
  const today = new Date().toISOString().slice(0, 10);
  const errors = analyzeDesign(parsed, { today })
    .filter(({ severity, suppressed }) => severity === "error" && suppressed === undefined)
    .map(diagnosticOfFinding);
  if (errors.length === 0) return false;
  terminal.exitWith(1);
  if (format === "json") {
    terminal.out(`${JSON.stringify({ problems: errors.map(diagnosticJson) }, null, 2)}\n`);
    return true;
  }
  const { errColors: colors } = terminal;
  terminal.err(`${formatDiagnostics(errors, sourceReader(), colors, terminal.errColumns)}\n`);
  terminal.err(`${colors.red("✗")} the design has ${countSeverities(errors)}: ${consequence}\n`);
  return true;
}
