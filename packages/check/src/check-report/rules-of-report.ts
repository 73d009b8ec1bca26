import { changeRules } from "../change-check/index.ts";
import type { RuleText } from "../design-rules/index.ts";
import { designRules, suppressionRules } from "../design-rules/index.ts";
import type { CheckReport } from "./check-report.ts";

/** The rules that were checked, with or without findings. */
export function rulesOf({ change }: CheckReport): readonly RuleText[] {
  return [...designRules, ...suppressionRules, ...(change === undefined ? [] : changeRules)];
}
