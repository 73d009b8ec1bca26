import type { Fleet, PostgresqlStore } from "@holdfast/fleet";
import type { FaultKind } from "./faults/fault.ts";
import { simulateRun } from "./simulate-run.ts";
import type { RunOptions, RunOutcome } from "./simulate-run.ts";
import { setupOf } from "./world/setup.ts";

export interface SimulationOptions extends Omit<RunOptions, "setup"> {
  readonly fleet: Fleet;
  readonly store: PostgresqlStore;
  /** Run number n has the seed `<seed>-<n>`, so that each run can be replayed separately. */
  readonly seed: string;
  readonly firstRun?: number;
  readonly runs: number;
  readonly onRun?: (outcome: RunOutcome) => void;
  readonly signal?: AbortSignal;
}

export interface SimulationResult {
  readonly runs: number;
  /** The first failed run, replayed with a transcript. */
  readonly failed: RunOutcome | undefined;
  /** Longest outage of each run in milliseconds, in ascending order. */
  readonly longestOutagesMs: readonly number[];
  /** Durations of the outages after each kind of fault, in ascending order. */
  readonly outagesMsByFault: ReadonlyMap<FaultKind, readonly number[]>;
  readonly acknowledgements: number;
  readonly events: number;
  readonly drains: number;
}

/** An outage is attributed to faults that started during it, or at most this long before it. */
const BEFORE_MS = 500;

/** Simulates runs until one violates a guarantee or all have ended. */
export async function simulateRuns(options: SimulationOptions): Promise<SimulationResult> {
  const { fleet, store, seed, runs, firstRun = 0, onRun, signal } = options;
  const runOptions: RunOptions = { ...options, setup: setupOf(fleet, store) };
  const tally = new Tally();
  for (let run = firstRun; run < firstRun + runs && signal?.aborted !== true; run++) {
    const outcome = await simulateRun(runOptions, `${seed}-${run}`);
    tally.add(outcome);
    onRun?.(outcome);
    if (outcome.violation) return tally.result(await simulateRun(runOptions, outcome.seed, true));
  }
  return tally.result(undefined);
}

class Tally {
  readonly #longest: number[] = [];
  readonly #byFault = new Map<FaultKind, number[]>();
  #acknowledgements = 0;
  #events = 0;
  #drains = 0;

  add({ outages, faults, acknowledgements, events, drains }: RunOutcome): void {
    this.#longest.push(Math.max(0, ...outages.map(({ ms }) => ms)));
    this.#acknowledgements += acknowledgements;
    this.#events += events;
    this.#drains += drains;
    for (const { fromMs, ms } of outages) {
      const near = faults.filter(({ atMs }) => atMs >= fromMs - BEFORE_MS && atMs <= fromMs + ms);
      for (const kind of new Set(near.map(({ fault }) => fault.kind))) {
        const known = this.#byFault.get(kind);
        if (known) known.push(ms);
        else this.#byFault.set(kind, [ms]);
      }
    }
  }

  result(failed: RunOutcome | undefined): SimulationResult {
    const ascending = (numbers: readonly number[]) => numbers.toSorted((a, b) => a - b);
    return {
      runs: this.#longest.length,
      failed,
      longestOutagesMs: ascending(this.#longest),
      outagesMsByFault: new Map([...this.#byFault].map(([kind, all]) => [kind, ascending(all)])),
      acknowledgements: this.#acknowledgements,
      events: this.#events,
      drains: this.#drains,
    };
  }
}

/** Returns the percentile `share` (0 to 1) of sorted numbers. */
export function percentile(ascending: readonly number[], share: number): number {
  return ascending[Math.min(ascending.length - 1, Math.floor(ascending.length * share))] ?? 0;
}
