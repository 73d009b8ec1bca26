import { agentRules, setupOf, simulateRun, useLightAbortControllers } from "@holdfast/simulator";
import type { RunOutcome } from "@holdfast/simulator";
import { drain } from "../fleet.ts";
import { startMutant } from "./mutation.ts";
import type { Mutation } from "./mutation.ts";
import { faultsOf } from "./plans.ts";
import type { Plan } from "./plans.ts";

export interface Found {
  readonly run: number;
  readonly outcome: RunOutcome;
}

/** Violations that don't count, because a store without a primary or standby hasn't lost data. */
const HARMLESS: ReadonlySet<string> = new Set(["no-recovery", "not-in-sync"]);

/** Finds a run in which the mutant loses data or returns stale data. Starts with the run `likely`, where it was found before. */
export async function findHarm(plan: Plan, runs: number, mutation: Mutation, likely = 0): Promise<Found | undefined> {
  for (let index = 0; index < runs; index++) {
    const run = (likely + index) % runs;
    const outcome = await simulate(plan, run, mutation);
    if (outcome.violation && !HARMLESS.has(outcome.violation.kind)) return { run, outcome };
  }
  return undefined;
}

const sound = new Map<Plan, number>();

/** Runs the production program. Each run of a plan is cached, because several mutants use it. */
export async function findAnyViolation(
  plan: Plan,
  runs: number,
  from = sound.get(plan) ?? 0,
): Promise<Found | undefined> {
  for (let run = from; run < runs; run++) {
    const outcome = await simulate(plan, run, {});
    if (outcome.violation) return { run, outcome };
    if (run === (sound.get(plan) ?? 0)) sound.set(plan, run + 1);
  }
  return undefined;
}

async function simulate(plan: Plan, run: number, mutation: Mutation): Promise<RunOutcome> {
  const { fleet, store, name, healedMs } = plan;
  const { agent } = mutation;
  const seed = `${name}-${run}`;
  const faults = faultsOf(plan, seed);
  const restore = useLightAbortControllers();
  try {
    const options = {
      setup: setupOf(fleet, store),
      startSite: startMutant(fleet, store, mutation),
      drain,
      faults,
      lossAccepted: faults.some(({ fault }) => fault.kind === "failover-forced"),
      ...(healedMs !== undefined && { times: { healedMs, endMs: healedMs + 6000 } }),
      ...(agent && { agentRules: { ...agentRules, ...agent } }),
    };
    return await simulateRun(options, seed);
  } finally {
    restore();
  }
}
