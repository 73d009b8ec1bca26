import { formatDuration } from "@holdfast/fleet";
import type { RecoveryEstimate, RecoverySum, RecoveryTerm } from "../../fault-analysis/index.ts";
import type { DesignRule, Violation } from "../rule.ts";

export const recoveryObjective: DesignRule = {
  id: "recovery-objective",
  severity: "error",
  requirements: ["R18", "R83", "R97"],
  asks: "After any single failure, the application is available again within `objectives.rto`, and loses no more data than `objectives.rpo` allows.",
  why: "Recovery time depends on the configuration: leases, probes, the DNS TTL, and which replicas a commit waits for.",
  example: { broken: "ttl: 30s", fixed: "ttl: 1s" },
  *check(_fleet, { faults }) {
    const { recovery } = faults();
    yield* missed(recovery, "rto");
    yield* missed(recovery, "rpo");
  },
};

/** Combines failures that exceed the objective for the same reason, and reports the worst. */
function* missed(recovery: readonly RecoveryEstimate[], what: "rto" | "rpo"): Iterable<Violation> {
  const groups = new Map<string, RecoveryEstimate[]>();
  for (const estimate of recovery) {
    if (estimate[what].met !== false) continue;
    const key = `${estimate.store ?? ""} ${largest(estimate[what])?.from ?? ""} ${estimate.needs ?? ""}`;
    groups.set(key, [...(groups.get(key) ?? []), estimate]);
  }
  for (const group of groups.values()) {
    const [worst, ...others] = group.toSorted((a, b) => b[what].totalMs - a[what].totalMs);
    if (worst !== undefined) yield violation(worst, others.length, what);
  }
}

function violation(estimate: RecoveryEstimate, others: number, what: "rto" | "rpo"): Violation {
  const { lost, store, needs } = estimate;
  const sum = estimate[what];
  const more = others === 0 ? "" : `, and in ${others} other ${others === 1 ? "case" : "cases"}`;
  const objective = formatDuration(sum.objectiveMs ?? 0);
  const whose = store === undefined ? "" : ` of ${store}`;
  const consequence =
    what === "rto"
      ? `recovery${store === undefined ? "" : ` of writes${whose}`} takes ${formatDuration(sum.totalMs)}`
      : `up to ${formatDuration(sum.totalMs)} of acknowledged writes${whose} are lost`;
  return {
    path: ["objectives", what],
    message: `if ${lost} fails${more}, ${consequence}, but the objective is ${objective}`,
    hint: hint(largest(sum), what === "rto" ? needs : undefined),
  };
}

function hint(term: RecoveryTerm | undefined, needs: RecoveryEstimate["needs"]): string {
  if (needs === "operator")
    return "Writes continue only after an operator has removed the votes of the lost members. Add data at a third site, or set an objective that leaves time for manual recovery. See majority-writes.";
  if (needs !== undefined)
    return "This component has no spare, so recovery takes as long as the repair. See single-point-of-failure.";
  if (term === undefined) return "Change the objective to what the design can achieve.";
  return `The largest part is "${term.name}": ${formatDuration(term.ms)} (${term.from}).`;
}

function largest({ terms }: RecoverySum): RecoveryTerm | undefined {
  return terms.toSorted((a, b) => b.ms - a.ms)[0];
}
