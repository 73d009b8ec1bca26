import { Option } from "commander";
import { formatDuration } from "@holdfast/fleet";
import { HoldfastError } from "@holdfast/fleet/base";
import {
  sendBackupRequest,
  backedUpStore,
  noBackupStatus,
  placesWithBackups,
  readSiteBackups,
} from "../../backups/backup-status.ts";
import { parseTimeout } from "../../primary-change/change-options.ts";
import type { Register } from "../command.ts";
import { addFileArgument, namedFile } from "../../options/file-argument.ts";
import { contextOption, findClusters } from "../../fleet/site-clusters.ts";
import type { Contexts } from "../../fleet/site-clusters.ts";

interface Options {
  readonly file?: string;
  readonly timeout: number;
  readonly context: Contexts;
}

const TIMEOUT_MS = 3_600_000;

export const register: Register = (command, terminal) => {
  addFileArgument(command.argument("<store>", "name of a store in the fleet file"))
    .addOption(
      new Option("--timeout <duration>", "how long to wait; a backup that has started continues after the timeout")
        .argParser(parseTimeout)
        .default(TIMEOUT_MS, formatDuration(TIMEOUT_MS)),
    )
    .addOption(contextOption())
    .addHelpText("after", "\nTakes a backup for each target. Exit code: 0 done, 1 failed, 2 no site responds.")
    .action(async (name: string, argument: string | undefined, { timeout, context, ...options }: Options) => {
      const found = await findClusters(namedFile(argument, options), context, (fleet) => backedUpStore(fleet, name));
      const store = backedUpStore(found.fleet, name);
      const reports = await readSiteBackups(name, placesWithBackups(found.fleet, store, found.places));
      const takers = reports.filter(({ status }) => status?.targets.some(({ relieved }) => relieved !== true));
      if (takers.length === 0)
        throw reports.some(({ status }) => status) ? noBackupSiteError(name) : noBackupStatus(reports);
      const ends = await Promise.all(
        takers.map(async ({ place }) => {
          terminal.err(`  ${place.name}: taking a backup\n`);
          const { answer } = await sendBackupRequest(place, name, { kind: "backup" }, timeout);
          terminal.out(`${place.name}: ${answer.message}\n`);
          return answer.state;
        }),
      );
      terminal.exitWith(ends.includes("failed") ? 1 : 0);
    });
};

function noBackupSiteError(store: string): HoldfastError {
  const message = `no site can take a backup of ${store}`;
  return new HoldfastError([{ code: "backup-missing", message, hint: "Check `holdfast backups` for the reason." }]);
}
