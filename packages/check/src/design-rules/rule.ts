import type { Fleet } from "@holdfast/fleet";
import type { FaultAnalysis } from "../fault-analysis/index.ts";

/** Description of a rule, for docs/reference/rules.md and `holdfast explain`. */
export interface RuleText {
  /** Stable, in kebab-case, same as the file name: scripts match on it. */
  readonly id: string;
  /** error: the fleet can't meet its objectives · warning: it is at risk · advice: an improvement. */
  readonly severity: Severity;
  /** IDs of the pattern's requirements that the rule checks, for example R103. */
  readonly requirements: readonly string[];
  /** What the rule requires, in one sentence. */
  readonly asks: string;
  /** What goes wrong if the rule is violated. */
  readonly why: string;
  readonly example?: RuleExample;
}

/** Lines of a fleet file, without indentation. A test replaces the `fixed` lines in an example with the `broken` ones. */
export interface RuleExample {
  readonly broken: string;
  readonly fixed: string;
}

/** A design rule. To add one, create `rules/<id>.ts` and add a line to registry.ts. */
export interface DesignRule extends RuleText {
  check(fleet: Fleet, context: RuleContext): Iterable<Violation>;
}

export interface RuleContext {
  /** Effects of losing each part. The analysis takes time, so it runs once, and only if a rule needs it. */
  readonly faults: () => FaultAnalysis;
}

export type Severity = "error" | "warning" | "advice";

/** A place in the file that violates the rule. */
export interface Violation {
  /** Path in the fleet file. */
  readonly path: Path;
  readonly message: string;
  /** How to fix it. */
  readonly hint: string;
  /** Overrides the rule's severity. */
  readonly severity?: Severity;
  readonly related?: readonly { readonly path: Path; readonly message: string }[];
}

export type Path = readonly (string | number)[];
