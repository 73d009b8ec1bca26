import type { Outage } from "./checks/outages.ts";
import type { Violation } from "./checks/violation.ts";
import type { AgentRules } from "./database/agent-rules.ts";
import type { FaultKind, TimedFault } from "./faults/fault.ts";
import { scheduleFaults } from "./faults/inject.ts";
import { planFaults } from "./faults/plan-faults.ts";
import type { StartSite } from "./site-under-test.ts";
import type { Drain } from "./time/scheduler.ts";
import { SeededRandom } from "./time/seeded-random.ts";
import type { MakeConfigMaps } from "./world/config-maps.ts";
import type { Setup } from "./world/setup.ts";
import { World } from "./world/world.ts";

export interface RunOptions {
  readonly setup: Setup;
  readonly startSite: StartSite;
  /** Default: the production rules. */
  readonly agentRules?: AgentRules;
  readonly drain: Drain;
  /** Approximate number of faults. Default: 3. */
  readonly intensity?: number;
  readonly kinds?: readonly FaultKind[];
  /** A fixed scenario, instead of random faults from the seed. */
  readonly faults?: readonly TimedFault[];
  /** Default: `RUN_TIMES`. */
  readonly times?: Partial<RunTimes>;
  /** Set this if an operator forces a failover and accepts data loss. */
  readonly lossAccepted?: boolean;
  readonly makeConfigMaps?: MakeConfigMaps;
}

export interface RunTimes {
  readonly faultsFromMs: number;
  /** All faults end before this time. */
  readonly healedMs: number;
  /** Writes must work again within this time after all faults have ended. */
  readonly recoveryMs: number;
  /** A run ends after the store has been healthy for this long. */
  readonly calmMs: number;
  readonly endMs: number;
}

export const RUN_TIMES: RunTimes = {
  faultsFromMs: 1_500,
  healedMs: 8_000,
  recoveryMs: 6_000,
  calmMs: 1_000,
  endMs: 14_000,
};
const CHECK_MS = 200;
/** Share of the runs with faults from the start, while the store is being created. */
const EARLY = 0.1;

export interface RunOutcome {
  readonly seed: string;
  readonly violation: Violation | undefined;
  readonly faults: readonly TimedFault[];
  readonly outages: readonly Outage[];
  /** Number of acknowledgements. Several writes that are acknowledged together count as one. */
  readonly acknowledgements: number;
  readonly events: number;
  readonly drains: number;
  /** Present if the run was recorded. */
  readonly transcript: string | undefined;
}

/** Simulates one run. The same seed always gives the same run, whether it is recorded or not. */
export async function simulateRun(options: RunOptions, seed: string, recording = false): Promise<RunOutcome> {
  const { setup, startSite, agentRules, drain, intensity = 3, kinds, lossAccepted = false, makeConfigMaps } = options;
  const times = { ...RUN_TIMES, ...options.times };
  const world = new World({
    setup,
    startSite,
    ...(agentRules && { agentRules }),
    seed,
    drain,
    recording,
    lossAccepted,
    ...(makeConfigMaps && { makeConfigMaps }),
  });
  const random = new SeededRandom(`${seed}/faults`);
  const { sites, voters } = setup;
  const fromMs = random.chance(EARLY) ? 0 : times.faultsFromMs;
  const plan = { sites, voters, fromMs, untilMs: times.healedMs, intensity, ...(kinds && { kinds }) };
  const faults = options.faults ?? planFaults(plan, random);
  scheduleFaults(world, faults);
  const { scheduler, checker } = world;
  scheduler.after(times.healedMs, () => world.transcript?.note("", "all faults have ended"));
  scheduler.after(times.healedMs + times.recoveryMs - 1, () => checker.checkRecovery(times.healedMs));
  endWhenStable(world, times);

  await scheduler.runUntil(times.endMs);
  if (!checker.violation) {
    checker.outages.close(scheduler.nowMs);
    checker.checkEnd();
  }
  return {
    seed,
    violation: checker.violation,
    faults,
    outages: checker.outages.outages,
    acknowledgements: checker.acknowledgedCount,
    events: scheduler.events,
    drains: scheduler.drains,
    transcript: world.transcript?.text(),
  };
}

function endWhenStable({ scheduler, checker }: World, { healedMs, calmMs }: RunTimes): void {
  let sinceMs = Infinity;
  const check = (): void => {
    sinceMs = checker.isCalm(healedMs) ? Math.min(sinceMs, scheduler.nowMs) : Infinity;
    if (scheduler.nowMs - sinceMs >= calmMs) scheduler.stop();
    else scheduler.after(CHECK_MS, check);
  };
  scheduler.after(healedMs + CHECK_MS, check);
}
