import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { faultNamed, faults } from "../harness/faults.ts";
import { exampleWith, LabSession } from "../harness/lab-session.ts";
import { median } from "../harness/median.ts";
import { tryFault, tryFaultWithDrivers } from "../harness/fault-trial.ts";
import type { FaultTrial } from "../harness/fault-trial.ts";

const NAME_COLUMNS = 40;

/**
 * Measures the effect of each fault on writes: `npm run bench -- failover [--engine documentdb] [--rate N] [--port N] [TRIALS] [FAULT ...]`. A client sends N ratings a second (default: 50), each unique, and
 * repeats what was not confirmed. Printed for each fault: the longest time between two confirmed writes (median and worst of the trials; without a fault
 * it is some 25 ms), and how many confirmed writes were lost or duplicated.
 * The engine `documentdb` uses MongoDB clients at both sites, which send inserts, `$inc` and transactions. Exits with 1 if a write was lost or duplicated.
 */
export async function run(arguments_: readonly string[]): Promise<void> {
  const options = {
    engine: { type: "string", default: "postgresql" },
    rate: { type: "string", default: "50" },
    port: { type: "string", default: "18075" },
  } as const;
  const { values, positionals } = parseArgs({ args: [...arguments_], options, allowPositionals: true });
  const [trialsText, ...names] = positionals;
  const attempt = values.engine === "documentdb" ? tryFaultWithDrivers : tryFault;
  const trials = Number(trialsText ?? 10);
  const chosen = names.length === 0 ? faults : names.map(faultNamed);
  const lab = await LabSession.create({ port: Number(values.port), file: exampleWith(values.engine) });
  try {
    await lab.up();
    await untilBackupsTested(lab);
    console.log(
      [
        "fault",
        "no write: median",
        "worst",
        "confirmed",
        "lost",
        "twice",
        "moved",
        "whole after",
        "no transaction: median, worst",
      ]
        .map((title, index) => title.padEnd(index === 0 ? NAME_COLUMNS : 17))
        .join(""),
    );
    for (const fault of chosen) {
      if (fault.unavailable !== undefined)
        console.log(`${fault.name.padEnd(NAME_COLUMNS)}skipped: ${fault.unavailable}`);
      else print(fault.name, await repeatTrial(lab, () => attempt(lab, fault, Number(values.rate)), trials));
    }
  } finally {
    await lab.dispose();
  }
}

/** A new fleet takes and tests its first backups at once. That keeps this machine's CPUs busy, which would distort the first trials. */
async function untilBackupsTested(lab: LabSession): Promise<void> {
  const sites = (await lab.untilWhole()).sites.filter(({ role }) => role === "site");
  for (let attempt = 0; attempt < 60; attempt += 1) {
    const { stdout } = await lab.run("backups", lab.file);
    if (sites.every(({ name }) => stdout.includes(`test restore at ${name}: passed`))) return;
    await sleep(5000);
  }
  throw new Error("the first test restores didn't pass within 5 minutes");
}

async function repeatTrial(lab: LabSession, attempt: () => Promise<FaultTrial>, trials: number): Promise<FaultTrial[]> {
  const done: FaultTrial[] = [];
  for (let trial = 0; trial < trials; trial += 1) {
    // All sites share this machine, so the recovery from the previous trial may have delayed renewals and extended the lease.
    await lab
      .until(({ stores }) => stores[0]?.extendedTtlMs === undefined, 45_000)
      .catch(() => console.log("the lease is still extended, so this trial may take longer"));
    const outcome = await attempt();
    if (outcome.lost + outcome.countedTwice > 0) process.exitCode = 1;
    done.push(outcome);
  }
  return done;
}

function print(name: string, trials: readonly FaultTrial[]): void {
  const sum = (pick: (trial: FaultTrial) => number) => trials.reduce((total, trial) => total + pick(trial), 0);
  const gaps = trials.map(({ longestGapMs }) => longestGapMs);
  const transactionGaps = trials.flatMap(({ transactionGapMs }) => transactionGapMs ?? []);
  const figures = [
    `${median(gaps)} ms`,
    `${Math.max(...gaps)} ms`,
    String(sum(({ acknowledged }) => acknowledged)),
    String(sum(({ lost }) => lost)),
    String(sum(({ countedTwice }) => countedTwice)),
    `${trials.filter(({ moved }) => moved).length} of ${trials.length}`,
    `${(median(trials.map(({ wholeAfterMs }) => wholeAfterMs)) / 1000).toFixed(1)} s`,
    transactionGaps.length === 0 ? "–" : `${median(transactionGaps)} ms, ${Math.max(...transactionGaps)} ms`,
  ];
  console.log(name.padEnd(NAME_COLUMNS) + figures.map((figure) => figure.padEnd(17)).join(""));
}
