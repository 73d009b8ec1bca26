import { readFileSync } from "node:fs";
import type { Collection } from "mongodb";
import pg from "pg";
import type { StoreConfiguration } from "./configuration.ts";

/** A store of entries. Each write adds an entry with the name of its site. */
export interface Store {
  readonly name: string;
  read(): Promise<Entries>;
  write(site: string): Promise<void>;
}

export interface Entries {
  readonly count: number;
  readonly lastSite?: string;
}

/** Opens a connection for each request, so that none survives a failover. */
const TIMEOUT_MS = 3000;
const TABLE = "holdfast_stand_in";

export function openStore({ name, engine, variable }: StoreConfiguration): Store {
  const uri = variable === undefined ? undefined : process.env[variable];
  if (uri === undefined) {
    const missing = (): Promise<never> =>
      Promise.reject(new Error(`there is no ${engine === "mongodb" ? "mongod" : "server"} in this lab`));
    return { name, read: missing, write: missing };
  }
  return engine === "postgresql" ? postgresqlStore(name, uri) : mongodbStore(name, uri);
}

function postgresqlStore(name: string, connectionString: string): Store {
  const query = async (text: string, values: readonly string[] = []): Promise<readonly Entries[]> => {
    const { PGSSLROOTCERT: authority } = process.env;
    const client = new pg.Client({
      connectionString,
      ...(authority === undefined ? {} : { ssl: { ca: readFileSync(authority) } }),
      connectionTimeoutMillis: TIMEOUT_MS,
      query_timeout: TIMEOUT_MS,
      application_name: "holdfast-stand-in",
    });
    // If a connection breaks later, its query fails.
    client.on("error", () => undefined);
    try {
      await client.connect();
      return (await client.query<Entries>(text, [...values])).rows;
    } finally {
      void client.end().catch(() => undefined);
    }
  };
  return {
    name,
    read: async () => {
      const entries = `select count(*)::int as count, (array_agg(site order by id desc))[1] as "lastSite" from ${TABLE}`;
      const [row = { count: 0 }] = await query(entries).catch(ifTableIsMissing(() => []));
      return row;
    },
    write: async (site) => {
      const insert = (): Promise<unknown> => query(`insert into ${TABLE} (site) values ($1)`, [site]);
      const create = `create table if not exists ${TABLE} (id bigserial primary key, site text not null, at timestamptz not null default now())`;
      await insert().catch(ifTableIsMissing(() => query(create).then(insert)));
    },
  };
}

const UNDEFINED_TABLE = "42P01";

function ifTableIsMissing<T>(act: () => T): (error: unknown) => T {
  return (error) => {
    if ((error as { readonly code?: string }).code === UNDEFINED_TABLE) return act();
    throw error;
  };
}

function mongodbStore(name: string, uri: string): Store {
  const use = async <T>(act: (entries: Collection) => Promise<T>): Promise<T> => {
    const { MongoClient } = await import("mongodb");
    const client = new MongoClient(uri, { serverSelectionTimeoutMS: TIMEOUT_MS, socketTimeoutMS: TIMEOUT_MS });
    try {
      return await act(client.db().collection(TABLE));
    } finally {
      void client.close().catch(() => undefined);
    }
  };
  return {
    name,
    read: () =>
      use(async (entries) => {
        const [last] = await entries.find().sort({ _id: -1 }).limit(1).toArray();
        const count = await entries.countDocuments();
        return { count, ...(last === undefined ? {} : { lastSite: String(last["site"]) }) };
      }),
    write: (site) => use((entries) => entries.insertOne({ site, at: new Date() })).then(() => undefined),
  };
}
