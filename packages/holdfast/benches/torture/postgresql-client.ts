import { readFileSync } from "node:fs";
import { compileFunction } from "node:vm";
import pg from "pg";
import type { StoreUrls } from "../store-urls.ts";
import type { Transfer } from "./judge.ts";
import { ACCOUNTS } from "./store-client.ts";
import type { Contents, StoreClient } from "./store-client.ts";

const SCHEMA = `
  drop table if exists torture_write, torture_transfer, torture_account;
  create table torture_write (id bigint primary key, sent_at float8 not null);
  create table torture_transfer (id bigint primary key, source int not null, target int not null, amount int not null);
  create table torture_account (id int primary key, balance bigint not null);
  insert into torture_account select n, 0 from generate_series(0, ${ACCOUNTS - 1}) n`;

const TRANSFER = `
  with transfer as (insert into torture_transfer values ($1, $2, $3, $4) on conflict do nothing returning *)
  update torture_account account
  set balance = balance + case when account.id = transfer.source then -transfer.amount else transfer.amount end
  from transfer where account.id in (transfer.source, transfer.target)`;

type Write = (statement: string, values: readonly unknown[]) => Promise<void>;

/** Writes and reads through the site's two Services, as docs/guide/write-safely.md describes. */
export function openPostgresqlClient(urls: StoreUrls): StoreClient {
  const { write, pool } = loadGuide(urls.readWrite);
  const readWrite = openPool(urls.readWrite);
  const readOnly = openPool(urls.readOnly);
  return {
    prepare: async () => {
      await withClient(urls.readWrite, (client) => client.query(SCHEMA));
    },
    write: (id, sentAt) =>
      write("insert into torture_write (id, sent_at) values ($1, $2) on conflict do nothing", [id, sentAt]),
    transfer: ({ id, source, target, amount }) => write(TRANSFER, [id, source, target, amount]),
    has: async (id) => (await readWrite.query("select from torture_write where id = $1", [id])).rowCount !== 0,
    newestReadOnly: async () =>
      (await readOnly.query<{ max: number | null }>("select max(sent_at) from torture_write")).rows[0]?.max ?? Infinity,
    readAll: () => withClient(urls.readWrite, readAll),
    close: async () => {
      await Promise.all([pool, readWrite, readOnly].map((each) => each.end()));
    },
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
  const page = readFileSync(new URL("../../../../docs/guide/write-safely.md", import.meta.url), "utf8");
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
