import pg, { type Client } from "pg";
import { slotName } from "../server/settings.ts";

const { escapeLiteral } = pg;

/**
 * Creates a physical slot for each of these standbys, and drops the slots of others, which would retain WAL for no reason. A slot in use is kept: the
 * controller of that standby's site will change its upstream.
 */
export async function keepSlots(client: Client, standbys: readonly string[]): Promise<void> {
  const wanted = standbys.map(slotName);
  const { rows } = await client.query<{ name: string; active: boolean }>(
    "select slot_name as name, active from pg_replication_slots where slot_type = 'physical' and slot_name like 'holdfast\\_%'",
  );
  for (const { name, active } of rows) {
    if (!active && !wanted.includes(name)) await dropSlot(client, name);
  }
  for (const name of wanted) {
    if (!rows.some((row) => row.name === name)) await createSlot(client, name);
  }
}

/** Drops the logical slots that a standby still has from its time as primary. PostgreSQL doesn't copy the primary's slots over them. */
export async function dropOwnLogicalSlots(client: Client): Promise<void> {
  await client.query(
    "select pg_drop_replication_slot(slot_name) from pg_replication_slots where failover and not synced and not active",
  );
}

const BACKUP_PREFIX = "backup_";

/** Returns the name of the slot that keeps WAL until it is archived in a backup target. */
export function backupSlotName(target: string): string {
  return `${BACKUP_PREFIX}${target.replaceAll("-", "_")}`.slice(0, 63);
}

/** Drops the slots of backup targets that were removed from the fleet file. */
export async function keepBackupSlots(client: Client, targets: readonly string[]): Promise<void> {
  const { rows } = await client.query<{ name: string }>(
    `select slot_name as name from pg_replication_slots where not active and slot_type = 'physical' and slot_name like 'backup\\_%'`,
  );
  const wanted = targets.map(backupSlotName);
  for (const { name } of rows) if (!wanted.includes(name)) await dropSlot(client, name);
}

/** Creates a slot that keeps WAL from now on. Does nothing if another session has just created it. */
export async function createSlot(client: Client, name: string): Promise<void> {
  await unlessCode("42710", client.query(`select pg_create_physical_replication_slot(${escapeLiteral(name)}, true)`));
}

/**
 * Creates a standby's slot as a copy of another slot, so that it retains the same WAL. Does nothing if the primary has already created it (`keepSlots`). That
 * is safe, because the cloned data includes the older WAL.
 */
export async function copySlot(client: Client, from: string, to: string): Promise<void> {
  await unlessCode(
    "42710",
    client.query(`select pg_copy_physical_replication_slot(${escapeLiteral(from)}, ${escapeLiteral(to)}, false)`),
  );
}

/** Drops a slot. Does nothing if it doesn't exist. */
export async function dropSlot(client: Client, name: string): Promise<void> {
  await unlessCode("42704", client.query(`select pg_drop_replication_slot(${escapeLiteral(name)})`));
}

async function unlessCode(code: string, query: Promise<unknown>): Promise<void> {
  await query.catch((error: unknown) => {
    if ((error as { code?: string }).code !== code) throw error;
  });
}

export interface HeldWal {
  readonly slot: string;
  /** Size of the WAL that the server keeps only for this slot. */
  readonly bytes: number;
}

/** A slot that retains less than this isn't dropped, because the server keeps as much WAL anyway. */
const HELD_BYTES_MIN = 48 * 1024 * 1024;

/** Returns the slots to drop to free `missingBytes`. Chooses those that retain the most WAL, and as few as possible. */
export function slotsToDrop(slots: readonly HeldWal[], missingBytes: number): readonly HeldWal[] {
  const largest = slots.filter(({ bytes }) => bytes >= HELD_BYTES_MIN).sort((a, b) => b.bytes - a.bytes);
  const [most] = largest;
  // All slots share one log, so dropping a slot frees only WAL that the next slot doesn't need.
  const count = largest.findIndex((_, n) => (most?.bytes ?? 0) - (largest[n + 1]?.bytes ?? 0) >= missingBytes);
  return count < 0 ? largest : largest.slice(0, count + 1);
}

/**
 * Frees space on a primary's volume by dropping replication slots, even if they are in use. A standby can be cloned again, but a full disk would stop the whole
 * store. Returns the dropped slots.
 */
export async function releaseWal(client: Client, missingBytes: number): Promise<readonly HeldWal[]> {
  const { rows } = await client.query<{ slot: string; bytes: string }>(
    `select slot_name as slot, pg_wal_lsn_diff(pg_current_wal_lsn(), restart_lsn)::text as bytes
      from pg_replication_slots where restart_lsn is not null`,
  );
  const dropped = slotsToDrop(
    rows.map(({ slot, bytes }) => ({ slot, bytes: Number(bytes) })),
    missingBytes,
  );
  for (const { slot } of dropped) {
    await client.query(
      `select pg_terminate_backend(active_pid, 1000) from pg_replication_slots
        where slot_name = ${escapeLiteral(slot)} and active_pid is not null`,
    );
    // If a standby has just reconnected, its slot can't be dropped yet. The next attempt follows one second later.
    await unlessCode("55006", dropSlot(client, slot));
  }
  return dropped;
}
