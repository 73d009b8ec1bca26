import type { Client } from "pg";
import { REPLICATOR, SUPERUSER, type AgentConfig } from "../config/config.ts";
import { ensureLogins, ensureRole } from "./logins.ts";
import { OWN_OPTIONS, type Login } from "../server/session.ts";

/** Marks restored data that may replace the lost data of a store. Only an operator can request this (replacement.ts). */
export const REPLACEMENT_MARK = "holdfast.replacement";

/** IDs of the databases that this one has replaced (lineage.ts). */
export const REPLACED = "holdfast.replaced";

/**
 * Offers restored data to the store's server. The data gets a new database ID, which is returned, and so a new archive. The old archive can then still restore
 * the changes that were undone. `inPlaceOf`: ID of the running database to replace, followed by those that it has replaced, because a site that is offline may
 * still have one of them. Without it, only lost data is replaced.
 */
export async function offerReplacement(
  client: Client,
  site: string,
  inPlaceOf: readonly string[] = [],
): Promise<string | undefined> {
  const [original] = await promotionsOf(client);
  await client.query(`begin;
    create table ${REPLACEMENT_MARK} (id uuid);
    create table if not exists ${REPLACED} (id uuid);
    grant select on ${REPLACEMENT_MARK}, ${REPLACED} to ${REPLICATOR};
    delete from holdfast.promotion`);
  if (inPlaceOf.length > 0) await client.query(`insert into ${REPLACEMENT_MARK} values ($1)`, [inPlaceOf[0]]);
  await client.query(`insert into ${REPLACED} select unnest($1::uuid[])`, [[original, ...inPlaceOf]]);
  await recordPromotion(client, 0, site, 0);
  await client.query("commit");
  return (await promotionsOf(client))[0];
}

/**
 * Creates or updates the roles, records and access rights of a primary, including passwords that changed in a Secret. Idempotent.
 */
export async function prepareDatabase(client: Client, config: AgentConfig): Promise<void> {
  // The restored data has replaced the lost data, so the mark is no longer needed.
  await client.query(`drop table if exists ${REPLACEMENT_MARK}`);
  await ensureLogins(client, config);
  await ensureRole(client, SUPERUSER, "LOGIN", config.passwords.superuser);
  await ensureRole(client, REPLICATOR, "LOGIN REPLICATION", config.passwords.replication);
  await client.query(`
    create schema if not exists holdfast;
    create table if not exists holdfast.promotion (
      sequence bigint generated always as identity primary key,
      id uuid not null default gen_random_uuid(),
      term bigint not null, site text not null, timeline int not null, at timestamptz not null default now());
    grant usage on schema holdfast to ${REPLICATOR};
    grant select on holdfast.promotion to ${REPLICATOR};
    grant execute on function pg_ls_waldir() to ${REPLICATOR};
    -- For backups: pg_stat_wal_receiver shows how far a standby lags.
    grant pg_read_all_stats to ${REPLICATOR};
    -- For pg_rewind. The role can copy the same files with BASE_BACKUP.
    grant execute on function pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), pg_read_binary_file(text),
      pg_read_binary_file(text, bigint, bigint, boolean) to ${REPLICATOR}`);
}

/** Records a promotion, or the creation of the database, with a unique ID (lineage.ts). */
export async function recordPromotion(client: Client, term: number, site: string, timeline: number): Promise<void> {
  await client.query("insert into holdfast.promotion (term, site, timeline) values ($1, $2, $3)", [
    term,
    site,
    timeline,
  ]);
}

/** Returns the IDs of all promotions, oldest first. Returns none if the table doesn't exist yet. */
export async function promotionsOf(client: Client): Promise<readonly string[]> {
  return await idsIn(client, "holdfast.promotion", "sequence");
}

/** Returns the IDs in one of holdfast's tables. Returns none if it doesn't exist. */
export async function idsIn(client: Client, table: string, order = "id"): Promise<readonly string[]> {
  // No query parameters, because replication connections support only the simple protocol.
  const exists = await client.query<{ exists: boolean }>(`select to_regclass('${table}') is not null as exists`);
  if (exists.rows[0]?.exists !== true) return [];
  const { rows } = await client.query<{ id: string }>(`select id from ${table} order by ${order}`);
  return rows.map(({ id }) => id);
}

/** Returns the login for the agent's own sessions. Their commits don't wait for standbys. */
export function ownLogin(config: AgentConfig): Login {
  return {
    host: config.listenAddress,
    port: config.postgresPort,
    user: SUPERUSER,
    password: config.passwords.superuser,
    otherPassword: config.others?.superuser,
    database: SUPERUSER,
    name: "holdfast-agent",
    options: `${OWN_OPTIONS} -c synchronous_commit=local`,
    // A busy server is slow, and each canceled login would add to its load.
    timeoutMs: 5_000,
  };
}
