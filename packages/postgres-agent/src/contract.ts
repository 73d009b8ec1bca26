/**
 * The agent's API: JSON over HTTPS on its own port, with `Authorization: Bearer <agent-token>`.
 *   GET /v1/state    -> DatabaseState
 *   PUT /v1/desired  DesiredDatabase -> 202 DatabaseState   (idempotent)
 *   GET /livez       -> 200 while the agent runs (no token)
 *   GET /readyz      -> 200 when the server responds to queries in the desired role (no token)
 * The agent never chooses a role itself. After a restart it starts the server in the last desired role. A primary starts fenced
 * (read-only) until the controller sends the role again.
 */
export interface DesiredDatabase {
  readonly role: "primary" | "standby" | "fenced";
  /** Increases with every election. The agent refuses a lower term than it has seen with 409. */
  readonly term: number;
  /**
   * Revision of the lease that this role follows from. Within a term, the agent refuses a lower revision with 409. Otherwise a controller that was
   * paused before sending could undo a newer request. Default: 0.
   */
  readonly revision?: number;
  /** For a primary: until when it may accept writes. Absent: until the next request. */
  readonly writable?: WritableUntil;
  /** For a standby: address of the primary, and the name that its certificate must have. `name` defaults to `host`. */
  readonly upstream?: { readonly host: string; readonly port: number; readonly name?: string };
  /**
   * For a primary: standbys that must all flush a commit before it is acknowledged. Names are site names (`application_name`). For a fenced server:
   * the list that applies if it becomes writable again.
   */
  readonly syncStandbys: readonly string[];
  /** For a primary: standbys that may replicate. Each has a physical replication slot `holdfast_<name>`. */
  readonly standbys: readonly string[];
  /**
   * For a primary without data: true if it may create a new, empty database. By default only in term 0 or 1. In a later term the store has held data, so
   * an empty folder means that the disk was lost.
   */
  readonly initialize?: boolean;
}

/**
 * Expiry of the site lease, as a time on the agent's own monotonic clock, so that network delay can't extend it. When it passes, the agent fences the
 * server, even if the controller is down. A time on another clock, from before a restart of the agent, is refused with 409.
 */
export interface WritableUntil {
  readonly clock: string;
  readonly untilMs: number;
}

export interface DatabaseState {
  readonly role: "primary" | "standby" | "fenced" | "starting" | "cloning" | "stopped";
  readonly term: number;
  /** Revision of the latest accepted request. */
  readonly revision: number;
  /** Latest revision that is completely applied: its settings are in effect in every server process, and no older action is running. */
  readonly settledRevision: number;
  /** The agent's monotonic clock when it responded. `id` changes with every start of the agent. */
  readonly clock: { readonly id: string; readonly nowMs: number };
  /** Free space on the data volume. Absent if the system doesn't report it. */
  readonly freeBytes?: number;
  /** True after a graceful shutdown of the pod. Its server has stopped, and its standbys have received all WAL. */
  readonly leaving?: boolean;
  /** True while restored data replaces the data of this primary. If another site took over, it would undo the restore. */
  readonly restoring?: boolean;
  /**
   * Folders on the data volume with data of a former primary that no other server has. The agent never deletes them; an operator must.
   */
  readonly setAside?: readonly string[];
  /** Value of the key `rotation` in the mounted Secrets, once the server accepts all of their logins. */
  readonly rotation?: string;
  /** Certificate and trusted authorities that the server uses. Absent while it doesn't respond. */
  readonly certificate?: CertificateState;
  /** Why the role isn't the desired one yet; empty if it is. */
  readonly reason: string;
  readonly systemIdentifier?: string;
  readonly timeline?: number;
  /**
   * End of the flushed WAL (`pg_lsn` as text). Absent while it isn't known for certain, for example while the server replays its own WAL after a restart.
   */
  readonly position?: string;
  readonly replayPosition?: string;
  /** For a standby: true while it streams from its upstream. */
  readonly streaming?: boolean;
  /** Standbys that commits wait for, as currently in effect on the server. */
  readonly syncStandbys: readonly string[];
  readonly replicas: readonly ReplicaState[];
  /** For a primary: client transactions that have been open for at least a second. Fencing aborts them. */
  readonly transactions?: readonly OpenTransaction[];
  /** Progress while the role is "cloning". */
  readonly clone?: { readonly receivedBytes: number; readonly totalBytes?: number };
}

/** Describes a certificate without secrets. */
export interface CertificateState {
  /** Digest of the server's certificate. */
  readonly id: string;
  /** Digest of the certificate authorities that this server trusts. */
  readonly authorities: string;
  /** ISO 8601. */
  readonly expiresAt: string;
  /** ISO 8601. From then on, operators are warned about the expiry. */
  readonly renewBy: string;
}

/** An open transaction. Its statements are left out because they may contain data. */
export interface OpenTransaction {
  readonly pid: number;
  /** The client's `application_name`. May be empty. */
  readonly application: string;
  readonly openMs: number;
}

/** One row of pg_stat_replication. */
export interface ReplicaState {
  readonly name: string;
  readonly state: string;
  readonly syncState: "async" | "potential" | "sync" | "quorum";
  readonly flushPosition?: string;
  readonly replayPosition?: string;
  readonly lagBytes?: number;
  /** When the standby sent its last reply, on the standby's clock. */
  readonly replyTime?: string;
}
