import type { Backup, Store } from "@holdfast/fleet";
import type { DesignRule, Violation } from "../rule.ts";

/**
 * holdfast takes the backups of its own PostgreSQL servers. Without this rule, missing backups of other databases would be noticed only when they
 * are needed.
 */
export const backupTaken: DesignRule = {
  id: "backup-taken",
  severity: "warning",
  requirements: ["R83", "R97", "R98"],
  asks: "Every configured backup is taken and sent to every target: by holdfast, by a database operator, or by your own job.",
  why: "If backups are configured but never taken, there is nothing to restore.",
  *check({ backups, stores }) {
    for (const [index, backup] of backups.entries()) {
      const store = stores.find((one) => one.name === backup.store);
      if (store?.engine === "mongodb") yield byOperator(store, index);
      else if (store !== undefined) yield* unsupported(backup, index);
    }
  },
};

function byOperator({ name }: Store, index: number): Violation {
  return {
    path: ["backups", index, "store"],
    message: `holdfast takes no backups of MongoDB: ${name} has backups only if its operator or your own job takes them`,
    hint: `Deploy ${name} with its operator, or schedule mongodump. \`holdfast render\` writes instructions for both: databases/README.md, and "Take backups" in the runbook. Then suppress this finding, and name your backup tool in the reason.`,
  };
}

function* unsupported({ store, external }: Backup, index: number): Iterable<Violation> {
  for (const [position, { name, kind }] of external.entries()) {
    if (kind === "s3" || kind === "azure-blob") continue;
    yield {
      path: ["backups", index, "external", position, "kind"],
      message: `holdfast can't send backups of ${store} to ${name}: it supports only S3 and Azure Blob Storage`,
      hint: "Use a storage service with one of these protocols, or copy the sites' backup volumes there. Then suppress this finding, and describe your solution in the reason.",
    };
  }
}
