import { clusterChecks } from "@holdfast/check/cluster-checks";
import { designRules, requirements, suppressionRules } from "@holdfast/check/design-rules";
import type { Requirement, RuleText } from "@holdfast/check/design-rules";
import { problemCodes } from "@holdfast/fleet/base";

/** Every ID that `holdfast check` and `holdfast doctor` print in brackets. */
export type Topic = RuleTopic | ClusterCheckTopic | ProblemTopic;

export interface RuleTopic {
  readonly kind: "rule";
  readonly id: string;
  readonly severity: RuleText["severity"];
  readonly asks: string;
  readonly why: string;
  readonly example?: NonNullable<RuleText["example"]>;
  readonly requirements: readonly Pick<Requirement, "id" | "text">[];
}

export interface ClusterCheckTopic extends Pick<RuleText, "id" | "severity" | "asks" | "why"> {
  readonly kind: "cluster-check";
}

export interface ProblemTopic {
  readonly kind: "problem";
  readonly id: string;
  readonly meaning: string;
  readonly remedy: string;
}

/** A requirement of the pattern, as cited by findings, and the rules that check it. */
export interface RequirementTopic extends Pick<Requirement, "id" | "text"> {
  readonly kind: "requirement";
  readonly rules: readonly Pick<RuleText, "id" | "asks">[];
}

const texts = new Map(requirements.map(({ id, text }) => [id, text]));

function ruleTopic({ id, severity, asks, why, example, requirements: ids }: RuleText): RuleTopic {
  return {
    kind: "rule",
    id,
    severity,
    asks,
    why,
    ...(example === undefined ? {} : { example }),
    requirements: ids.map((requirement) => ({ id: requirement, text: texts.get(requirement) ?? "" })),
  };
}

/** The rules and the checks in the order of their registries, then the codes. */
export const topics: readonly Topic[] = [
  ...[...designRules, ...suppressionRules].map(ruleTopic),
  ...clusterChecks.map(({ id, severity, asks, why }): Topic => ({ kind: "cluster-check", id, severity, asks, why })),
  ...Object.entries(problemCodes).map(([id, { meaning, remedy }]): Topic => ({ kind: "problem", id, meaning, remedy })),
];

export function requirementTopic(name: string): RequirementTopic | undefined {
  const id = name.toUpperCase();
  const text = texts.get(id);
  if (text === undefined) return undefined;
  const rules = designRules.filter((rule) => rule.requirements.includes(id)).map(({ id, asks }) => ({ id, asks }));
  return { kind: "requirement", id, text, rules };
}
