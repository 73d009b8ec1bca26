/**
 * Status of a store's backup program. The program and the commands `holdfast backups` and `holdfast restore` communicate through the ConfigMap
 * `<store>-backups` in the application's namespace at each site. Its key `status.json` has a BackupStatus, and `request.json` a BackupRequest.
 */
export interface BackupStatus {
  readonly site: string;
  /** ISO 8601, like all times in this file. */
  readonly at: string;
  readonly targets: readonly ArchiveStatus[];
  readonly restored?: RestoredStatus;
  readonly rehearsal?: RehearsalStatus;
  /** Result of the latest request. */
  readonly answer?: BackupAnswer;
}

/** Status of one target that this site's server is archived to. */
export interface ArchiveStatus {
  readonly target: string;
  /** Set if this site's server is a standby, and the primary's site archives to the same target. */
  readonly relieved?: true;
  /** Every commit before this time is in the target. Absent if there are none yet. */
  readonly archivedUntil?: string;
  /** Why the archive isn't up to date, and since when. */
  readonly problem?: { readonly message: string; readonly since: string };
  /** Progress of the current base backup. */
  readonly taking?: { readonly since: string; readonly receivedBytes: number };
  /** Periods in which every point in time can be restored, oldest first. */
  readonly windows: readonly { readonly from: string; readonly to: string }[];
  /** Periods of databases that the store had before a restore or a rebuild, oldest first. Absent until the current database is known. */
  readonly earlier?: readonly { readonly archive: string; readonly from: string; readonly to: string }[];
  /** Oldest first. */
  readonly backups: readonly BackupSummary[];
}

export interface BackupSummary {
  readonly id: string;
  readonly site: string;
  readonly endedAt: string;
  readonly databaseBytes: number;
  readonly storedBytes: number;
}

/** A server with restored data that runs next to the store. */
export interface RestoredStatus {
  readonly state: "restoring" | "running" | "failed";
  /** Target that the data was restored from. */
  readonly target: string;
  readonly backup?: string;
  /** Restored point in time. Absent if everything in the archive was restored. */
  readonly toTime?: string;
  /** Time of the last restored transaction. */
  readonly lastCommit?: string;
  readonly message?: string;
}

/** Result of the latest automatic test restore. */
export interface RehearsalStatus {
  readonly state: "passed" | "failed";
  readonly at: string;
  readonly target: string;
  readonly backup?: string;
  readonly tookMs?: number;
  readonly tables?: number;
  readonly rows?: number;
  /** Number of tables whose rows were compared with the count at backup time. */
  readonly comparedTables?: number;
  /** Targets that have passed a test at some time. */
  readonly tested?: readonly string[];
  readonly message?: string;
}

export interface BackupRequest {
  readonly id: string;
  readonly kind: "backup" | "restore" | "end-restored" | "rehearse";
  /** The request isn't started after this time, on the cluster's clock. */
  readonly startBy: string;
  /** Point in time to restore. Default: the latest. */
  readonly toTime?: string;
  /** True if the restored data replaces a store whose data is lost at every site. */
  readonly replacesLost?: boolean;
  /** True if the restored data replaces the data of the running store. The site must be primary. */
  readonly inPlace?: boolean;
  /** Target to restore from. Default: the one with the newest data. */
  readonly from?: string;
  /** ID of an earlier database to restore. */
  readonly archive?: string;
}

export interface BackupAnswer {
  readonly id: string;
  readonly state: "accepted" | "done" | "failed";
  readonly message: string;
}
