import type { DesignRule } from "../rule.ts";

export const repositoryNamed: DesignRule = {
  id: "repository-named",
  severity: "advice",
  requirements: ["R27", "R79", "R81", "R89"],
  asks: "The fleet file names the Git repository that contains it and the application.",
  why: "A lost cluster is rebuilt from this repository. Sites don't copy settings from each other.",
  *check({ delivery }) {
    if (delivery.repository !== undefined) return;
    const byHand = delivery.kind === "none";
    yield {
      path: ["delivery", "repository"],
      severity: byHand ? "advice" : "warning",
      message: byHand
        ? "the Git repository of this file isn't documented, so a lost site can't be rebuilt from it"
        : `${delivery.kind} deploys from a repository, but none is configured`,
      hint: "Add to delivery: repository: { kind: git, url: https://... }",
    };
  },
};
