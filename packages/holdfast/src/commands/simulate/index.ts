import { availableParallelism } from "node:os";
import { InvalidArgumentError, Option } from "commander";
import { startStoreReconciler } from "@holdfast/simulator";
import type { Register } from "../command.ts";
import { formatOption } from "../../options/format-option.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import { chunkSimulator } from "./chunk.ts";
import type { Chunk, StartSiteOf, Task } from "./chunk.ts";
import { serveChunks } from "./child.ts";
import { simulateHere, simulateInChildren } from "./pool.ts";
import { Summary } from "./summary.ts";
import { DEFAULT_FILE } from "../../options/default-file.ts";

interface Options {
  readonly runs: number;
  readonly seed: string;
  readonly from: number;
  readonly store?: string;
  readonly intensity: number;
  readonly jobs: number;
  readonly format: "text" | "json";
  readonly child?: true;
}

/** Large enough that requesting the next chunk costs little, and small enough to show progress. */
const CHUNK_RUNS = 50;

/** More processes would only compete for CPU, and each costs memory and a second of startup time. */
const JOBS_PER_PROCESSOR = 4;

/** Starts the command with `startSiteOf`, which simulates a site: the production store reconciler, or a broken one in tests. */
export function simulateCommand(startSiteOf: StartSiteOf): Register {
  return (command, terminal) => {
    command
      .argument("[file]", "fleet file, YAML or JSON", DEFAULT_FILE)
      .option("--runs <number>", "number of simulated runs", positive, 1000)
      .option("--seed <text>", "seed of the random failures; the same seed repeats the same runs", "1")
      .option("--from <number>", "number of the first run, to replay a single one", natural, 0)
      .option("--store <name>", "store to simulate (default: the first of the file)")
      .option("--intensity <number>", "average number of failures per run", natural, 3)
      .option(
        "--jobs <number>",
        `number of processes, at most ${jobsMax()} on this machine`,
        jobs,
        availableParallelism(),
      )
      .addOption(formatOption())
      .addOption(new Option("--child").hideHelp())
      .addHelpText(
        "after",
        "\nExit code: 0 no run lost acknowledged writes or had two primaries, 1 a run failed and is shown, 2 error.\nRuns that exceed objectives.rto are counted but don't fail: a run has several failures, often at once, and the objective is for one.",
      )
      .action(async (file: string, options: Options) => {
        const { store, seed, intensity, child } = options;
        const task: Task = { file, seed, intensity, ...(store !== undefined && { store }) };
        // Also loads the file in the parent, so that errors are reported once, before any process starts.
        const { simulate, rtoMs } = await chunkSimulator(task, startSiteOf);
        if (child) {
          await serveChunks(simulate);
          return;
        }
        const began = performance.now();
        const summary = new Summary(rtoMs);
        const progress = showProgress(terminal, options, summary);
        const pool = {
          chunks: chunksOf(options),
          onResult: (result: Parameters<Summary["add"]>[0]) => {
            summary.add(result);
            progress.draw();
          },
        };
        const count = Math.min(options.jobs, Math.ceil(options.runs / CHUNK_RUNS));
        if (count === 1) await simulateHere(simulate, pool);
        else await simulateInChildren(count, task, pool);
        progress.clear();
        print(terminal, options, task, summary, performance.now() - began);
      });
  };
}

/** Uses the production store reconciler at every site. */
export const register = simulateCommand(
  (fleet, store) => (site, ports) => startStoreReconciler(fleet, store, site, ports),
);

function* chunksOf({ from, runs }: Options): Iterable<Chunk> {
  for (let firstRun = from; firstRun < from + runs; firstRun += CHUNK_RUNS)
    yield { firstRun, runs: Math.min(CHUNK_RUNS, from + runs - firstRun) };
}

function print(terminal: Terminal, options: Options, task: Task, summary: Summary, elapsedMs: number): void {
  const { failed, failedRun } = summary;
  const replay = failedRun === undefined ? undefined : replayCommand(task, failedRun);
  if (failed) terminal.exitWith(1);
  if (options.format === "json") {
    const failure = failed && { seed: failed.seed, ...failed.violation, replay, transcript: failed.transcript };
    terminal.out(`${JSON.stringify({ ...summary.json(elapsedMs), failure }, null, 2)}\n`);
    return;
  }
  const { outColors: colors } = terminal;
  if (!failed) {
    terminal.out(
      `${summary.text(elapsedMs)}\n${colors.green("✓")} all runs passed: no acknowledged write was lost, and there was never more than one primary\n`,
    );
    return;
  }
  const { kind, message } = failed.violation ?? {};
  terminal.out(`${failed.transcript ?? ""}\n`);
  terminal.out(`${colors.red("✗")} ${colors.bold(kind ?? "")}: ${message ?? ""}\n`);
  terminal.out(`  run ${failedRun ?? ""} of seed ${task.seed}. To replay it: ${replay ?? ""}\n`);
}

function replayCommand({ file, seed, intensity, store }: Task, run: number): string {
  const named = store === undefined ? "" : ` --store ${quoted(store)}`;
  const settings = `--seed ${quoted(seed)} --from ${run} --runs 1 --intensity ${intensity}`;
  return `holdfast simulate ${quoted(file)} ${settings}${named}`;
}

function quoted(text: string): string {
  return /^[\w./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

/** Redraws one line on a terminal. Prints nothing elsewhere, so that logs stay short. */
function showProgress(terminal: Terminal, { runs, format }: Options, summary: Summary) {
  const live = terminal.interactive && format === "text";
  const clear = (): void => {
    if (live) terminal.err("\r\x1b[K");
  };
  return {
    draw: () => {
      if (live) terminal.err(`\r\x1b[K  ${summary.runs} of ${runs} runs`);
    },
    clear,
  };
}

function natural(text: string): number {
  if (/^\d{1,9}$/.test(text)) return Number(text);
  throw new InvalidArgumentError("Expected a whole number.");
}

function positive(text: string): number {
  const number = natural(text);
  if (number > 0) return number;
  throw new InvalidArgumentError("Expected a whole number of at least 1.");
}

function jobsMax(): number {
  return JOBS_PER_PROCESSOR * availableParallelism();
}

function jobs(text: string): number {
  const number = positive(text);
  if (number <= jobsMax()) return number;
  throw new InvalidArgumentError(
    `The maximum is ${jobsMax()} on this machine, ${JOBS_PER_PROCESSOR} per available processor.`,
  );
}
