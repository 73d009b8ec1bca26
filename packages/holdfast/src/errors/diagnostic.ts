import type { Finding } from "@holdfast/check/design-rules";
import type { Problem, SourcePosition } from "@holdfast/fleet/base";

/** A problem in a file's text, or a finding about the design that it describes. */
export interface Diagnostic {
  readonly severity: Severity;
  /** Code of a problem or id of a rule. */
  readonly code: string;
  readonly message: string;
  readonly hint?: string;
  readonly path?: string;
  readonly at?: SourcePosition;
  readonly related?: Problem["related"];
  /** IDs of the pattern's requirements, for example R103. */
  readonly requirements?: readonly string[];
}

export type Severity = "error" | "warning" | "advice";

export function diagnosticOf(problem: Problem): Diagnostic {
  return { severity: "error", ...problem };
}

export function diagnosticOfFinding({ rule, ...finding }: Finding): Diagnostic {
  return { code: rule, ...finding };
}

/** Converts a diagnostic for `--format json`. */
export function diagnosticJson(diagnostic: Diagnostic): object {
  const { severity, code, message, hint, path, at, related, requirements } = diagnostic;
  return { severity, code, message, hint, path, ...at, related, requirements };
}

/** `2 errors, 1 warning` */
export function countSeverities(diagnostics: readonly Diagnostic[]): string {
  const words = {
    error: ["error", "errors"],
    warning: ["warning", "warnings"],
    advice: ["piece of advice", "pieces of advice"],
  } as const;
  const parts = Object.entries(words).flatMap(([severity, [one, many]]) => {
    const count = diagnostics.filter((diagnostic) => diagnostic.severity === severity).length;
    return count === 0 ? [] : [`${count} ${count === 1 ? one : many}`];
  });
  return parts.join(", ") || "no findings";
}
