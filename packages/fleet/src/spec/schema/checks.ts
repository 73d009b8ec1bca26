import * as z from "zod";
import * as s from "./scalars.ts";

const SHORTEST_REASON = 10;

const suppression = z
  .strictObject({
    rule: s.label().meta({ description: "ID of the rule, see docs/reference/rules.md." }),
    path: s
      .line()
      .exactOptional()
      .meta({ description: "Applies only to this path and below, for example sites[0].network; default: everywhere." }),
    reason: s
      .line(`a reason of ${SHORTEST_REASON} characters or more`)
      .min(SHORTEST_REASON, { error: `expected a reason of ${SHORTEST_REASON} characters or more` })
      .meta({ description: "Why the finding is acceptable." }),
    until: s.isoDate().meta({ description: "Last day on which the entry applies, for example 2027-03-31." }),
  })
  .meta({ id: "Suppression", description: "A finding that is accepted temporarily." });

export const checks = z
  .strictObject({
    suppress: z.array(suppression).prefault([]).meta({ description: "Findings that are accepted temporarily." }),
  })
  .meta({ id: "Checks", description: "Settings for `holdfast check`." });
