import type { Client } from "pg";
import { REPLICATOR, SUPERUSER } from "../config/config.ts";
import type { OpenTransaction, ReplicaState } from "../contract.ts";
import { latest, parseLsn, type Lsn } from "../replication/lsn.ts";

/** State of a server that responds to queries. */
export interface Snapshot {
  readonly inRecovery: boolean;
  /** Identifies the postgresql.conf that is in effect (settings.ts). */
  readonly settingsRevision: string;
  readonly systemIdentifier: string;
  readonly timeline: number;
  /** End of the flushed WAL. In recovery it is absent until the server has replayed all WAL on disk. */
  readonly position?: Lsn;
  readonly replayPosition?: Lsn;
  readonly streaming: boolean;
  readonly receiving: boolean;
  /** Number of client sessions, without those of the agent, operators and standbys. */
  readonly applicationSessions: number;
  /** Value of `synchronous_standby_names`. */
  readonly syncStandbyNames: string;
  readonly replicas: readonly ReplicaState[];
  readonly transactions: readonly OpenTransaction[];
}

interface Row {
  readonly in_recovery: boolean;
  readonly revision: string | null;
  readonly system_identifier: string;
  readonly flushed: string | null;
  readonly writing_timeline: number | null;
  readonly received: string | null;
  readonly replayed: string | null;
  readonly recovered_timeline: number;
  readonly receiver_status: string | null;
  readonly receiver_timeline: number | null;
  readonly receiving: boolean;
  readonly application_sessions: number;
  readonly startup_waits: boolean | null;
  readonly sync_names: string;
  readonly replicas: readonly ReplicaRow[];
  readonly transactions: readonly OpenTransaction[];
}

interface ReplicaRow {
  readonly name: string;
  readonly state: string;
  readonly sync_state: ReplicaState["syncState"];
  readonly flushed: string | null;
  readonly replayed: string | null;
  readonly lag: number | null;
  readonly replied: string | null;
}

/** Condition for rows of pg_stat_activity. */
const IS_APPLICATION_SESSION = `backend_type in ('client backend', 'walsender') and usename not in ('${SUPERUSER}', '${REPLICATOR}')`;

const QUERY = `
with activity as materialized (select backend_type, wait_event, usename, pid, application_name,
    (extract(epoch from clock_timestamp() - xact_start) * 1000)::bigint as open_ms from pg_stat_activity)
select recovering as in_recovery,
  current_setting('holdfast.revision', true) as revision,
  (select system_identifier::text from pg_control_system()) as system_identifier,
  case when not recovering then pg_current_wal_flush_lsn()::text end as flushed,
  case when not recovering then ('x' || left(pg_walfile_name(pg_current_wal_insert_lsn()), 8))::bit(32)::int end as writing_timeline,
  pg_last_wal_receive_lsn()::text as received,
  pg_last_wal_replay_lsn()::text as replayed,
  greatest((select min_recovery_end_timeline from pg_control_recovery()), (select timeline_id from pg_control_checkpoint())) as recovered_timeline,
  receiver.status as receiver_status,
  receiver.received_tli as receiver_timeline,
  exists (select from activity where backend_type = 'walreceiver') as receiving,
  (select count(*)::int from activity where ${IS_APPLICATION_SESSION}) as application_sessions,
  (select wait_event in ('RecoveryWalStream', 'RecoveryRetrieveRetryInterval') from activity where backend_type = 'startup') as startup_waits,
  current_setting('synchronous_standby_names') as sync_names,
  (select coalesce(json_agg(json_build_object('name', application_name, 'state', state, 'sync_state', sync_state,
      'flushed', flush_lsn::text, 'replayed', replay_lsn::text, 'replied', reply_time::text,
      'lag', case when not recovering then pg_wal_lsn_diff(pg_current_wal_flush_lsn(), flush_lsn) end) order by application_name), '[]')
    from pg_stat_replication where state <> 'startup' and usename = '${REPLICATOR}') as replicas,
  (select coalesce(json_agg(json_build_object('pid', pid, 'application', application_name, 'openMs', open_ms) order by open_ms desc), '[]')
    from activity where backend_type = 'client backend' and open_ms >= 1000 and not recovering) as transactions
from (select pg_is_in_recovery() as recovering) as server
left join pg_stat_wal_receiver as receiver on true`;

/**
 * Reads the server's state. `readAll`: true if an earlier call showed that the server has replayed all its WAL on disk since its start. Before that, the
 * reported position would be too low, and a server with more acknowledged commits could lose an election.
 */
export async function observe(client: Client, readAll: boolean): Promise<{ snapshot: Snapshot; readAll: boolean }> {
  // A named query is planned only once per connection. Planning takes longer than running it.
  const result = await client.query<Row>({ name: "observe", text: QUERY });
  const [row] = result.rows;
  if (row === undefined) throw new Error("the server returned no rows");
  // The server contacts its upstream, or waits to retry, only after it has replayed its own WAL.
  const isPositionKnown = readAll || !row.in_recovery || row.startup_waits === true || row.received !== null;
  const received = lsn(row.received);
  const replayed = lsn(row.replayed);
  const position = row.in_recovery ? (isPositionKnown ? latest(received, replayed) : undefined) : lsn(row.flushed);
  const snapshot: Snapshot = {
    inRecovery: row.in_recovery,
    settingsRevision: row.revision ?? "",
    systemIdentifier: row.system_identifier,
    timeline: row.writing_timeline ?? Math.max(row.recovered_timeline, row.receiver_timeline ?? 0),
    ...(position === undefined ? {} : { position }),
    ...(replayed === undefined || !row.in_recovery ? {} : { replayPosition: replayed }),
    streaming: row.receiver_status === "streaming",
    receiving: row.receiving,
    applicationSessions: row.application_sessions,
    syncStandbyNames: row.sync_names,
    replicas: row.replicas.map(toReplica),
    transactions: row.transactions,
  };
  return { snapshot, readAll: isPositionKnown };
}

/** Ends the application's sessions. Otherwise they could keep reading stale data, and long queries could delay a promotion. */
export async function endApplicationSessions(client: Client): Promise<void> {
  // A promotion also waits for the process that copies logical slots, which may be waiting for the lost primary.
  await client.query(
    `select pg_terminate_backend(pid) from pg_stat_activity where ${IS_APPLICATION_SESSION} or backend_type = 'slotsync worker'`,
  );
}

function toReplica(row: ReplicaRow): ReplicaState {
  return {
    name: row.name,
    state: row.state,
    syncState: row.sync_state,
    ...(row.flushed === null ? {} : { flushPosition: row.flushed }),
    ...(row.replayed === null ? {} : { replayPosition: row.replayed }),
    ...(row.lag === null ? {} : { lagBytes: Math.max(0, row.lag) }),
    ...(row.replied === null ? {} : { replyTime: row.replied }),
  };
}

function lsn(text: string | null): Lsn | undefined {
  return text === null ? undefined : parseLsn(text);
}
