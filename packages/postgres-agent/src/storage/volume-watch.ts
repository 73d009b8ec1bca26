import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { QueryConfig } from "pg";
import type { AgentConfig } from "../config/config.ts";
import type { DataFolder } from "../server/data-folder.ts";
import { CURSOR_FOLDER, deleteCursorFiles } from "../provisioning/documentdb.ts";
import { folderBytes } from "./files.ts";
import type { Log } from "../log.ts";
import { ownLogin } from "../provisioning/prepare.ts";
import { close, connect } from "../server/session.ts";
import { releaseWal } from "../replication/slots.ts";
import { formatBytes, reserveBytes, type Volume } from "./volume.ts";

const POLL_MS = 1_000;

interface Parts {
  readonly config: AgentConfig;
  readonly data: DataFolder;
  readonly volume: Volume;
  readonly log: Log;
}

/**
 * Watches the data volume. If the disk of a primary is nearly full, it deletes cursor files, and then the WAL that is kept for standbys, because they can be
 * cloned again. It runs in a separate loop, so that a hanging disk doesn't delay fencing.
 */
export class VolumeWatch {
  readonly #parts: Parts;
  readonly #isPrimary: () => boolean;
  #sizeBytes = 0;
  #setAside: readonly string[] = [];

  constructor(parts: Parts, isPrimary: () => boolean) {
    this.#parts = parts;
    this.#isPrimary = isPrimary;
  }

  /** Size of the volume. Changes of less than 10 % are ignored, because settings depend on it and the size of a shared file system varies a little. */
  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  /** Names of the folders with data that exists nowhere else. */
  get setAside(): readonly string[] {
    return this.#setAside;
  }

  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await this.check();
      await sleep(POLL_MS, undefined, { signal, ref: false }).catch(() => undefined);
    }
  }

  async check(): Promise<void> {
    const { config, data, volume, log } = this.#parts;
    const space = await volume.measureNow();
    this.#setAside = await data.setAside();
    if (space === undefined) return;
    const sizeBytes = Math.min(space.totalBytes, config.volumeBytes ?? Infinity);
    if (Math.abs(sizeBytes - this.#sizeBytes) > sizeBytes / 10) this.#sizeBytes = sizeBytes;
    const reserve = reserveBytes(this.#sizeBytes);
    if (space.freeBytes >= reserve || !this.#isPrimary()) return;
    const hasDeleted = await this.#deleteCursorFiles().catch((error: unknown) => {
      log.warn({ error: String(error) }, "the disk is nearly full, and deleting cursor files failed");
      return false;
    });
    const { freeBytes } = hasDeleted ? ((await volume.measureNow()) ?? space) : space;
    if (freeBytes >= reserve) return;
    await this.#release(reserve - freeBytes).catch((error: unknown) =>
      log.warn({ error: String(error) }, "the disk is nearly full, and dropping replication slots failed"),
    );
  }

  /** Keeps small files, because an operator may need a cursor to clean up a database that is nearly full. Returns true if it deleted files. */
  async #deleteCursorFiles(): Promise<boolean> {
    const { config, data, log } = this.#parts;
    const bytes = await folderBytes(join(data.path, CURSOR_FOLDER)).catch(() => 0);
    if (bytes < reserveBytes(this.#sizeBytes) / 10) return false;
    const client = await connect({ ...ownLogin(config), database: config.database });
    await deleteCursorFiles(client).finally(() => close(client));
    log.warn({ size: formatBytes(bytes) }, "the disk is nearly full: deleted the files of open cursors");
    return true;
  }

  async #release(missingBytes: number): Promise<void> {
    const client = await connect(ownLogin(this.#parts.config));
    try {
      const dropped = await releaseWal(client, missingBytes);
      if (dropped.length === 0) return;
      const slots = dropped.map(({ slot, bytes }) => `${slot} (${formatBytes(bytes)})`);
      this.#parts.log.error({ slots }, "the disk is nearly full: dropped the replication slots that keep the most WAL");
      // Only a checkpoint removes WAL.
      await client.query({ text: "checkpoint", query_timeout: 60_000 } as QueryConfig);
    } finally {
      close(client);
    }
  }
}
