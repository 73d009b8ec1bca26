import type { Command } from "commander";
import { HoldfastError } from "@holdfast/fleet/base";

/** The fleet file argument of commands for running fleets: optional, and named the same way everywhere. */
export function addFileArgument(command: Command): Command {
  return command
    .argument("[file]", "fleet file (default: holdfast.yaml, or that of the running lab)")
    .option("--file <file>", "same as the argument");
}

export function namedFile(argument: string | undefined, options: { readonly file?: string }): string | undefined {
  if (argument === undefined || options.file === undefined || argument === options.file)
    return argument ?? options.file;
  const message = `two fleet files were specified: ${argument}, and ${options.file} with --file`;
  throw new HoldfastError([{ code: "usage", message, hint: "Specify only one of them." }]);
}
