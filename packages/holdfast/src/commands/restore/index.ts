import { InvalidArgumentError, Option } from "commander";
import { formatDuration } from "@holdfast/fleet";
import { backedUpStore } from "../../backups/backup-status.ts";
import { parseTimeout } from "../../primary-change/change-options.ts";
import type { Register } from "../command.ts";
import { confirm } from "../../terminal/confirm.ts";
import { addFileArgument, namedFile } from "../../options/file-argument.ts";
import { RESTORE_TIMEOUT_MS, restoreStore, type RestoreOptions } from "../../backups/restore-store.ts";
import { contextOption, findClusters } from "../../fleet/site-clusters.ts";
import type { Contexts } from "../../fleet/site-clusters.ts";

interface Options extends RestoreOptions {
  readonly yes?: boolean;
  readonly file?: string;
  readonly context: Contexts;
}

export const register: Register = (command, terminal) => {
  addFileArgument(command.argument("<store>", "name of a store in the fleet file"))
    .option(
      "--to-time <time>",
      "restore the data as of this time, for example 2026-12-18T14:59:59Z (default: latest archived data)",
      parseTime,
    )
    .option("--site <site>", "site where the restored server runs (default: where the backups are)")
    .option("--from <target>", "backup target to read (default: the one with the newest data)")
    .option("--archive <id>", "restore an earlier database of the store, as listed by `holdfast backups`")
    .addOption(
      new Option("--in-place", "replace the store's data, and set the old data aside").conflicts([
        "site",
        "end",
        "replaceLost",
      ]),
    )
    .option("-y, --yes", "don't ask for confirmation")
    .option("--replace-lost", "replace the data of a store that was lost at all sites")
    .option("--end", "stop the restored server and delete its data")
    .addOption(
      new Option("--timeout <duration>", "how long to wait; a restore that has started continues after the timeout")
        .argParser(parseTimeout)
        .default(RESTORE_TIMEOUT_MS, formatDuration(RESTORE_TIMEOUT_MS)),
    )
    .addOption(contextOption())
    .addHelpText(
      "after",
      "\nBy default, the store keeps running unchanged. The restored server is named STORE-restored and has the same users and passwords.\nExit code: 0 done, 1 failed, 2 no site responds.",
    )
    .action(async (name: string, argument: string | undefined, options: Options) => {
      const { file: _, context, yes, ...restoreOptions } = options;
      const found = await findClusters(namedFile(argument, options), context, (fleet) => backedUpStore(fleet, name));
      const question = `All changes after ${restoreOptions.toTime ?? "the end of the archive"} are undone, and ${name} is down while the data is copied. Type ${name}: `;
      const hint = "Run the command again with --yes.";
      if (restoreOptions.inPlace === true && yes !== true && !(await confirm(question, name, terminal, hint))) {
        terminal.err("Nothing was changed.\n");
        terminal.exitWith(1);
        return;
      }
      await restoreStore(found, name, restoreOptions, terminal);
    });
};

function parseTime(text: string): string {
  const time = new Date(text);
  // Require a time zone, because this machine's often differs from that of the log that the time was copied from.
  if (Number.isNaN(time.getTime()) || !/(?:Z|[+-]\d\d:?\d\d)$/.test(text))
    throw new InvalidArgumentError("Expected a time with its zone, for example 2026-12-18T14:59:59Z.");
  return time.toISOString();
}
