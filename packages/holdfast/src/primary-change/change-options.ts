import { InvalidArgumentError, Option } from "commander";
import type { Command } from "commander";
import { formatDuration, parseDurationMs } from "@holdfast/fleet";
import { addFileArgument } from "../options/file-argument.ts";
import { formatOption } from "../options/format-option.ts";
import { contextOption } from "../fleet/site-clusters.ts";
import type { Contexts } from "../fleet/site-clusters.ts";
import { userName } from "../options/user-name.ts";

/** Options that `switchover` and `failover` share. */
export interface ChangeOptions {
  readonly to: string;
  readonly file?: string;
  readonly reason?: string;
  readonly timeout: number;
  readonly context: Contexts;
  readonly format: "text" | "json";
}

const TIMEOUT_MS = 60_000;

export function addChangeOptions(command: Command): Command {
  return addFileArgument(command.argument("<store>", "name of a store in the fleet file"))
    .usage("<store> [file] --to <site> [options]")
    .requiredOption("--to <site>", "site that becomes primary (required)")
    .option("--reason <text>", "reason, recorded with the change")
    .addOption(
      new Option("--timeout <duration>", "how long to wait for the new primary")
        .argParser(parseTimeout)
        .default(TIMEOUT_MS, formatDuration(TIMEOUT_MS)),
    )
    .addOption(contextOption())
    .addOption(formatOption())
    .addHelpText("after", "\nExit code: 0 done, 1 refused or failed, with the reason, 2 no site responds.");
}

/** Recorded with the change, for later investigations. */
export function recordedReason(reason: string | undefined): string {
  const who = `requested by ${userName()}`;
  return reason === undefined || reason === "" ? who : `${reason.slice(0, 500)} (${who})`;
}

export function parseTimeout(text: string): number {
  const ms = parseDurationMs(text);
  if (ms === undefined || ms === 0) throw new InvalidArgumentError("Expected a duration, for example 60s.");
  return ms;
}
