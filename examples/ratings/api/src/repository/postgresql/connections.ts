import net from "node:net";
import { performance } from "node:perf_hooks";
import pg from "pg";
import type { PoolState } from "../contract.ts";
import { LATE, withDeadline } from "../deadline.ts";

/** Limits of the timeout for new connections. The minimum is short, because connections to a lost site hang instead of being refused. */
const CONNECT_MS = { min: 500, max: 8000 };

/** There was no connection, so nothing was sent or stored. */
export class NoConnection extends Error {
  override readonly name = "NoConnection";
  readonly code: string;
  /** True if opening a connection timed out, as opposed to waiting for a free one. pg-pool has no error code for this. */
  readonly isLoginTimeout: boolean;

  constructor(cause: unknown) {
    super("no connection to the database", { cause });
    this.code = errorCode(cause) ?? "timeout";
    this.isLoginTimeout = cause instanceof Error && cause.message.includes("due to connection timeout");
  }
}

/** The statement was sent, but there was no response in time: it may be complete or still running. */
export class NoAnswer extends Error {
  override readonly name = "NoAnswer";
  /** The server process that runs the statement. */
  readonly processId: number | null;

  constructor(processId: number | null) {
    super("the database did not respond in time");
    this.processId = processId;
  }
}

/**
 * A client that can close its connection immediately. `end()` would wait for a server that may not respond. Cancelling isn't an option, because a
 * commit reports success if its wait for the standby is cancelled.
 */
export class Client extends pg.Client {
  readonly #socket: net.Socket;
  declare readonly processID: number | null;

  /** `onFailedLogin` gets the duration, in milliseconds, of a login that the server responded to but that didn't complete. */
  constructor({ onFailedLogin, ...config }: pg.ClientConfig & { readonly onFailedLogin: (tookMs: number) => void }) {
    const start = performance.now();
    const socket = new net.Socket();
    super({ ...config, stream: () => socket });
    this.#socket = socket;
    // If a connection breaks while in use, its query fails.
    this.on("error", () => undefined);
    const report = (): void => {
      if (socket.bytesRead > 0) onFailedLogin(performance.now() - start);
    };
    socket.once("close", report);
    this.once("connect", () => socket.off("close", report));
  }

  closeNow(): void {
    this.#socket.destroy();
  }
}

interface Settings extends pg.PoolConfig {
  readonly name: PoolState["name"];
  readonly connectionString: string;
  readonly max: number;
}

/** A bounded connection pool. Every call has a deadline. */
export class Connections {
  readonly #name: PoolState["name"];
  readonly #pool: pg.Pool;
  readonly #idle = new Set<Client>();
  /** Set while the database can't be reached: all requests share the result of one attempt. */
  #attempt: Promise<NoConnection | undefined> | undefined;
  #unreachable = false;

  constructor({ name, ...config }: Settings, onLost: (code: string) => void) {
    this.#name = name;
    // With a fixed timeout, a busy machine would never complete a login, and the retries would keep it busy.
    const onFailedLogin = (tookMs: number): void => {
      this.#pool.options.connectionTimeoutMillis = Math.min(Math.max(3 * tookMs, CONNECT_MS.min), CONNECT_MS.max);
    };
    this.#pool = new pg.Pool({
      connectionTimeoutMillis: CONNECT_MS.min,
      idleTimeoutMillis: 30_000,
      keepAlive: true,
      application_name: "ratings-api",
      ...{ ...config, onFailedLogin },
      // The type requires a constructor without arguments, but the pool passes its configuration.
      Client: Client as unknown as new () => pg.ClientBase,
    });
    // The timeout also limits the wait for a free connection, which must stay short to shed load.
    this.#pool.on("connect", () => (this.#pool.options.connectionTimeoutMillis = CONNECT_MS.min));
    this.#pool.on("acquire", (client) => this.#idle.delete(client as unknown as Client));
    this.#pool.on("release", (error, client) => {
      // The type is Error, but the pool passes undefined if there is none.
      if ((error as Error | undefined) === undefined) this.#idle.add(client as unknown as Client);
    });
    this.#pool.on("remove", (client) => this.#idle.delete(client as unknown as Client));
    this.#pool.on("error", (error, client) => {
      this.#idle.delete(client as unknown as Client);
      onLost(errorCode(error) ?? "closed");
    });
  }

  state(): PoolState {
    const { totalCount, idleCount, waitingCount } = this.#pool;
    return { name: this.#name, open: totalCount, idle: idleCount, waiting: waitingCount };
  }

  /**
   * Runs `work` with its own connection. Rejects with NoConnection, NoAnswer, pg's DatabaseError, or the error that broke the connection. Closes a
   * faulty connection, and all idle ones, because they go to the same server.
   */
  async use<T>(deadlineMs: number, work: (client: Client) => Promise<T>): Promise<T> {
    const start = performance.now();
    const { client, release } = await this.#checkOut(deadlineMs);
    try {
      const result = await withDeadline(work(client), deadlineMs - (performance.now() - start));
      if (result === LATE) throw new NoAnswer(client.processID);
      release();
      return result;
    } catch (error) {
      if (isHarmless(error)) {
        release();
      } else {
        client.closeNow();
        release(true);
        for (const idle of this.#idle) idle.closeNow();
      }
      throw error;
    }
  }

  async end(): Promise<void> {
    await this.#pool.end();
  }

  /**
   * After an outage, only one connection is opened first. Many at once would keep a new primary busy with logins, each of which costs as much as a
   * dozen writes.
   */
  async #untilReachable(deadlineMs: number): Promise<void> {
    while (this.#attempt !== undefined) {
      const outcome = await withDeadline(this.#attempt, deadlineMs);
      if (outcome === LATE) throw new NoConnection(undefined);
      if (outcome !== undefined) throw outcome;
    }
  }

  #connect(): Promise<pg.PoolClient> {
    const connecting = this.#pool.connect();
    const attempt = connecting.then(
      () => undefined,
      (error: unknown) => new NoConnection(error),
    );
    if (this.#unreachable) this.#attempt = attempt;
    void attempt.then((failure) => {
      // If connections are open, the database is reachable and the pool was only exhausted.
      this.#unreachable = failure !== undefined && this.#pool.totalCount === 0;
      if (this.#attempt === attempt) this.#attempt = undefined;
    });
    return connecting;
  }

  async #checkOut(deadlineMs: number): Promise<{ client: Client; release: (close?: boolean) => void }> {
    const start = performance.now();
    // Must run synchronously before the attempt; otherwise several requests would start one.
    if (this.#attempt !== undefined) await this.#untilReachable(deadlineMs);
    const connecting = this.#connect();
    let client: pg.PoolClient | typeof LATE;
    try {
      client = await withDeadline(connecting, deadlineMs - (performance.now() - start));
    } catch (error) {
      throw new NoConnection(error);
    }
    if (client === LATE) {
      connecting.then(
        (late) => late.release(),
        () => undefined,
      );
      throw new NoConnection(undefined);
    }
    const checkedOut = client;
    return {
      client: checkedOut as unknown as Client,
      release: (close = false) => checkedOut.release(close || undefined),
    };
  }
}

/** SQLSTATE or system error code. */
export function errorCode(error: unknown): string | undefined {
  const code: unknown = error instanceof Error && "code" in error ? error.code : undefined;
  return typeof code === "string" ? code : undefined;
}

/** True if only the statement failed, so the connection can be reused. */
function isHarmless(error: unknown): boolean {
  return error instanceof pg.DatabaseError && error.severity === "ERROR" && error.code !== "25006";
}
