import { readFileSync } from "node:fs";
import { compileFunction } from "node:vm";
import pg from "pg";
import type { StoreUrls } from "../store-urls.ts";
import type { Transfer, Writer } from "./judge.ts";
import { ACCOUNTS } from "./store-client.ts";
import type { Contents, StoreClient } from "./store-client.ts";

/** Only `torture_key` has unique IDs. The other tables accept duplicates, so a write that takes effect twice is visible. */
const SCHEMA = `
  drop table if exists torture_key, torture_write, torture_transfer, torture_account;
  create table torture_key (id bigint primary key);
  create table torture_write (id bigint not null, sent_at float8 not null);
  create index on torture_write (id);
  create table torture_transfer (id bigint not null, source int not null, target int not null, amount int not null);
  create table torture_account (id int primary key, balance bigint not null);
  insert into torture_account select n, 0 from generate_series(0, ${ACCOUNTS - 1}) n;
  create or replace function torture_report(id bigint) returns bigint language plpgsql as $$ begin
    raise notice 'writer % % %', id, current_setting('holdfast.site'), left(pg_walfile_name(pg_current_wal_lsn()), 8);
    return id;
  end $$`;

/** Returns a row for the first attempt only. Each attempt reports its server in a notice, because the guide's `write` returns no rows. */
const KEY = "insert into torture_key values (torture_report($1)) on conflict do nothing returning id";

const WRITE_WITH_KEY = `with key as (${KEY}) insert into torture_write select id, $2 from key`;
const WRITE_WITHOUT_KEY = "insert into torture_write values (torture_report($1), $2)";

const TRANSFER = `
  with key as (${KEY}), transfer as (insert into torture_transfer select id, $2, $3, $4 from key returning *)
  update torture_account account
  set balance = balance + case when account.id = transfer.source then -transfer.amount else transfer.amount end
  from transfer where account.id in (transfer.source, transfer.target)`;

type Write = (statement: string, values: readonly unknown[], options?: { readonly withinMs: number }) => Promise<void>;

const NO_RETRY = { withinMs: -Infinity };

/** Writes and reads through the site's two Services, as docs/guide/write-safely.md describes. */
export function openPostgresqlClient(urls: StoreUrls): StoreClient {
  const { write, pool } = loadGuide(urls.readWrite);
  const readWrite = openPool(urls.readWrite);
  const readOnly = openPool(urls.readOnly);
  const writeAndReport = reportWriters(pool, write);
  return {
    prepare: async () => {
      await withClient(urls.readWrite, (client) => client.query(SCHEMA));
    },
    write: (id, sentAt) =>
      id % 2 === 0
        ? writeAndReport(WRITE_WITH_KEY, [id, sentAt])
        : writeAndReport(WRITE_WITHOUT_KEY, [id, sentAt], NO_RETRY),
    transfer: ({ id, source, target, amount }) => writeAndReport(TRANSFER, [id, source, target, amount]),
    has: async (id) => (await readWrite.query("select from torture_write where id = $1", [id])).rowCount !== 0,
    newestReadOnly: async () =>
      (await readOnly.query<{ max: number | null }>("select max(sent_at) from torture_write")).rows[0]?.max ??
      undefined,
    readAll: () => withClient(urls.readWrite, readAll),
    close: async () => {
      await Promise.all([pool, readWrite, readOnly].map((each) => each.end()));
    },
  };
}

/** Returns a `write` that resolves with the server of its last attempt. The first value must be the write's ID. */
function reportWriters(pool: pg.Pool, write: Write): (...parameters: Parameters<Write>) => Promise<Writer> {
  const writers = new Map<unknown, Writer>();
  pool.on("connect", (client) =>
    client.on("notice", ({ message = "" }) => {
      const [word, id, site = "", timeline = ""] = message.split(" ");
      if (word === "writer") writers.set(Number(id), { site, timeline: parseInt(timeline, 16) });
    }),
  );
  return async (statement, values, options) => {
    const [id] = values;
    try {
      await write(statement, values, options);
      const writer = writers.get(id);
      if (writer === undefined) throw new Error(`no server reported write ${String(id)}`);
      return writer;
    } finally {
      writers.delete(id);
    }
  };
}

function openPool(connectionString: string): pg.Pool {
  const pool = new pg.Pool({ connectionString, connectionTimeoutMillis: 2000, query_timeout: 5000, max: 2 });
  pool.on("error", () => undefined);
  pool.on("connect", (client) => client.on("error", () => undefined));
  return pool;
}

/** Loads the sample code from the guide, so that it is tested too. */
function loadGuide(connectionString: string): { readonly write: Write; readonly pool: pg.Pool } {
  const page = readFileSync(new URL("../../../docs/guide/write-safely.md", import.meta.url), "utf8");
  const code = /```js\nimport pg from "pg";\n([^]*?)```/.exec(page)?.[1];
  if (code === undefined) throw new Error("docs/guide/write-safely.md has no code for node-postgres any more");
  const open = compileFunction(`${code.replaceAll("export ", "")}\nreturn { write, pool };`, [
    "pg",
    "connectionString",
  ]) as (driver: typeof pg, connectionString: string) => { write: Write; pool: pg.Pool };
  return open(pg, connectionString);
}

async function readAll(client: pg.Client): Promise<Contents> {
  await client.query("begin isolation level repeatable read");
  const stored = await client.query<{ id: number }>("select id::int from torture_write");
  const transfers = await client.query<Transfer>("select id::int, source, target, amount from torture_transfer");
  const accounts = await client.query<{ balance: number }>("select balance::int from torture_account order by id");
  return { stored: stored.rows, transfers: transfers.rows, balances: accounts.rows.map(({ balance }) => balance) };
}

/** For steps before and after the faults, which must not fail because the machine is busy. */
async function withClient<T>(connectionString: string, work: (client: pg.Client) => Promise<T>): Promise<T> {
  const client = new pg.Client({ connectionString, connectionTimeoutMillis: 60_000 });
  client.on("error", () => undefined);
  await client.connect();
  try {
    return await work(client);
  } finally {
    await client.end();
  }
}
