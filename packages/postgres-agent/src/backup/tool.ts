import type { Client } from "pg";
import type { ArchiveStatus } from "./contract.ts";

/**
 * Takes and restores the backups of this site's server. Commands, metrics, test restores and the restore in place use only this port, so another tool, such as
 * pgBackRest, can replace archive-tool.ts. Its conformance suite is tests/end-to-end/backup-tool.conformance.ts.
 */
export interface BackupTool {
  readonly status: readonly ArchiveStatus[];
  /** Archives WAL, takes backups on schedule and deletes expired ones, until the signal aborts. Never rejects. */
  run(signal: AbortSignal): Promise<void>;
  /** Takes a base backup. Resolves with the names of the targets that have it. */
  takeNow(signal: AbortSignal): Promise<readonly string[]>;
  /** Starts a server with restored data. Throws NothingToRestore if no backup matches the request. */
  restore(options: RestoreOptions): Promise<Restored>;
}

export interface RestoreOptions {
  /** Point in time to restore. Default: everything in the archive. */
  readonly moment?: Date | undefined;
  /** Name of the target. Default: the one with the newest data. */
  readonly from?: string | undefined;
  /** ID of the archived database. Default: the one that the store had at that time. */
  readonly archive?: string | undefined;
  /** A test restore compares row counts, and fails instead of using an older backup. */
  readonly isRehearsal?: boolean;
  /** Data folder, which is created. While the server replays WAL, there is a second folder next to it. */
  readonly folder: string;
  readonly port: number;
  readonly onExit?: () => void;
  readonly signal: AbortSignal;
}

/** A server with restored data that accepts reads and writes. It isn't connected to the store's other servers. */
export interface Restored {
  readonly target: string;
  readonly backup: string;
  /** Connects as superuser by default. */
  readonly connect: (database?: string, user?: string) => Promise<Client>;
  readonly stop: () => Promise<void>;
  readonly lastCommit: Date | undefined;
  /** Number of tables whose rows were compared with the count at backup time. */
  readonly comparedTables: number;
  /** Why the data may be older than requested. */
  readonly warning?: string | undefined;
}

/** There is no backup to restore. In a new fleet this isn't a failure. */
export class NothingToRestore extends Error {}
