import pg, { type Client } from "pg";
import { SUPERUSER, type AgentConfig } from "../config/config.ts";
import { prepareDocumentdb } from "./documentdb.ts";
import { ownLogin } from "./prepare.ts";
import { close, connect } from "../server/session.ts";

const { escapeIdentifier, escapeLiteral } = pg;
const STATEMENT_MS = 60_000;

/** Creates the application's database, and applies the limits and extensions from the fleet file. Idempotent. */
export async function prepareApplicationDatabase(client: Client, config: AgentConfig, major: number): Promise<void> {
  const { database, owner, options } = config;
  const { rows } = await client.query<{ limit: number }>(
    "select datconnlimit as limit from pg_database where datname = $1",
    [database],
  );
  if (rows.length === 0) {
    const { locale } = options;
    // Sorting must not depend on the machine's C library, or an index could be invalid at another site. ICU is part of the server.
    const sorted =
      locale === undefined ? "" : `template template0 locale_provider icu icu_locale ${escapeLiteral(locale)}`;
    await run(client, `create database ${escapeIdentifier(database)} owner ${escapeIdentifier(owner)} ${sorted}`);
  }
  // Limit the database instead of max_connections, which needs a restart and must never be lower on a standby.
  if (rows[0]?.limit !== options.connections)
    await run(client, `alter database ${escapeIdentifier(database)} connection limit ${options.connections}`);

  const inside = await connect({ ...ownLogin(config), database });
  try {
    // The owner may have dropped it.
    if (options.extensions.length > 0) await run(inside, "create schema if not exists public");
    for (const extension of options.extensions)
      await run(inside, `create extension if not exists ${escapeIdentifier(extension)} schema public`);
    if (options.documentdb === true) await prepareDocumentdb((text) => run(inside, text), owner);
    if (major >= 17) await guardCommits(inside);
  } finally {
    close(inside);
  }
}

/**
 * Creates a login trigger that resets `synchronous_commit`. If that is `off` or `local`, a failover loses acknowledged writes. The owner of a role or
 * database may set it, and PostgreSQL can't forbid that. The same applies to `client_min_messages`, which can hide the warning about an
 * unreplicated commit. `SET` within a session still works.
 */
async function guardCommits(client: Client): Promise<void> {
  await run(
    client,
    `begin;
    create schema if not exists holdfast;
    create or replace function holdfast.guard_commits() returns event_trigger language plpgsql set search_path = pg_catalog as $$
      begin
        if session_user <> '${SUPERUSER}' and current_setting('synchronous_commit') not in ('on', 'remote_apply') then
          perform set_config('synchronous_commit', 'on', false);
        end if;
        if current_setting('client_min_messages') = 'error' then
          perform set_config('client_min_messages', 'warning', false);
        end if;
      end $$;
    do $$ begin
      if not exists (select from pg_event_trigger where evtname = 'holdfast_guard_commits') then
        create event trigger holdfast_guard_commits on login execute function holdfast.guard_commits();
        alter event trigger holdfast_guard_commits enable always;
      end if;
    end $$;
    commit`,
  );
}

async function run(client: Client, text: string): Promise<void> {
  await client.query({ text, query_timeout: STATEMENT_MS } as pg.QueryConfig);
}
