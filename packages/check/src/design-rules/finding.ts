import type { SourcePosition } from "@holdfast/fleet/base";
import type { Severity } from "./rule.ts";

/** A recommended change to the design, with its rule and its line in the file. */
export interface Finding {
  readonly rule: string;
  readonly severity: Severity;
  readonly requirements: readonly string[];
  readonly message: string;
  readonly hint: string;
  readonly path: string;
  readonly at: SourcePosition;
  readonly related: readonly { readonly message: string; readonly at: SourcePosition }[];
  /** Set if the fleet file suppresses the finding. It is still reported, but doesn't affect the exit code. */
  readonly suppressed?: { readonly reason: string; readonly until: string };
}
