import { maskSecrets } from "@holdfast/fleet";
import type { HoldfastError } from "@holdfast/fleet/base";
import { countSeverities, diagnosticJson, diagnosticOf } from "./diagnostic.ts";
import { sourceReader } from "../fleet/fleet-file.ts";
import { formatDiagnostics } from "./problems.ts";
import type { Terminal } from "../terminal/terminal.ts";

export interface ErrorContext {
  readonly argv: readonly string[];
  readonly terminal: Terminal;
  /** Set for internal errors, whose stack trace is printed. */
  readonly unexpected: unknown;
}

/** Prints every error that ends a command: code, what failed, where, and what to do. */
export function reportError(error: HoldfastError, { argv, terminal, unexpected }: ErrorContext): void {
  const diagnostics = error.problems.map(diagnosticOf);
  if (wantsJson(argv)) {
    terminal.out(`${JSON.stringify({ problems: diagnostics.map(diagnosticJson) }, null, 2)}\n`);
    return;
  }
  const { errColors: colors } = terminal;
  terminal.err(formatDiagnostics(diagnostics, sourceReader(), colors, terminal.errColumns));
  if (unexpected instanceof Error && unexpected.stack !== undefined)
    terminal.err(`${colors.dim(maskSecrets(unexpected.stack))}\n`);
  if (diagnostics.length > 1) terminal.err(`\n${colors.red("✗")} ${countSeverities(diagnostics)}\n`);
}

/** Reads the format from the raw arguments, because parsing them may have caused the error. */
function wantsJson(argv: readonly string[]): boolean {
  return argv.some((word, index) => word === "--format=json" || (word === "--format" && argv[index + 1] === "json"));
}
