import { statfs } from "node:fs/promises";

const MB = 1024 * 1024;
const GB = 1024 * MB;
/** How long a measurement may be reused, in milliseconds. */
const FRESH_MS = 1_000;

/** Size and free space of the file system with the server's data. Excludes blocks that are reserved for root. */
export interface VolumeSpace {
  readonly totalBytes: number;
  readonly freeBytes: number;
  /** Absent if the file system has no fixed limit. */
  readonly freeFiles?: number;
}

/** Reads the size and the free space of a folder's volume. */
export class Volume {
  readonly #folder: string;
  #seen: { readonly space: VolumeSpace | undefined; readonly at: number } | undefined;
  #pendingMeasurement: Promise<VolumeSpace | undefined> | undefined;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /**
   * Returns undefined if the system doesn't report the size. Runs at most one call per second and one at a time, because each call to a hanging disk blocks
   * a Node.js thread.
   */
  async measure(): Promise<VolumeSpace | undefined> {
    if (this.#seen !== undefined && performance.now() - this.#seen.at < FRESH_MS) return this.#seen.space;
    return await this.measureNow();
  }

  async measureNow(): Promise<VolumeSpace | undefined> {
    this.#pendingMeasurement ??= this.#ask().finally(() => (this.#pendingMeasurement = undefined));
    return await this.#pendingMeasurement;
  }

  async #ask(): Promise<VolumeSpace | undefined> {
    const space = await statfs(this.#folder).then(
      ({ blocks, bfree, bavail, bsize, files, ffree }) => ({
        totalBytes: (blocks - bfree + bavail) * bsize,
        freeBytes: bavail * bsize,
        ...(files > 0 ? { freeFiles: ffree } : {}),
      }),
      () => undefined,
    );
    this.#seen = { space, at: performance.now() };
    return space;
  }
}

/** Limits for the size of the WAL in MB. They are PostgreSQL settings that depend on the size of the volume. */
export interface WalLimits {
  readonly maxWalSizeMb: number;
  readonly walKeepMb: number;
  readonly slotKeepMb: number;
}

/**
 * Reserves a quarter of the volume for WAL that standbys still need. PostgreSQL enforces this limit only at checkpoints, so a smaller volume needs more
 * frequent checkpoints. PostgreSQL's default (1 GB between checkpoints) fits volumes of 16 GB and more.
 */
export function walLimits(volumeBytes: number): WalLimits {
  const share = (part: number, leastMb: number, mostMb = Infinity): number =>
    Math.floor(Math.min(mostMb, Math.max(leastMb, (volumeBytes * part) / MB)));
  return {
    maxWalSizeMb: share(1 / 16, 48, 1024),
    walKeepMb: share(1 / 64, 16, 128),
    slotKeepMb: share(1 / 4, 64),
  };
}

/** Returns the free space below which a primary drops WAL that only standbys need. A clone also leaves this much free. */
export function reserveBytes(volumeBytes: number): number {
  return Math.min(2 * GB, Math.max(64 * MB, volumeBytes / 10));
}

/** Returns the limit for one cursor file of DocumentDB. It is half of the reserve, so that a single query can't use that up. */
export function cursorFileLimitMb(volumeBytes: number): number {
  return Math.floor(reserveBytes(volumeBytes) / 2 / MB);
}

export function formatBytes(bytes: number): string {
  return bytes < GB ? `${Math.round(bytes / MB)} MB` : `${(bytes / GB).toFixed(1)} GB`;
}
