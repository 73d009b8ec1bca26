import { Screen } from "@holdfast/lab";
import { readSiteStatuses, noSiteRespondsError } from "../../fleet/read-site-statuses.ts";
import { readFleetBackups } from "../../backups/backup-status.ts";
import { summarizeBackups } from "../../backups/backup-report.ts";
import type { Register } from "../command.ts";
import { addFileArgument, namedFile } from "../../options/file-argument.ts";
import { formatOption } from "../../options/format-option.ts";
import { contextOption, findClusters } from "../../fleet/site-clusters.ts";
import type { Contexts, FleetPlaces } from "../../fleet/site-clusters.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import { formatSummary } from "./format.ts";
import { summarize } from "./summary.ts";

interface Options {
  readonly file?: string;
  readonly format: "text" | "json";
  readonly watch?: boolean;
  readonly context: Contexts;
}

const WATCH_MS = 1000;

export const register: Register = (command, terminal) => {
  addFileArgument(command)
    .addOption(formatOption())
    .addOption(contextOption())
    .option("-w, --watch", "refresh every second until Ctrl-C")
    .addHelpText(
      "after",
      "\nExit code: 0 every store accepts writes, 1 one doesn't, or no controller reports, 2 no site responds.",
    )
    .action(async (argument: string | undefined, options: Options) => {
      const found = await findClusters(namedFile(argument, options), options.context);
      if (options.watch === true) await watchStatus(found, options.format, terminal);
      else terminal.out(await readStatus(found, options.format, terminal));
    });
};

/** Throws if no site responds. */
export async function readStatus(
  found: FleetPlaces,
  format: Options["format"],
  terminal: Pick<Terminal, "outColors" | "columns" | "exitWith">,
  now: () => Date = () => new Date(),
): Promise<string> {
  const [answers, reports] = await Promise.all([readSiteStatuses(found.places), readFleetBackups(found)]);
  if (answers.every(({ status }) => status === undefined))
    throw noSiteRespondsError(answers.flatMap(({ lost }) => lost ?? []));
  const summary = { ...summarize(found.fleet, answers), backups: summarizeBackups(reports, now()) };
  const isHealthy =
    summary.sites.some(({ responds }) => responds) &&
    [...summary.stores, ...summary.replicaSets].every(({ writable }) => writable);
  terminal.exitWith(isHealthy ? 0 : 1);
  return format === "json" ? `${JSON.stringify(summary, undefined, 2)}\n` : formatSummary(summary, terminal, now());
}

/** Redraws the output on a terminal. Otherwise appends each update, with one line per update for JSON. */
async function watchStatus(found: FleetPlaces, format: Options["format"], terminal: Terminal): Promise<void> {
  const stop = new AbortController();
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.once(signal, () => stop.abort());
  const screen = terminal.interactive && format === "text" ? new Screen(process.stdout) : undefined;
  try {
    while (!stop.signal.aborted) {
      const text = await readStatus(found, format, terminal).catch((error: unknown) => {
        // Keep watching: the sites may respond again.
        return `${error instanceof Error ? error.message : String(error)}\n`;
      });
      if (screen) screen.draw(text.split("\n"));
      else terminal.out(format === "json" ? oneLine(text) : `${text}\n`);
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, WATCH_MS);
        const cutShort = () => {
          clearTimeout(timer);
          resolve();
        };
        stop.signal.addEventListener("abort", cutShort, { once: true });
      });
    }
  } finally {
    screen?.close();
  }
}

function oneLine(text: string): string {
  return text.startsWith("{")
    ? `${JSON.stringify(JSON.parse(text))}\n`
    : `${JSON.stringify({ problem: text.trim() })}\n`;
}
