import { shortageViolations } from "../capacity-findings.ts";
import type { DesignRule } from "../rule.ts";

export const capacityHostLost: DesignRule = {
  id: "capacity-host-lost",
  severity: "warning",
  requirements: ["R101", "R102", "R50"],
  asks: "If one host of a Hub fails, the remaining workers have enough capacity for all stores and for all components at their maximum.",
  why: "Every update of a Hub restarts its hosts one by one. While a host restarts, its virtual machines are down.",
  example: {
    broken: "- { name: workers, count: 2, vmSize: Standard_A2_v2 }",
    fixed: "- { name: workers, count: 3, vmSize: Standard_D4_v2 }",
  },
  *check(_fleet, { faults }) {
    const afterHost = faults().capacity.filter(({ lost }) => lost.kind === "host");
    yield* shortageViolations(afterHost, "if a host of its Hub fails");
  },
};
