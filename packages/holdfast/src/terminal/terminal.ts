import type { Colors } from "picocolors/types";
import pc from "picocolors";

/** A command's output streams, their terminal settings, and the exit code. */
export interface Terminal {
  out(text: string): void;
  err(text: string): void;
  /** Colours for each stream; plain text if it isn't a terminal, or if the user disabled them. */
  readonly outColors: Colors;
  readonly errColors: Colors;
  /** Whether stdout and stderr are terminals, so that progress may be redrawn. */
  readonly interactive: boolean;
  /** Maximum width of text on each stream; Infinity for files. */
  readonly columns: number;
  readonly errColumns: number;
  exitWith(code: ExitCode): void;
  readonly exitCode: ExitCode;
}

/** 0: success · 1: done, with errors found (or the requested state isn't reached) · 2: the command failed. */
export type ExitCode = 0 | 1 | 2;

export function processTerminal(): Terminal {
  let exitCode: ExitCode = 0;
  for (const stream of [process.stdout, process.stderr]) {
    // `holdfast schema | head` closes the pipe early, which isn't an error.
    stream.on("error", (error: NodeJS.ErrnoException) => {
      if (error.code === "EPIPE") process.exit(exitCode);
      // For example, a full disk. The output is lost, so the command has failed.
      if (stream === process.stdout)
        process.stderr.write(`error[output-unwritable]: cannot write the output: ${error.message}\n`);
      process.exit(2);
    });
  }
  return {
    out: (text) => process.stdout.write(text),
    err: (text) => process.stderr.write(text),
    outColors: pc.createColors(wantsColor(process.stdout)),
    errColors: pc.createColors(wantsColor(process.stderr)),
    interactive: process.stdout.isTTY && process.stderr.isTTY && process.env["TERM"] !== "dumb",
    get columns() {
      return columnsOf(process.stdout);
    },
    get errColumns() {
      return columnsOf(process.stderr);
    },
    exitWith: (code) => (exitCode = code),
    get exitCode() {
      return exitCode;
    },
  };
}

/** Minimum width that still fits names and paths. */
const COLUMNS_MIN = 60;

/** COLUMNS (POSIX) overrides the terminal's width. The width is read each time, because a window can change. */
function columnsOf(stream: NodeJS.WriteStream): number {
  const configured = /^[1-9]\d{0,4}$/.exec(process.env["COLUMNS"] ?? "")?.[0];
  const columns = configured === undefined ? (stream.isTTY ? stream.columns : Infinity) : Number(configured);
  return Math.max(COLUMNS_MIN, columns);
}

/** https://no-color.org and https://force-color.org */
function wantsColor(stream: NodeJS.WriteStream): boolean {
  if (process.env["NO_COLOR"]) return false;
  if (process.env["FORCE_COLOR"]) return process.env["FORCE_COLOR"] !== "0";
  return stream.isTTY && process.env["TERM"] !== "dumb";
}
