import type { Client, Connection } from "pg";
import { extract } from "tar-stream";
import { parseLsn, type Lsn } from "../lsn.ts";
import { parseBackupMessage } from "./messages.ts";
import { unpack } from "./unpack.ts";

export interface Progress {
  readonly receivedBytes: number;
  /** Size as estimated by the server. */
  readonly totalBytes?: number;
}

/** A position on a timeline. */
export interface WalPoint {
  readonly position: Lsn;
  readonly timeline: number;
}

export interface BackupEvents {
  /** Called with the position from which the copy needs WAL. */
  started(from: WalPoint): void;
  progress(progress: Progress): void;
}

/**
 * Copies the database of the server that `client` (a replication connection) is connected to into a folder, without WAL (wal-stream.ts).
 * Returns the WAL position that the copy must replay up to.
 */
export async function receiveBaseBackup(client: Client, folder: string, events: BackupEvents): Promise<Lsn> {
  const archive = extract();
  const receiving = new BaseBackupQuery(archive, events, "MANIFEST 'no'");
  client.query(receiving);
  // An error in the archive cancels the transfer, and vice versa.
  const [end] = await Promise.all([
    receiving.done,
    unpack(archive, folder).catch((error: unknown) => {
      receiving.handleError(error as Error);
      throw error;
    }),
  ]);
  return end;
}

/** Stream that the archive is written to: from Node.js or from tar-stream. */
interface ArchiveStream {
  write(chunk: Buffer): boolean;
  once(event: "drain", listener: () => void): unknown;
  end(nothing: undefined): unknown;
  destroy(error: Error): unknown;
}

export interface ArchiveOptions {
  /** How fast the initial checkpoint runs. `spread` takes minutes, but doesn't slow down the server's clients. */
  readonly checkpoint: "fast" | "spread";
  /** Kilobytes per second. */
  readonly maxRateKb?: number;
}

/**
 * Writes the tar archive of a server's data folder into a stream, without WAL. Returns the WAL position that the copy must replay up to, and PostgreSQL's list
 * of the
 * files with their checksums, which `pg_verifybackup` reads.
 */
export async function receiveArchive(
  client: Client,
  archive: ArchiveStream,
  events: BackupEvents,
  { checkpoint, maxRateKb }: ArchiveOptions,
): Promise<{ readonly end: Lsn; readonly manifest: Buffer }> {
  const limit = maxRateKb === undefined ? [] : [`MAX_RATE ${maxRateKb}`];
  const options = ["MANIFEST 'yes'", ...limit].join(", ");
  const receiving = new BaseBackupQuery(archive, events, options, checkpoint);
  client.query(receiving);
  const end = await receiving.done;
  return { end, manifest: Buffer.concat(receiving.manifest) };
}

interface Row {
  readonly fields: readonly (string | null)[];
}

/** A custom query for `pg`. The standard one can't handle rows that are mixed with copy data, or stream the copy data. */
class BaseBackupQuery {
  readonly done: Promise<Lsn>;
  readonly manifest: Buffer[] = [];
  readonly #archive: ArchiveStream;
  readonly #options: string;
  readonly #checkpoint: ArchiveOptions["checkpoint"];
  readonly #events: BackupEvents;
  #resolve: (end: Lsn) => void = () => undefined;
  #reject: (error: Error) => void = () => undefined;
  #archives = 0;
  #results = 0;
  #receivedBytes = 0;
  #totalBytes: number | undefined;
  #inManifest = false;
  #end: Lsn | undefined;

  constructor(
    archive: ArchiveStream,
    events: BackupEvents,
    options: string,
    checkpoint: ArchiveOptions["checkpoint"] = "fast",
  ) {
    this.#archive = archive;
    this.#options = options;
    this.#checkpoint = checkpoint;
    this.#events = events;
    this.done = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
  }

  submit(connection: Connection): void {
    connection.query(
      `BASE_BACKUP (LABEL 'holdfast', CHECKPOINT '${this.#checkpoint}', WAL false, WAIT false, PROGRESS true, ${this.#options})`,
    );
  }

  handleRowDescription(): void {
    this.#results += 1;
  }

  /** Result 1: where the backup starts. Result 2: (tablespace, its path, its size in kB). Result 3: where it ends. */
  handleDataRow({ fields }: Row): void {
    const position = parseLsn(fields[0] ?? "");
    if (this.#results === 1 && position !== undefined) this.#events.started({ position, timeline: Number(fields[1]) });
    if (this.#results === 3) this.#end = position;
    const size = Number(fields[2]);
    if (this.#results === 2 && Number.isFinite(size)) this.#totalBytes = (this.#totalBytes ?? 0) + size * 1024;
  }

  handleCopyData({ chunk }: { chunk: Buffer }, connection: Connection): void {
    try {
      this.#take(chunk, connection);
    } catch (error) {
      this.handleError(error as Error);
      connection.stream.destroy(error as Error);
    }
  }

  #take(chunk: Buffer, connection: Connection): void {
    const message = parseBackupMessage(chunk);
    if (message.kind === "archive") {
      this.#archives += 1;
      if (this.#archives > 1 || message.tablespace !== "")
        throw new Error("base backup: tablespaces are not supported");
    } else if (message.kind === "manifest") {
      this.#inManifest = true;
    } else if (message.kind === "data" && this.#inManifest) {
      this.manifest.push(Buffer.from(message.bytes));
    } else if (message.kind === "data") {
      this.#receivedBytes += message.bytes.length;
      this.#events.progress({
        receivedBytes: this.#receivedBytes,
        ...(this.#totalBytes === undefined ? {} : { totalBytes: this.#totalBytes }),
      });
      // Copy the data, because the client reuses its buffer.
      if (!this.#archive.write(Buffer.from(message.bytes))) {
        // Messages that were already received still arrive while the stream is paused. Add only one listener.
        if (connection.stream.isPaused()) return;
        connection.stream.pause();
        this.#archive.once("drain", () => connection.stream.resume());
      }
    }
  }

  handleCommandComplete(): void {
    // Ignore this event. handleReadyForQuery signals the end, after the last result.
  }

  handleReadyForQuery(): void {
    if (this.#archives !== 1 || this.#end === undefined) {
      this.handleError(new Error("base backup: the server ended it early"));
      return;
    }
    this.#archive.end(undefined);
    this.#resolve(this.#end);
  }

  handleError(error: Error): void {
    this.#reject(error);
    this.#archive.destroy(error);
  }
}
