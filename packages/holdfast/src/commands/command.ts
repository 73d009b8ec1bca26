import type { Command } from "commander";
import type { Terminal } from "../terminal/terminal.ts";

/**
 * A command is a folder `commands/<name>/` whose `index.ts` exports `register`, and a line in commands.ts:
 *
 *   export const register: Register = (command, terminal) => {
 *     command.argument("<file>", "fleet file").addOption(formatOption()).action(async (file: string, options: Options) => {
 *       const { fleet } = await loadFleet(file); // fleet-file.ts: throws a HoldfastError with every problem of the file
 *       terminal.out("..."); // stdout: the result
 *       terminal.err("..."); // stderr: progress
 *       terminal.exitWith(1); // default 0; run.ts sets 2 for errors
 *     });
 *   };
 *
 * report-error.ts prints all thrown errors: a HoldfastError with the source line of each problem,
 * anything else as `unexpected`; both end in exit code 2. With `--format json` the problems go to stdout as JSON.
 * Subcommands are `command.command("kill <site>")` inside `register`. Only the invoked command's folder is imported, so
 * one command's dependencies don't slow down the others.
 */
export type Register = (command: Command, terminal: Terminal) => void;

export interface CommandEntry {
  /** Also the name of the command's folder. */
  readonly name: string;
  /** One-line summary for `holdfast help`. */
  readonly summary: string;
  readonly load: () => Promise<{ readonly register: Register }>;
}
