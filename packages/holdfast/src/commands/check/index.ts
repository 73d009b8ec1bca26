import { InvalidArgumentError, Option } from "commander";
import { openFindings } from "@holdfast/check/check-report";
import type { CheckReport } from "@holdfast/check/check-report";
import type { Register } from "../command.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import { checkFile } from "./check-file.ts";
import { formats } from "./format.ts";
import type { Format } from "./format.ts";
import { refuseOverwriting, writeReport } from "./report-file.ts";
import { lastLine, textReport } from "./text-report.ts";
import { DEFAULT_FILE } from "../../options/default-file.ts";

interface Options {
  readonly format: Format;
  readonly out?: string;
  readonly quiet?: true;
  readonly against?: string;
  readonly order: number;
}

/** Maximum cut set size. Each increase takes ten times as long, and larger results are too long to read. */
const LARGEST_ORDER = 4;

export const register: Register = (command, terminal) => {
  command
    .argument("[file]", "fleet file, YAML or JSON", DEFAULT_FILE)
    .addOption(
      new Option("--format <format>", "output format; sarif for code scanning, junit for pipelines, html for reading")
        .choices(formats)
        .default("text"),
    )
    .option("--out <file>", "write the report to this file")
    .option("--quiet", "text format: print only errors and the summary")
    .option(
      "--against <old>",
      "compare with this older fleet file: what gets better or worse, and which changes can't be made in place",
    )
    .option("--order <number>", "list all combinations of up to this many failures that cause an outage", order, 2)
    .addHelpText(
      "after",
      "\nExit code: 0 no errors, 1 errors in the design, 2 the file can't be used.\nRules: docs/reference/rules.md. JSON format: docs/reference/check-json.md",
    )
    .action(async (file: string, options: Options) => {
      if (options.out !== undefined)
        refuseOverwriting(options.out, [file, ...(options.against === undefined ? [] : [options.against])]);
      const report = await checkOrReport(file, options, terminal);
      terminal.exitWith(openFindings(report).some(({ severity }) => severity === "error") ? 1 : 0);
      const text = await render(report, options, terminal);
      if (options.out === undefined) {
        terminal.out(text);
        return;
      }
      writeReport(options.out, text);
      terminal.out(`${lastLine(report, terminal.outColors)}; the report is in ${options.out}\n`);
    });
};

/** If the file can't be used, reportError prints the problems: as JSON on stdout, and as text on stderr for the other formats. */
async function checkOrReport(file: string, options: Options, terminal: Terminal): Promise<CheckReport> {
  try {
    return await checkFile(file, options);
  } catch (error) {
    const { unusableReport, problemsOf } = await import("./unusable-report.ts");
    const { out, format } = options;
    const unusable = problemsOf(error, file);
    const isPrinted = out === undefined && (format === "text" || format === "json");
    if (unusable !== undefined && !isPrinted) {
      const text = await unusableReport(unusable, format);
      if (out === undefined) terminal.out(text);
      else writeReport(out, text);
    }
    throw error;
  }
}

/** Loads rarely used formats on demand, because editors run `check` on every save. */
async function render(report: CheckReport, { format, quiet, out }: Options, terminal: Terminal): Promise<string> {
  switch (format) {
    case "text":
      return textReport(report, {
        quiet: quiet === true,
        ...(out === undefined
          ? { colors: terminal.outColors, columns: terminal.columns }
          : { colors: await noColors(), columns: Infinity }),
      });
    case "json":
      return (await import("./json-report.ts")).jsonReport(report);
    case "sarif": {
      const { checkSarif } = await import("@holdfast/check/check-report/sarif");
      const { uriOf } = await import("./file-uri.ts");
      return checkSarif(report, (file) => uriOf(file, process.cwd()));
    }
    case "junit":
      return (await import("@holdfast/check/check-report/junit")).checkJunit(report);
    case "html":
      return (await import("@holdfast/check/check-report/html")).checkHtml(report);
  }
}

async function noColors() {
  const { default: pc } = await import("picocolors");
  return pc.createColors(false);
}

function order(text: string): number {
  const number = Number(text);
  if (!Number.isInteger(number) || number < 1 || number > LARGEST_ORDER)
    throw new InvalidArgumentError(`expected a whole number from 1 to ${LARGEST_ORDER}.`);
  return number;
}
