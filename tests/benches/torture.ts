import { parseArgs } from "node:util";
import { exampleWith, LabSession } from "../harness/lab-session.ts";
import type { ApplicationReport } from "../harness/torture/application.ts";
import { parseSeeds } from "../harness/torture/seeds.ts";
import { describeFaults, describeReports, describeRound, hasFailed } from "../harness/torture/summary.ts";
import type { Round } from "../harness/torture/summary.ts";
import { torture } from "../harness/torture/torture.ts";

/**
 * `npm run bench -- torture [--seed N | --seed FIRST-LAST] [--minutes M] [--engine documentdb | --file FLEET] [--port N]`: injects random faults, one or two at a
 * time, while clients at every site write and read. Exits with 1 if it finds lost acknowledged writes, duplicates, stale reads, two writers, a `-ro` that
 * doesn't catch up, or a client that doesn't recover. The seed determines the faults, but not their exact timing. The seeds of a range run one after
 * another in one lab, each for M minutes. Runs with different ports can run side by side.
 */
export async function run(arguments_: readonly string[]): Promise<void> {
  const options = {
    seed: { type: "string", default: "1" },
    minutes: { type: "string", default: "5" },
    engine: { type: "string", default: "postgresql" },
    file: { type: "string" },
    port: { type: "string" },
  } as const;
  const { values } = parseArgs({ args: [...arguments_], options });
  const seeds = parseSeeds(values.seed);
  const reports: ApplicationReport[] = [];
  const rounds: Round[] = [];
  const onRound = (round: Round): void => {
    rounds.push(round);
    console.log(describeRound(round));
  };
  const lab = await LabSession.create({
    port: Number(values.port ?? (values.engine === "postgresql" ? 18_076 : 18_176)),
    file: values.file ?? exampleWith(values.engine),
  });
  try {
    await lab.up();
    for (const seed of seeds) {
      console.log(`\nseed ${seed}`);
      const report = await torture(lab, seed, Number(values.minutes) * 60_000, { onRound });
      reports.push(report);
      console.log(describeReports([report]));
      if (hasFailed(report)) process.exitCode = 1;
    }
  } finally {
    // Also after an error, so that a long run doesn't lose its results.
    if (reports.length > 0) {
      console.log(`\n${describeFaults(rounds)}`);
      console.log(`\ntotal of ${reports.length} of ${seeds.length} seeds\n${describeReports(reports)}`);
    }
    await lab.dispose();
  }
}
