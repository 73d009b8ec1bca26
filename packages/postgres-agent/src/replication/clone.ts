import { randomBytes } from "node:crypto";
import type { Client } from "pg";
import { receiveBaseBackup, type Progress, type WalPoint } from "./base-backup/receive.ts";
import { WalFiles } from "./base-backup/wal-files.ts";
import { beginningOfSegment } from "./base-backup/wal-messages.ts";
import { WalStream } from "./base-backup/wal-stream.ts";
import type { AgentConfig } from "../config/config.ts";
import type { DataFolder } from "../server/data-folder.ts";
import { folderBytes, makeEmptyFolder } from "../storage/files.ts";
import type { Lsn } from "./lsn.ts";
import { copySlot, dropSlot } from "./slots.ts";
import { slotName, type Following } from "../server/settings.ts";
import { isInRecovery, sizeOfDatabases, withUpstream, type SourceSize } from "./upstream.ts";
import { formatBytes, reserveBytes, type Volume, type VolumeSpace } from "../storage/volume.ts";

export interface CloneRequest {
  readonly upstream: Extract<Following, { kind: "upstream" }>;
  /** True if the local data has writes that exist nowhere else. It is then set aside instead of deleted. */
  readonly keepsOld: boolean;
  readonly signal: AbortSignal;
  readonly report: (progress: Progress) => void;
}

/** The copy failed although the upstream was reachable. Each attempt costs the upstream a checkpoint and a WAL segment, so retries back off. */
export class CloneFailed extends Error {}

/**
 * Copies the upstream's database over the network, marks the copy for recovery and replaces the old data with it. The old data is kept until the copy is
 * complete, unless it is disposable and there is no space for both. An interrupted copy starts again from the beginning.
 */
export async function clone(
  { config, data, volume }: { config: AgentConfig; data: DataFolder; volume: Volume },
  { upstream, keepsOld, report, signal }: CloneRequest,
): Promise<void> {
  const folder = data.making;
  await makeEmptyFolder(folder);
  await withUpstream(config, upstream, signal, async (client) => {
    if (await isInRecovery(client)) throw new Error("the upstream is not a primary");
    try {
      // The old slot keeps WAL for data that is about to be replaced. Dropping it fails only if the upstream hasn't noticed yet that our old server stopped.
      await dropSlot(client, slotName(config.nodeName)).catch(() => undefined);
      await ensureSpace(data, volume, await sizeOfDatabases(client), keepsOld);
      await copyWithWal(client, { config, upstream, folder, signal }, (started) =>
        receiveBaseBackup(client, folder, { started, progress: report }),
      );
    } catch (error) {
      throw new CloneFailed((error as Error).message, { cause: error });
    }
  });
  signal.throwIfAborted();
  await data.adoptCopy({ keepsOld });
}

/**
 * Runs `copy`, which fills a folder, and adds the WAL that the copy needs: from the position that `copy` passes to `started` to the one that it returns. A
 * temporary slot keeps the WAL. PostgreSQL drops it when the connection ends, even if the agent is killed. Afterwards, the standby's own slot continues from
 * there.
 */
export async function copyWithWal(
  client: Client,
  {
    config,
    upstream,
    folder,
    signal,
  }: { config: AgentConfig; folder: string } & Pick<CloneRequest, "upstream" | "signal">,
  copy: (started: (from: WalPoint) => void) => Promise<Lsn>,
): Promise<void> {
  await withUpstream(config, upstream, signal, async (walClient) => {
    const temporary = `holdfast_copy_${randomBytes(6).toString("hex")}`;
    await walClient.query(`CREATE_REPLICATION_SLOT "${temporary}" TEMPORARY PHYSICAL RESERVE_WAL`);
    const { rows } = await client.query<{ bytes: string }>(
      "select setting as bytes from pg_settings where name = 'wal_segment_size'",
    );
    const segmentBytes = Number(rows[0]?.bytes);
    let wal: WalStream | undefined;
    const started = (backup: WalPoint): void => {
      const from = beginningOfSegment(backup, segmentBytes);
      wal = new WalStream(walClient, from, temporary, new WalFiles(folder, from, segmentBytes));
      // A copy without its WAL is useless, so cancel it.
      wal.failed.catch(() =>
        (client as unknown as { connection: { stream: { destroy(): void } } }).connection.stream.destroy(),
      );
    };
    try {
      const end = await copy(started);
      await wal?.reach(end);
      await copySlot(client, temporary, slotName(config.nodeName));
    } finally {
      await wal?.close();
    }
  });
}

/** Throws if the copy won't fit. Deletes the old data if it is disposable and the space is needed. */
async function ensureSpace(data: DataFolder, volume: Volume, source: SourceSize, keepsOld: boolean): Promise<void> {
  const space = await volume.measureNow();
  if (space === undefined) return;
  const oldBytes = keepsOld || !data.hasData ? 0 : await folderBytes(data.path);
  const missing = findSpaceProblem(source, { ...space, freeBytes: space.freeBytes + oldBytes });
  if (missing !== undefined) {
    const kept = keepsOld ? "; the local data is kept, because no other server has all of it" : "";
    throw new Error(`${missing}${kept}`);
  }
  if (findSpaceProblem(source, space) !== undefined) await data.discard();
}

/** Returns why a volume can't hold a copy of the source, or undefined if it can. */
export function findSpaceProblem(source: SourceSize, space: VolumeSpace): string | undefined {
  const neededBytes = source.bytes + reserveBytes(space.totalBytes);
  if (space.freeBytes < neededBytes)
    return `the volume has ${formatBytes(space.freeBytes)} free, and a copy needs ${formatBytes(neededBytes)}`;
  if (space.freeFiles !== undefined && space.freeFiles < source.files)
    return `the volume has room for ${space.freeFiles} more files, and a copy needs ${source.files}`;
  return undefined;
}

const RETRY_MS = { first: 2_000, last: 300_000 };

/** Returns the milliseconds until the next attempt. `random` (0 to 1) adds jitter, so that several standbys don't retry at the same time. */
export function retryAfterMs(failures: number, random: number): number {
  const ms = Math.min(RETRY_MS.last, RETRY_MS.first * 2 ** Math.min(failures - 1, 20));
  return Math.round(ms * (0.75 + random / 2));
}
