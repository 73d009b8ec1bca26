import type { Client } from "pg";
import type { AgentConfig } from "../config/config.ts";
import { messageOf } from "../log.ts";
import type { BackupPlan } from "./plan.ts";
import { listTables, valueOf } from "./row-counts.ts";
import type { Restored } from "./tool.ts";

export interface Reading {
  readonly tables: number;
  readonly rows: number;
}

/**
 * Verifies all data of a restored server. It reads every page, so that PostgreSQL checks its checksum, and every row. It also compares every B-tree index with
 * its table. Rejects at the first error.
 */
export async function verifyAllData({ connect }: Pick<Restored, "connect">): Promise<Reading> {
  const first = await connect();
  const { rows: databases } = await first
    .query<{ name: string }>("select datname as name from pg_database where datallowconn and not datistemplate")
    .finally(() => first.end());
  let tables = 0;
  let rows = 0;
  for (const { name } of databases) {
    const client = await connect(name);
    try {
      for (const table of (await listTables(client)).values()) {
        tables += 1;
        // Also reads values that are stored separately (TOAST). A cast to text could run a function of the application as superuser.
        rows += Number(await valueOf(client, `select count(textin(record_out(each.*))) from only ${table} each`));
      }
      await callExtension(client, "pg_prewarm", READ_PAGES);
      await callExtension(client, "amcheck", CHECK_INDEXES);
    } catch (error) {
      throw new Error(`the database ${name}: ${messageOf(error)}`, { cause: error });
    } finally {
      await client.end();
    }
  }
  return { tables, rows };
}

const READ_PAGES = `pg_prewarm(oid::regclass, 'buffer'::text, 'main'::text, null::bigint, null::bigint) from pg_class
  where relkind in ('r', 'm', 'i', 't', 'S') and relpersistence = 'p'`;
const CHECK_INDEXES = `bt_index_check(c.oid::regclass, true) from pg_index i join pg_class c on c.oid = i.indexrelid
  join pg_am a on a.oid = c.relam where a.amname = 'btree' and c.relkind = 'i' and c.relpersistence = 'p' and i.indisvalid`;

/** Does nothing if the server doesn't have the extension. */
async function callExtension(client: Client, extension: string, call: string): Promise<void> {
  if ((await valueOf(client, `select name from pg_available_extensions where name = '${extension}'`)) === "") return;
  await client.query(`create extension if not exists ${extension} schema pg_catalog`);
  const schema = await valueOf(
    client,
    `select extnamespace::regnamespace from pg_extension where extname = '${extension}'`,
  );
  await client.query(`select ${schema}.${call}`);
}

/** Runs the queries of the fleet file as the application. Rejects at the first unexpected answer. */
export async function runChecks(
  { connect }: Pick<Restored, "connect">,
  { database, owner }: AgentConfig,
  checks: NonNullable<BackupPlan["checks"]>,
): Promise<void> {
  const client = await connect(database, owner);
  try {
    await client.query("set statement_timeout = '10min'");
    for (const { query, expect } of checks) {
      const answer = await valueOf(client, query).catch((error: unknown) => {
        throw new Error(`the query "${query}" failed: ${messageOf(error)}`, { cause: error });
      });
      // PostgreSQL prints booleans as t and f.
      const expected = typeof expect === "boolean" ? String(expect).charAt(0) : String(expect);
      if (answer !== expected)
        throw new Error(`the query "${query}" returned "${answer.slice(0, 80)}" instead of "${expected}"`);
    }
  } finally {
    await client.end();
  }
}
