import { shortageViolations } from "../capacity-findings.ts";
import type { DesignRule } from "../rule.ts";

/** Skips sites whose cluster size isn't in the file. */
export const capacityOneSiteLost: DesignRule = {
  id: "capacity-one-site-lost",
  severity: "error",
  requirements: ["R18", "R38", "R49", "R50", "R91"],
  asks: "If any one site fails, each of the others has enough capacity and quota for all stores and for all components at their maximum.",
  why: "The other sites receive a failed site's traffic immediately. Without enough capacity, requests queue up, which slows down all users.",
  example: {
    broken: "- { name: workers, count: 2, vmSize: Standard_A2_v2 }",
    fixed: "- { name: workers, count: 3, vmSize: Standard_D4_v2 }",
  },
  *check(_fleet, { faults }) {
    const afterSite = faults().capacity.filter(({ lost }) => lost.kind === "site");
    yield* shortageViolations(afterSite, "if another site fails");
  },
};
