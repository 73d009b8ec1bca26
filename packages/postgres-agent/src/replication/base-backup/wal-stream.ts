import type { Client, Connection } from "pg";
import { formatLsn, type Lsn } from "../lsn.ts";
import type { WalPoint } from "./receive.ts";
import { parseWalMessage, renderStandbyStatus } from "./wal-messages.ts";

/** Receives WAL without gaps, one call at a time. */
export interface WalSink {
  write(start: Lsn, bytes: Buffer): Promise<void>;
  /** Called every second. Returns the position up to which all WAL is durable, so that the server may remove it. */
  flush(): Promise<Lsn>;
  close(): Promise<void>;
}

/** The server was promoted. Newer WAL is on the next timeline. */
export class TimelineEnded extends Error {}

/** Maximum amount of WAL in memory. Beyond it, the server has to wait. */
const QUEUED_BYTES_MAX = 4 * 1024 * 1024;
const REPORT_MS = 1_000;

/** The types of `pg` lack these methods. */
type CopyConnection = Connection & { sendCopyFromChunk(chunk: Buffer): void; endCopyFrom(): void };

/**
 * Receives WAL through a replication slot, like `pg_basebackup -X stream` and `pg_receivewal`. Reports its progress every second, so that the server can
 * remove older WAL. Starts at the beginning of a segment, because PostgreSQL reads whole segments.
 */
export class WalStream {
  readonly failed: Promise<never>;
  readonly #sink: WalSink;
  readonly #slot: string;
  readonly #from: WalPoint;
  #fail: (error: Error) => void = () => undefined;
  /** Undefined before and after the copy. */
  #connection: CopyConnection | undefined;
  #timer: NodeJS.Timeout | undefined;
  #work: Promise<void>;
  #queuedBytes = 0;
  #flushing = false;
  #written: Lsn;
  #flushed: Lsn;
  #watched: { readonly position: Lsn; readonly resolve: () => void } | undefined;

  constructor(client: Client, from: WalPoint, slot: string, sink: WalSink) {
    this.#sink = sink;
    this.#slot = slot;
    this.#from = from;
    this.#written = this.#flushed = from.position;
    this.failed = new Promise((_, reject) => (this.#fail = reject));
    // Avoid an unhandled rejection. Callers that wait for the copy receive the error.
    this.failed.catch(() => undefined);
    this.#work = Promise.resolve();
    client.query(this);
    this.#timer = setInterval(() => this.flushSoon(), REPORT_MS).unref();
  }

  /** Resolves when all WAL up to this position is on disk. */
  async reach(position: Lsn): Promise<void> {
    const reached = new Promise<void>((resolve) => (this.#watched = { position, resolve }));
    this.#notify();
    await Promise.race([reached, this.failed]);
    this.#enqueue(() => this.#flush());
    await Promise.race([this.#work, this.failed]);
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    this.#fail(new Error("WAL stream: closed"));
    await this.#work;
    await this.#sink.close();
  }

  submit(connection: Connection): void {
    this.#connection = connection as CopyConnection;
    connection.once("copyDone", () => {
      // Respond at once: the server uses a whole core while it waits, and the sink's target may be the site that was just lost.
      // Under backpressure the socket is paused, so we see CopyDone only after the upload finishes or times out.
      this.#connection?.endCopyFrom();
      this.#connection = undefined;
      // Write the received WAL first, or every retry would stop at the same segment.
      this.#enqueue(() => this.#fail(new TimelineEnded("WAL stream: the timeline ended")));
    });
    const { position, timeline } = this.#from;
    connection.query(`START_REPLICATION SLOT "${this.#slot}" PHYSICAL ${formatLsn(position)} TIMELINE ${timeline}`);
  }

  handleCopyData({ chunk }: { chunk: Buffer }, connection: Connection): void {
    try {
      const message = parseWalMessage(chunk);
      if (message.kind === "keepalive") {
        if (message.replyWanted) this.#report();
        return;
      }
      // Copy the data, because the client reuses its buffer.
      const bytes = Buffer.from(message.bytes);
      this.#queuedBytes += bytes.length;
      if (this.#queuedBytes > QUEUED_BYTES_MAX) connection.stream.pause();
      this.#enqueue(async () => {
        await this.#write(message.start, bytes);
        this.#queuedBytes -= bytes.length;
        if (this.#queuedBytes <= QUEUED_BYTES_MAX) connection.stream.resume();
      });
    } catch (error) {
      this.#fail(error as Error);
    }
  }

  handleRowDescription(): void {
    // Ignore this event at the end of a timeline. handleReadyForQuery follows.
  }

  handleDataRow(): void {
    // Ignored: handleReadyForQuery follows.
  }

  handleCommandComplete(): void {
    // Ignored: handleReadyForQuery follows.
  }

  handleReadyForQuery(): void {
    if (this.#connection !== undefined) this.#fail(new Error("WAL stream: the server ended it early"));
  }

  handleError(error: Error): void {
    this.#fail(error);
  }

  #enqueue(action: () => Promise<void> | void): void {
    this.#work = this.#work.then(action).catch((error: unknown) => this.#fail(error as Error));
  }

  async #write(start: Lsn, bytes: Buffer): Promise<void> {
    if (start !== this.#written) throw new Error("WAL stream: the received WAL isn't contiguous");
    await this.#sink.write(start, bytes);
    this.#written += BigInt(bytes.length);
    this.#notify();
  }

  /** Sends status updates even during a long write. Otherwise the server would close the connection. */
  flushSoon(): void {
    this.#report();
    if (this.#flushing) return;
    this.#flushing = true;
    this.#enqueue(() => this.#flush().finally(() => (this.#flushing = false)));
  }

  async #flush(): Promise<void> {
    this.#flushed = await this.#sink.flush();
    this.#report();
  }

  #report(): void {
    const { stream } = this.#connection ?? {};
    if (stream?.writable === true) this.#connection?.sendCopyFromChunk(renderStandbyStatus(this.#flushed, Date.now()));
  }

  #notify(): void {
    if (this.#watched !== undefined && this.#written >= this.#watched.position) this.#watched.resolve();
  }
}
