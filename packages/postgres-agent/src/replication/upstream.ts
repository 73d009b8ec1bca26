import { lookup } from "node:dns/promises";
import pg, { type Client } from "pg";
import type { DesiredDatabase } from "../contract.ts";
import { REPLICATOR, SUPERUSER, type AgentConfig } from "../config/config.ts";
import { parseTimelineHistory, type OwnData, type UpstreamData } from "./lineage.ts";
import { parseLsn, type Lsn } from "./lsn.ts";
import { idsIn, promotionsOf, REPLACED } from "../provisioning/prepare.ts";
import { close, connectForReplication, OWN_OPTIONS, type Login } from "../server/session.ts";
import { slotName, type Following } from "../server/settings.ts";
import { createSlot, dropSlot } from "./slots.ts";

type Upstream = Extract<Following, { kind: "upstream" }>;

/** Resolves the upstream's current address. */
export async function resolveUpstream({
  host,
  port,
  name = host,
}: NonNullable<DesiredDatabase["upstream"]>): Promise<Upstream> {
  const { address } = await lookup(host);
  return { kind: "upstream", name, address, port };
}

/** Runs a function with a replication connection to the upstream, and then closes the connection. The signal closes it immediately. */
export async function withUpstream<T>(
  config: AgentConfig,
  upstream: Upstream,
  signal: AbortSignal,
  use: (client: Client) => Promise<T>,
): Promise<T> {
  const client = await connectToUpstream(config, upstream);
  const abort = (): void => close(client);
  signal.addEventListener("abort", abort, { once: true });
  try {
    signal.throwIfAborted();
    return await use(client);
  } finally {
    signal.removeEventListener("abort", abort);
    close(client);
  }
}

async function connectToUpstream(config: AgentConfig, upstream: Upstream): Promise<Client> {
  const login = upstreamLogin(config, upstream);
  const verify = { name: upstream.name, authorities: config.tls.authorities };
  try {
    return await connectForReplication({ ...login, verify });
  } catch (error) {
    // Fall back to a connection without TLS only if the server itself reports that it doesn't support TLS, never if its certificate is invalid.
    if (config.tlsMode !== "allow" || !(error as Error).message.includes("does not support SSL")) throw error;
    return await connectForReplication(login);
  }
}

function upstreamLogin(config: AgentConfig, upstream: Upstream): Login {
  return {
    host: upstream.address,
    port: upstream.port,
    user: REPLICATOR,
    password: config.passwords.replication,
    otherPassword: config.others?.replication,
    database: SUPERUSER,
    name: `${config.nodeName}/agent`,
    options: OWN_OPTIONS,
  };
}

/** Creates this standby's slot at the upstream, or replaces it if it has lost WAL. From then on the upstream keeps WAL for this standby. */
export async function ensureOwnSlot(client: Client, config: AgentConfig): Promise<void> {
  const name = slotName(config.nodeName);
  const { rows } = await client.query<{ wal_status: string | null }>(
    `select wal_status from pg_replication_slots where slot_name = ${pg.escapeLiteral(name)}`,
  );
  const [slot] = rows;
  if (slot !== undefined && slot.wal_status !== "lost") return;
  if (slot !== undefined) await dropSlot(client, name);
  await createSlot(client, name);
}

export async function isInRecovery(client: Client): Promise<boolean> {
  const { rows } = await client.query<{ recovering: boolean }>("select pg_is_in_recovery() as recovering");
  return rows[0]?.recovering !== false;
}

export interface SourceSize {
  readonly bytes: number;
  /** An estimate that errs on the high side. */
  readonly files: number;
}

/** Returns the size of a copy without WAL. */
export async function sizeOfDatabases(client: Client): Promise<SourceSize> {
  const { rows } = await client.query<{ bytes: string; databases: string }>(
    "select sum(pg_database_size(oid))::text as bytes, count(*)::text as databases from pg_database",
  );
  return { bytes: Number(rows[0]?.bytes), files: 500 + 400 * Number(rows[0]?.databases) };
}

/** Reads the upstream's timelines and promotions (lineage.ts). */
export async function examineUpstream(client: Client): Promise<UpstreamData> {
  const { systemIdentifier, timeline, position } = await identify(client);
  const { rows } = await client.query<{ segment_bytes: string; oldest: string | null; site: string | null }>(`
    select (select setting from pg_settings where name = 'wal_segment_size') as segment_bytes,
      current_setting('holdfast.site', true) as site,
      (select min(substr(name, 9)) from pg_ls_waldir() where name ~ '^[0-9A-F]{24}$') as oldest`);
  const walSegmentBytes = Number(rows[0]?.segment_bytes);
  return {
    site: rows[0]?.site ?? "",
    inRecovery: await isInRecovery(client),
    systemIdentifier,
    timeline,
    position,
    history: timeline === 1 ? [] : parseTimelineHistory(await timelineHistory(client, timeline)),
    promotions: await promotionsOf(client),
    replaced: await idsIn(client, REPLACED),
    walSegmentBytes,
    oldestSegment: segmentNumber(rows[0]?.oldest ?? "", walSegmentBytes),
  };
}

/**
 * Reads this server's own timelines and promotions. It uses a replication connection, because only IDENTIFY_SYSTEM returns the current timeline of a server
 * in recovery; `pg_control_recovery()` may return the previous one.
 */
export async function examineOwn(login: Login, position: Lsn, promotionUnrecorded: boolean): Promise<OwnData> {
  const client = await connectForReplication(login);
  try {
    const { systemIdentifier, timeline } = await identify(client);
    const replaced = await idsIn(client, REPLACED);
    return {
      systemIdentifier,
      timeline,
      position,
      promotions: await promotionsOf(client),
      replaced,
      promotionUnrecorded,
    };
  } finally {
    close(client);
  }
}

async function identify(client: Client): Promise<{ systemIdentifier: string; timeline: number; position: Lsn }> {
  const { rows } = await client.query<{ systemid: string; timeline: string; xlogpos: string }>("IDENTIFY_SYSTEM");
  const position = parseLsn(rows[0]?.xlogpos ?? "");
  if (rows[0] === undefined || position === undefined) throw new Error("IDENTIFY_SYSTEM returned no result");
  return { systemIdentifier: rows[0].systemid, timeline: Number(rows[0].timeline), position };
}

/** Returns PostgreSQL's history file of a timeline. Rejects if the server doesn't have it. */
export async function timelineHistory(client: Client, timeline: number): Promise<string> {
  const { rows } = await client.query<{ content: string | Buffer }>(`TIMELINE_HISTORY ${timeline}`);
  return rows[0]?.content.toString() ?? "?";
}

/** Returns the segment number from the name of a WAL file. After the timeline, the name has the number of the 4 GiB block and of the segment in it. */
function segmentNumber(name: string, segmentBytes: number): bigint {
  const perLog = 0x1_0000_0000n / BigInt(segmentBytes);
  return BigInt(`0x${name.slice(0, 8)}`) * perLog + BigInt(`0x${name.slice(8)}`);
}
