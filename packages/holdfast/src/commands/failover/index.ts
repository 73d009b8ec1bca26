import { requestChange, storeAt } from "../../primary-change/request-change.ts";
import { addChangeOptions, recordedReason } from "../../primary-change/change-options.ts";
import type { ChangeOptions } from "../../primary-change/change-options.ts";
import type { Register } from "../command.ts";
import { namedFile } from "../../options/file-argument.ts";
import { printChange } from "../../primary-change/print-change.ts";
import { findClusters } from "../../fleet/site-clusters.ts";

interface Options extends ChangeOptions {
  readonly acceptDataLoss?: boolean;
  readonly beyondRpo?: boolean;
}

/** Without consent, the request is sent anyway: the site refuses it and reports what would be lost. */
export const register: Register = (command, terminal) => {
  addChangeOptions(command)
    .option("--accept-data-loss", "lose writes that the old primary acknowledged but this site doesn't have")
    .option("--beyond-rpo", "allow it even if the loss exceeds objectives.rpo")
    .addHelpText("after", "\nWithout --accept-data-loss, the command changes nothing and prints what would be lost.")
    .action(async (store: string, argument: string | undefined, options: Options) => {
      const { to, reason, timeout, context, format, acceptDataLoss = false, beyondRpo = false } = options;
      const found = await findClusters(namedFile(argument, options), context, ({ stores }) =>
        storeAt(stores, store, to),
      );
      const consent = { acceptDataLoss, beyondRpo };
      const change = { store, kind: "failover", to, reason: recordedReason(reason), timeoutMs: timeout } as const;
      const report = await requestChange(found, { ...change, ...consent }, (line) => {
        if (format === "text") terminal.err(`  ${line}\n`);
      });
      printChange(report, format, terminal);
    });
};
