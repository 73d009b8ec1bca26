import { readFleetBackups } from "../../backups/backup-status.ts";
import { formatBackups, summarizeBackups } from "../../backups/backup-report.ts";
import type { Register } from "../command.ts";
import { addFileArgument, namedFile } from "../../options/file-argument.ts";
import { formatOption } from "../../options/format-option.ts";
import { contextOption, findClusters } from "../../fleet/site-clusters.ts";
import type { Contexts } from "../../fleet/site-clusters.ts";

interface Options {
  readonly file?: string;
  readonly context: Contexts;
  readonly format: "text" | "json";
}

export const register: Register = (command, terminal) => {
  addFileArgument(command)
    .addOption(contextOption())
    .addOption(formatOption())
    .addHelpText(
      "after",
      "\nExit code: 0 every archive is up to date, 1 one is not or a test restore failed, 2 no site responds.",
    )
    .action(async (argument: string | undefined, options: Options) => {
      const found = await findClusters(namedFile(argument, options), options.context);
      const stores = await readFleetBackups(found);
      const silent = stores.flatMap(({ sites }) => sites).map(({ status }) => status === undefined);
      const isHealthy = !silent.includes(true) && summarizeBackups(stores, new Date()).every(({ healthy }) => healthy);
      terminal.exitWith(isHealthy ? 0 : silent.includes(false) ? 1 : 2);
      if (options.format === "json") {
        const report = stores.map(({ store, sites }) => ({
          store,
          sites: sites.map(({ place, ...answer }) => ({ site: place.name, ...answer })),
        }));
        terminal.out(`${JSON.stringify({ fleet: found.fleet.name, stores: report }, undefined, 2)}\n`);
        return;
      }
      terminal.out(formatBackups(stores, new Date()));
    });
};
