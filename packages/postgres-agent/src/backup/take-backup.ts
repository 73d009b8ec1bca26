import { PassThrough, type Readable } from "node:stream";
import type { Client } from "pg";
import { receiveArchive, type ArchiveOptions, type WalPoint } from "../replication/base-backup/receive.ts";
import { formatLsn, latest, type Lsn } from "../replication/lsn.ts";
import { sizeOfDatabases } from "../replication/upstream.ts";
import type { BaseBackup } from "./archive.ts";
import type { RowCounts } from "./row-counts.ts";
import { endOfWal } from "./source-server.ts";
import { seal, sealStream, suffixFor, type Keys } from "./sealing.ts";
import { sha256 } from "./targets/signature.ts";
import type { BackupTarget } from "./targets/target.ts";

/** Backups are stored in parts of this size. Each part is a single request that can be retried. */
const PART_BYTES = 32 * 1024 * 1024;

export interface TakeBackup {
  readonly site: string;
  readonly target: BackupTarget;
  readonly keys: Keys;
  readonly options: ArchiveOptions;
  readonly progress: (receivedBytes: number) => void;
  /** Resolves when the target has all WAL up to a position. */
  readonly walArchived: (position: Lsn) => Promise<void>;
  readonly countRows: () => Promise<RowCounts | undefined>;
  readonly signal: AbortSignal;
}

/** Copies a server's database into a target. The description is written last and marks the backup as complete. */
export async function takeBackup(client: Client, wanted: TakeBackup): Promise<BaseBackup> {
  const { target, site, signal } = wanted;
  const startedAt = await timeOf(client);
  // Two sites may send a backup to the same target at the same time.
  const id = `${startedAt.toISOString().replace(/[-:]/g, "")}-${site}`;
  try {
    return await copy(client, wanted, id, startedAt);
  } catch (error) {
    // Otherwise repeated attempts would fill the target. Retention deletes what is left.
    await removeAll(target, `base/${id}/`, signal).catch(() => undefined);
    throw error;
  }
}

async function removeAll(target: BackupTarget, prefix: string, signal: AbortSignal): Promise<void> {
  if (target.remove === undefined) return;
  for (const { name } of await target.list(prefix, signal)) await target.remove(name, signal);
}

async function copy(client: Client, wanted: TakeBackup, id: string, startedAt: Date): Promise<BaseBackup> {
  const { target, keys, options, signal } = wanted;
  const { bytes: databaseBytes } = await sizeOfDatabases(client);
  const { rows } = await client.query<{ version: string }>("select current_setting('server_version') as version");

  let start: WalPoint | undefined;
  // With a buffer, the server keeps sending while a chunk is compressed.
  const content = new PassThrough({ highWaterMark: 1024 * 1024 });
  const storing = store(await sealStream(content, keys), `base.tar${suffixFor(keys)}`, id, wanted);
  const events = {
    started: (from: WalPoint) => void (start = from),
    progress: ({ receivedBytes }: { readonly receivedBytes: number }) => wanted.progress(receivedBytes),
  };
  // An error in one of them cancels the other.
  const [{ end, manifest }, parts] = await Promise.all([
    receiveArchive(client, content, events, options),
    storing.catch((error: unknown) => {
      content.destroy(error as Error);
      throw error;
    }),
  ]);
  if (start === undefined) throw new Error("base backup: the server didn't report the start position");
  const list = `backup_manifest${suffixFor(keys)}`;
  await target.put(`base/${id}/${list}`, await seal(manifest, keys), signal);
  const endedAt = await timeOf(client);
  const counts = await wanted.countRows();
  const counted = counts && (await endOfWal(client));
  await wanted.walArchived(latest(end, counted?.end) ?? end);
  const backup: BaseBackup = {
    format: 1,
    id,
    site: wanted.site,
    startedAt: startedAt.toISOString(),
    endedAt: endedAt.toISOString(),
    timeline: start.timeline,
    start: formatLsn(start.position),
    end: formatLsn(end),
    postgresqlVersion: rows[0]?.version ?? "",
    databaseBytes,
    storedBytes: parts.reduce((sum, { bytes }) => sum + bytes, 0),
    parts,
    ...(counted && { rows: counts }),
  };
  await target.put(`base/${id}/backup.json`, Buffer.from(`${JSON.stringify(backup, undefined, 2)}\n`), signal);
  return backup;
}

async function store(
  content: Readable,
  name: string,
  id: string,
  { target, signal }: Pick<TakeBackup, "target" | "signal">,
): Promise<BaseBackup["parts"]> {
  const parts: BaseBackup["parts"][number][] = [];
  let chunks: Uint8Array[] = [];
  let bytes = 0;
  const put = async (): Promise<void> => {
    const part = Buffer.concat(chunks);
    chunks = [];
    bytes = 0;
    const numbered = `${name}.${String(parts.length + 1).padStart(6, "0")}`;
    await target.put(`base/${id}/${numbered}`, part, signal);
    parts.push({ name: numbered, bytes: part.length, sha256: sha256(part) });
  };
  for await (const chunk of content as AsyncIterable<Uint8Array>) {
    chunks.push(chunk);
    bytes += chunk.length;
    if (bytes >= PART_BYTES) await put();
  }
  await put();
  return parts;
}

/** Returns the time on the server's clock, which is also used for its transactions. */
async function timeOf(client: Client): Promise<Date> {
  const { rows } = await client.query<{ now: string }>("select clock_timestamp()::text as now");
  return new Date(rows[0]?.now ?? "");
}
