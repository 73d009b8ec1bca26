import { requestChange, storeAt } from "../../primary-change/request-change.ts";
import { addChangeOptions, recordedReason } from "../../primary-change/change-options.ts";
import type { ChangeOptions } from "../../primary-change/change-options.ts";
import type { Register } from "../command.ts";
import { namedFile } from "../../options/file-argument.ts";
import { printChange } from "../../primary-change/print-change.ts";
import { findClusters } from "../../fleet/site-clusters.ts";

export const register: Register = (command, terminal) => {
  addChangeOptions(command)
    .option("--force", "abort open transactions instead of waiting up to 10 s for them")
    .action(async (store: string, argument: string | undefined, options: ChangeOptions & { force?: boolean }) => {
      const { to, reason, timeout, context, format, force = false } = options;
      const found = await findClusters(namedFile(argument, options), context, ({ stores }) =>
        storeAt(stores, store, to),
      );
      const change = {
        store,
        kind: "switchover",
        to,
        reason: recordedReason(reason),
        timeoutMs: timeout,
        force,
      } as const;
      const report = await requestChange(found, change, (line) => {
        if (format === "text") terminal.err(`  ${line}\n`);
      });
      printChange(report, format, terminal);
    });
};
