import type { Client } from "pg";
import { formatLsn, parseLsn, type Lsn } from "../lsn.ts";
import { createSlot, dropSlot } from "../slots.ts";
import type { BackupPlan } from "./plan.ts";

/** Returns the end of the server's WAL and the time on its clock. Undefined if it is a standby without a connection, because it may lack commits. */
export async function endOfWal(client: Client): Promise<{ readonly end: Lsn; readonly at: Date } | undefined> {
  const { rows } = await client.query<{ at: Date; end: string | null }>(
    `select clock_timestamp() as at, case when not pg_is_in_recovery() then pg_current_wal_flush_lsn()
      when exists (select from pg_stat_wal_receiver) then greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) end as end`,
  );
  const end = parseLsn(rows[0]?.end ?? "");
  return rows[0] === undefined || end === undefined ? undefined : { end, at: rows[0].at };
}

/** Returns the position from which the slot keeps WAL. Creates the slot again if it has lost WAL. */
export async function ensureSlot(client: Client, name: string): Promise<Lsn> {
  const look = async () => {
    const { rows } = await client.query<{ kept: string | null; status: string | null }>(
      `select restart_lsn::text as kept, wal_status as status from pg_replication_slots where slot_name = '${name}'`,
    );
    return rows[0];
  };
  const found = await look();
  if (found?.status === "lost") await dropSlot(client, name);
  if (found === undefined || found.status === "lost") await createSlot(client, name);
  const kept = parseLsn((await look())?.kept ?? "");
  if (kept === undefined) throw new Error(`the slot ${name} retains no WAL`);
  return kept;
}

/** Lets the server remove WAL that another site's archiver has stored. */
export async function advanceSlot(client: Client, name: string, position: Lsn): Promise<void> {
  await client.query(
    `select pg_replication_slot_advance(slot_name, least('${formatLsn(position)}', pg_current_wal_flush_lsn())) from pg_replication_slots
      where slot_name = '${name}' and restart_lsn < '${formatLsn(position)}'`,
  );
}

/** True if a standby archives in place of this primary. A standby at the site of the target itself doesn't count. */
export async function isRelieved(client: Client, { sites }: BackupPlan, target: string): Promise<boolean> {
  const { rows } = await client.query<{ name: string }>(
    "select application_name as name from pg_stat_replication where not pg_is_in_recovery()",
  );
  return rows.some(({ name }) => name !== target && sites.includes(name));
}

/** True if the slot keeps more WAL than the server allows, so that the next checkpoint invalidates it. */
export async function isOverLimit(client: Client, name: string): Promise<boolean> {
  const { rowCount } = await client.query(
    `select from pg_replication_slots where slot_name = '${name}' and wal_status in ('unreserved', 'lost')`,
  );
  return rowCount !== 0;
}
