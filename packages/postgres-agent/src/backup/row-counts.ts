import type { Client } from "pg";

/**
 * Number of rows in the application's tables at backup time. The application keeps writing during the count, so only rows count that were committed before
 * `position` and that no transaction has deleted, updated or locked. A restore up to `position` must have at least as many.
 */
export interface RowCounts {
  readonly position: string;
  /** The key is the table's OID, because `backup.json` isn't encrypted and must not contain names. */
  readonly tables: Readonly<Record<string, number>>;
}

/** A table is skipped if its count takes longer, because the count holds a lock that delays changes of the schema. */
const TABLE_WITHIN_MS = 5_000;
const ALL_WITHIN_MS = 60_000;

export async function countRows(client: Client): Promise<RowCounts> {
  const deadline = performance.now() + ALL_WITHIN_MS;
  await client.query(`set statement_timeout = ${TABLE_WITHIN_MS}; set max_parallel_workers_per_gather = 0`);
  const tables = await listTables(client);
  // The order matters: all transactions before `oldest` must have ended before `position`.
  const oldest = await valueOf(client, "select pg_snapshot_xmin(pg_current_snapshot())");
  const position = await valueOf(
    client,
    "select case when pg_is_in_recovery() then pg_last_wal_replay_lsn() else pg_current_wal_insert_lsn() end",
  );
  const counts: Record<string, number> = {};
  for (const [oid, name] of tables) {
    if (performance.now() > deadline) break;
    const unchanged = `tableoid = ${oid} and xmax = '0' and age(xmin) > age('${oldest}'::xid8::xid)`;
    const count = Number(await valueOf(client, `select count(*) from only ${name} where ${unchanged}`).catch(() => 0));
    if (count > 0) counts[oid] = count;
  }
  return { position, tables: counts };
}

/** Checks a server that has replayed WAL up to the position of the counts. Returns the number of compared tables. */
export async function compareRows(client: Client, { tables }: RowCounts): Promise<number> {
  const names = await listTables(client);
  for (const [oid, expected] of Object.entries(tables)) {
    const name = names.get(oid);
    const found = name === undefined ? 0 : Number(await valueOf(client, `select count(*) from only ${name}`));
    if (found < expected)
      throw new Error(`the table ${name ?? oid} has ${found} rows, but had ${expected} at backup time`);
  }
  return Object.keys(tables).length;
}

/** Returns the quoted names of the tables that a backup contains and the user may read, by OID, smallest first. */
export async function listTables(client: Client): Promise<ReadonlyMap<string, string>> {
  const { rows } = await client.query<{ oid: string; name: string }>(
    `select c.oid::text, format('%I.%I', nspname, relname) as name from pg_class c join pg_namespace n on n.oid = relnamespace
      where relkind in ('r', 'm') and relispopulated and relpersistence = 'p' and has_table_privilege(c.oid, 'select')
        and nspname not in ('pg_catalog', 'information_schema') order by relpages`,
  );
  return new Map(rows.map(({ oid, name }) => [oid, name]));
}

/** Returns the first value of the first row as PostgreSQL prints it. Returns an empty text for NULL and if there is no row. */
export async function valueOf(client: Client, text: string): Promise<string> {
  const query = { text, rowMode: "array", types: { getTypeParser: () => String }, query_timeout: 86_400_000 } as const;
  return (await client.query<(string | null)[]>(query)).rows[0]?.[0] ?? "";
}
