import type { Client } from "pg";
import { formatLsn, parseLsn, type Lsn } from "../replication/lsn.ts";
import { createSlot, dropSlot } from "../replication/slots.ts";

export interface WalEnd {
  /** Every commit before `at` is before this position. */
  readonly end: Lsn;
  /** Time on the primary's clock. */
  readonly at: Date;
  /** True if this standby hasn't received all WAL up to `end`. */
  readonly isLagging: boolean;
}

/**
 * Returns the end of the primary's WAL. A standby may lag, so it reports the position and the time from the primary's last message instead of its own.
 * Undefined if it is a standby without a connection.
 */
export async function endOfWal(client: Client): Promise<WalEnd | undefined> {
  const { rows } = await client.query<{ at: Date; end: string | null; lags: boolean }>(
    `select clock_timestamp() as at, pg_current_wal_flush_lsn() as end, false as lags where not pg_is_in_recovery()
      union all select last_msg_send_time, greatest(latest_end_lsn, own), latest_end_lsn > own
        from pg_stat_wal_receiver, greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) as own
        where status = 'streaming' and latest_end_lsn is not null`,
  );
  const end = parseLsn(rows[0]?.end ?? "");
  return rows[0] === undefined || end === undefined ? undefined : { end, at: rows[0].at, isLagging: rows[0].lags };
}

/** Returns the position from which the slot keeps WAL. Creates the slot again if it has lost WAL. */
export async function ensureSlot(client: Client, name: string): Promise<Lsn> {
  const readSlot = async () => {
    const { rows } = await client.query<{ kept: string | null; status: string | null }>(
      `select restart_lsn::text as kept, wal_status as status from pg_replication_slots where slot_name = '${name}'`,
    );
    return rows[0];
  };
  const found = await readSlot();
  if (found?.status === "lost") await dropSlot(client, name);
  if (found === undefined || found.status === "lost") await createSlot(client, name);
  const kept = parseLsn((await readSlot())?.kept ?? "");
  if (kept === undefined) throw new Error(`the slot ${name} retains no WAL`);
  return kept;
}

/** Lets a standby remove WAL that the primary's archiver has stored. */
export async function advanceSlot(client: Client, name: string, position: Lsn): Promise<void> {
  await client.query(
    `select pg_replication_slot_advance(slot_name, stored)
      from pg_replication_slots, least('${formatLsn(position)}', pg_last_wal_replay_lsn()) as stored
      where slot_name = '${name}' and restart_lsn < stored`,
  );
}

/**
 * True if this server is a standby and the primary's site is among the senders to a target. A primary is never relieved, even while it is fenced: it can't see whether a standby's
 * backup pod works, and only it is sure to have every commit.
 */
export async function isArchivedByPrimary(client: Client, senders: readonly string[]): Promise<boolean> {
  const { rows } = await client.query<{ site: string; own: string }>(
    "select site, current_setting('holdfast.site') as own from holdfast.promotion where pg_is_in_recovery() order by sequence desc limit 1",
  );
  return rows.some(({ site, own }) => site !== own && senders.includes(site));
}

/** True if the slot keeps more WAL than the server allows, so that the next checkpoint invalidates it. */
export async function isOverLimit(client: Client, name: string): Promise<boolean> {
  const { rowCount } = await client.query(
    `select from pg_replication_slots where slot_name = '${name}' and wal_status in ('unreserved', 'lost')`,
  );
  return rowCount !== 0;
}
