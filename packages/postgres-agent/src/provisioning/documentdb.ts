import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";
import type { AgentConfig } from "../config/config.ts";
import { makeEmptyFolder, type Owner } from "../storage/files.ts";
import { cursorFileLimitMb } from "../storage/volume.ts";

const { escapeIdentifier } = pg;

/** Libraries of the DocumentDB extension, which executes MongoDB commands. They arrive through a gateway (packages/mongodb-gateway). */
export const DOCUMENTDB_LIBRARIES = ["pg_cron", "pg_documentdb_core", "pg_documentdb"] as const;

/** Within the data folder. Base backups exclude folders with this prefix. pg_rewind, which fails on a socket, does so only below the top level. */
const SOCKET_FOLDER = "base/pgsql_tmp_socket";
/** Relative to the server's working folder, because the absolute path may be too long for a socket. */
const SEEN_FROM_SERVER = `/proc/self/cwd/${SOCKET_FOLDER}`;

/** The extension connects to its own server, through a socket in this folder. */
export function documentdbSocket(folder: string, port: number): Readonly<Record<string, string>> {
  return { unix_socket_directories: folder, "documentdb.localhost_connection_string": `host=${folder} port=${port}` };
}

export function documentdbSettings(
  database: string,
  port: number,
  volumeBytes: number,
): Readonly<Record<string, string | number>> {
  return {
    ...documentdbSocket(SEEN_FROM_SERVER, port),
    "cron.database_name": database,
    // Otherwise each job keeps the address of the server that created it, and none runs after a failover.
    "cron.use_background_workers": "on",
    "cron.log_run": "off",
    max_worker_processes: 24,
    // As in MongoDB. The job that deletes old cursor files reads this, so it can't be a setting of the gateway's sessions.
    "documentdb.defaultCursorExpiryTimeLimitSeconds": 600,
    "documentdb.maxCursorIntermediateFileSizeMB": cursorFileLimitMb(volumeBytes),
    // No limit: the extension keeps counting the files of failed queries, and would refuse all cursors after 5,000 of them.
    "documentdb.maxCursorFileCount": 0,
  };
}

/**
 * The extension creates collections as the requesting user, and indexes as a superuser, both without a password. Only the server's own account
 * can access the socket, and that account can read all data anyway.
 */
export function documentdbAccess({ database }: AgentConfig, admitsApplication: boolean): string {
  return `local  "${database}"  all  ${admitsApplication ? "trust" : "reject"}`;
}

export async function makeSocketFolder(data: string, owner: Owner | undefined): Promise<void> {
  await makeEmptyFolder(join(data, SOCKET_FOLDER), owner);
}

/** Within the data folder. Has a file with the remaining results of each open cursor over a sorted or aggregated query. */
export const CURSOR_FOLDER = "pg_documentdb_cursor_files";

/** Time for canceled queries to end. */
const CANCEL_MS = 200;

/** Ends all cursors that have a file. `client` must be connected to the application's database. */
export async function deleteCursorFiles(client: pg.Client): Promise<void> {
  await client.query("select documentdb_api_internal.cursor_directory_cleanup(0)");
  // A deleted file keeps growing until its query ends. Cancel after the deletion, so that no such query is missed.
  const { rowCount } = await client.query(`select pg_cancel_backend(pid) from pg_stat_activity
    where application_name = 'mongodb-gateway' and state = 'active' and query like '%cursor_first_page%'`);
  if (rowCount !== 0) await sleep(CANCEL_MS);
}

/** Creates the extension and the gateway's functions in the application's database. Idempotent. */
export async function prepareDocumentdb(run: (text: string) => Promise<unknown>, owner: string): Promise<void> {
  const role = escapeIdentifier(owner);
  await run("create extension if not exists documentdb schema public cascade");
  await run(`begin;
    -- Scheduled jobs run as this user. Pin its search_path, so that the database's owner can't shadow pg_catalog.
    alter role current_user set search_path = public;
    grant documentdb_admin_role to ${role};
    create schema if not exists holdfast;
    create table if not exists holdfast.mongodb_writes (
      session bytea primary key, number bigint not null, answer bytea, at timestamptz not null default now()
    ) with (fillfactor = 50);
    ${WRITE}
    grant usage on schema holdfast to ${role};
    grant select, insert, update, delete on holdfast.mongodb_writes to ${role};
    select cron.schedule('holdfast-mongodb-writes', '*/10 * * * *',
      $$delete from holdfast.mongodb_writes where at < now() - interval '1 hour'$$);
    commit`);
}

/**
 * Executes a write of a MongoDB client exactly once, and returns its result. The result is stored in the same transaction, so that a retry returns it
 * instead of writing again, even after a failover. Clients number the writes of a session, so only the last result is kept.
 * - If the same write arrives twice at once, the second waits for the row lock of the first.
 * - A retry updates the row, so that its commit waits for the standby as well: the first commit may not have reached it.
 * - `commit` records that a transaction was committed. `settle` returns null for one that wasn't, and uses up its number, so that it can't be committed later.
 */
const WRITE = `create or replace function holdfast.mongodb_write(
    in_session bytea, in_number bigint, kind text, db text, command bytea, documents bytea) returns bytea language plpgsql as $$
  declare
    result bytea;
    latest bigint;
  begin
    insert into holdfast.mongodb_writes as w (session, number) values (in_session, in_number)
      on conflict (session) do update set number = excluded.number, answer = null, at = now() where w.number < excluded.number;
    if not found then
      update holdfast.mongodb_writes set at = clock_timestamp() where session = in_session returning number, answer into latest, result;
      if latest > in_number then
        raise exception 'write % of this session is older than its last one, %', in_number, latest using errcode = 'HF225';
      end if;
      return result;
    end if;
    case kind
      when 'insert' then select p_result::bytea into result from documentdb_api.insert(db, command, documents);
      when 'update' then select p_result::bytea into result from documentdb_api.update(db, command, documents);
      when 'delete' then select p_result::bytea into result from documentdb_api.delete(db, command, documents);
      when 'findandmodify' then select p_result::bytea into result from documentdb_api.find_and_modify(db, command);
      when 'commit' then result := command;
      when 'settle' then return null;
    end case;
    update holdfast.mongodb_writes set answer = result where session = in_session;
    return result;
  end $$;`;
