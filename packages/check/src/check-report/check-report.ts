import type { ParsedFleet } from "@holdfast/fleet";
import type { DesignChange } from "../change-check/index.ts";
import type { Finding } from "../design-rules/index.ts";
import type { FaultAnalysis } from "../fault-analysis/index.ts";

/** Results of `holdfast check` for one file, from which every format is created. */
export interface CheckReport {
  /** Path as given by the user. */
  readonly file: string;
  readonly parsed: ParsedFleet;
  /** All findings, including suppressed ones: most severe first, then in the order of the file. */
  readonly findings: readonly Finding[];
  readonly analysis: FaultAnalysis;
  /** Comparison with the file that `--against` names. */
  readonly change?: DesignChange;
}

/** Returns the findings that aren't suppressed. */
export function openFindings({ findings }: Pick<CheckReport, "findings">): readonly Finding[] {
  return findings.filter(({ suppressed }) => suppressed === undefined);
}

export function suppressedFindings({ findings }: Pick<CheckReport, "findings">): readonly Finding[] {
  return findings.filter(({ suppressed }) => suppressed !== undefined);
}
