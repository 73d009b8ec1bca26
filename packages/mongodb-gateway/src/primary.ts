import { Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";
import type { Logger } from "pino";
import { oneLoginAtATime } from "./one-login.ts";

/** How long to wait for the first byte from a server. */
const RESPONSE_MS = 5_000;
/** How long the login may take after that. A busy server may need longer than the first attempts wait, so each timeout doubles the next one. */
const LOGIN_MS = { first: 2_000, last: 16_000 };
/** The Service points to a new primary shortly before its promotion ends. Waiting for that costs less than logging in again. */
const PROMOTION = { looks: 20, everyMs: 25 };
/** Time between parallel attempts to connect: a tenth of the time since the first one, within these limits. */
const STAGGER_MS = { min: 100, max: 1_000 };
const LOOK_EVERY_MS = 250;
const ANSWER_MS = 750;
const PAUSE_MS = { first: 10, last: 50 };

const SESSION_OPTIONS = [
  // Persistent cursors are files on the server, so any connection can continue them.
  "-c documentdb.useFileBasedPersistedCursors=on",
  // Only a warning shows that no standby has confirmed a commit.
  "-c client_min_messages=warning",
].join(" ");

/** There was no primary, or no connection to it, so nothing was sent. */
class NoConnection extends Error {
  override readonly name = "NoConnection";
}

/** The effect of the statement is unknown, because the connection broke, or no standby confirmed the commit. */
export class Unconfirmed extends Error {
  override readonly name = "Unconfirmed";
}

/** A client that can be closed immediately, and detects commits that no standby confirmed. */
export class Connection extends pg.Client {
  readonly #socket: Socket;
  #unconfirmed = 0;
  #running = 0;

  constructor(config: pg.ClientConfig) {
    const socket = new Socket();
    super({ ...config, stream: () => socket });
    this.#socket = socket;
    // Also fails the running statement.
    this.on("error", () => undefined);
    // Each command that waits for a connection listens for the end of the first one.
    this.setMaxListeners(0);
    this.on("notice", ({ detail }) => {
      if (detail?.includes("might not have been replicated") === true) this.#unconfirmed += 1;
    });
  }

  /** Throws PostgreSQL's error, or Unconfirmed. */
  async run<Row extends pg.QueryResultRow>(query: pg.QueryConfig): Promise<readonly Row[]> {
    const before = this.#unconfirmed;
    this.#running += 1;
    const { rows } = await this.query<Row>(query)
      .finally(() => (this.#running -= 1))
      .catch((error: unknown) => {
        if (isAnswer(error)) throw error;
        throw new Unconfirmed("the connection to the database broke", { cause: error });
      });
    if (this.#unconfirmed > before) throw new Unconfirmed("the commit was not confirmed by a standby");
    return rows;
  }

  /**
   * Like `run`, but then waits until the standby has everything that the statement saw. A repeated schema change may write nothing, so its own commit
   * doesn't wait, although the first attempt may be on this server only. That includes errors such as "index not found". Not for use in a transaction.
   */
  async runAndConfirm<Row extends pg.QueryResultRow>(query: pg.QueryConfig): Promise<readonly Row[]> {
    const result = this.run<Row>(query);
    await result.catch((error: unknown) => {
      if (!isAnswer(error)) throw error;
    });
    await this.run({ text: "select pg_logical_emit_message(true, 'holdfast', '')" }).catch((cause: unknown) => {
      throw new Unconfirmed("the result was not confirmed by a standby", { cause });
    });
    return await result;
  }

  /** Keeps the session from timing out. If the connection is broken, the next statement reports it. */
  sendHeartbeat(): void {
    if (this.#running === 0) this.run({ text: "select" }).catch(() => undefined);
  }

  /** Calls the listener when the first byte arrives, which is before the login. */
  onResponse(listener: () => void): void {
    this.#socket.once("data", listener);
  }

  closeNow(): void {
    this.#socket.destroy();
  }
}

/** The statement failed, but the session continues, and the server is the primary. */
export function isAnswer(error: unknown): error is pg.DatabaseError {
  return error instanceof pg.DatabaseError && error.severity === "ERROR" && error.code !== READ_ONLY;
}

/** SQLSTATE that a former primary returns for a write. Nothing was stored. */
const READ_ONLY = "25006";

/** The connections to a server, which are closed together. */
interface Server {
  /** Differs between servers, and after each restart. */
  readonly identity: string;
  readonly pool: pg.Pool;
  readonly checkOut: () => Promise<pg.PoolClient>;
  /** Connects before all others, to avoid many logins at a new primary, and to check whether the server responds. */
  readonly first: Connection;
  readonly all: ReadonlySet<Connection>;
}

/** A connection for several statements; `release(true)` closes it. */
export interface CheckedOut {
  readonly connection: Connection;
  readonly release: (close?: boolean) => void;
}

export interface PrimarySettings {
  readonly url: string;
  readonly connectionsMax: number;
  /** How long a command waits while there is no primary. */
  readonly waitMs: number;
}

/** Connections to the current primary. Commands wait while there is none. */
export class Primary {
  readonly #settings: PrimarySettings;
  readonly #log: Logger;
  readonly #ended = new AbortController();
  #server: Promise<Server> | undefined;
  /** Start of the first attempt to connect since a server last responded. */
  #connectingSince: number | undefined;
  #loginMs = LOGIN_MS.first;

  constructor(settings: PrimarySettings, log: Logger) {
    this.#settings = settings;
    this.#log = log;
    void this.#watch();
  }

  /**
   * Runs `work`, and repeats it after a failover if that is safe: `repeatable` applies to work that was already sent. Throws PostgreSQL's error,
   * Unconfirmed, or NoConnection after a timeout.
   */
  async run<T>(work: (connection: Connection) => Promise<T>, { repeatable }: { repeatable: boolean }): Promise<T> {
    const { result, release } = await this.runAndKeep(work, { repeatable });
    release();
    return result;
  }

  /** Like `run`, but after a success the caller keeps the connection. */
  async runAndKeep<T>(
    work: (connection: Connection) => Promise<T>,
    { repeatable }: { repeatable: boolean },
  ): Promise<CheckedOut & { readonly result: T }> {
    const deadline = performance.now() + this.#settings.waitMs;
    for (let pause = PAUSE_MS.first; ; pause = Math.min(2 * pause, PAUSE_MS.last)) {
      try {
        const { connection, release } = await this.#checkOut();
        const result = await work(connection).catch((error: unknown) => {
          release(!isAnswer(error));
          throw error;
        });
        return { connection, release, result };
      } catch (error) {
        const isUnsent =
          error instanceof NoConnection || (error as { cause?: { code?: unknown } }).cause?.code === READ_ONLY;
        const mayRepeat = isUnsent || (repeatable && error instanceof Unconfirmed);
        if (!mayRepeat || this.#ended.signal.aborted) throw error;
        if (performance.now() + pause > deadline) {
          const { message, cause } = error as Error;
          this.#log.warn(
            { reason: cause instanceof Error ? `${message}: ${cause.message}` : message },
            "gave up on a command",
          );
          throw error;
        }
      }
      await sleep(pause);
    }
  }

  async #checkOut(): Promise<CheckedOut> {
    const server = await this.#current();
    const connection = await connectionOf(server).catch((cause: unknown) => {
      throw new NoConnection("couldn't get a connection to the database", { cause });
    });
    return {
      connection: connection as unknown as Connection,
      release: (close = false) => connection.release(close || undefined),
    };
  }

  async close(): Promise<void> {
    this.#ended.abort();
    const server = await this.#server?.catch(() => undefined);
    if (server !== undefined) leave(server);
  }

  /** All callers share one attempt to connect. */
  async #current(): Promise<Server> {
    if (this.#server === undefined) {
      const attempt = this.#connect(this.#ended.signal);
      this.#server = attempt;
      attempt.catch(() => {
        if (this.#server === attempt) this.#server = undefined;
      });
    }
    return await this.#server;
  }

  async #connect(signal: AbortSignal): Promise<Server> {
    const { url, connectionsMax, waitMs } = this.#settings;
    this.#connectingSince ??= performance.now();
    const config = {
      connectionString: url,
      application_name: "mongodb-gateway",
      options: SESSION_OPTIONS,
      keepAlive: true,
    };
    const { connection: first, loggedIn } = await firstToRespond(config, () => this.#staggerMs(), signal);
    const giveUp = (): void => first.closeNow();
    const timeout = setTimeout(() => {
      this.#loginMs = Math.min(2 * this.#loginMs, LOGIN_MS.last);
      giveUp();
    }, this.#loginMs);
    signal.addEventListener("abort", giveUp);
    try {
      await loggedIn;
      const identity = await identifyPrimary(first);
      const all = new Set([first]);
      class Member extends Connection {
        constructor(settings: pg.ClientConfig) {
          super(settings);
          all.add(this);
          this.once("end", () => all.delete(this));
        }
      }
      const pool = new pg.Pool({
        ...config,
        // The server is up, and `first` detects if it fails. A short timeout would cause retries that add load to a busy server.
        connectionTimeoutMillis: waitMs,
        max: connectionsMax,
        Client: Member as unknown as new () => pg.ClientBase,
      });
      // An idle connection broke, so the pool removes it.
      pool.on("error", () => undefined);
      const server = { identity, pool, first, all, checkOut: oneLoginAtATime(pool) };
      first.once("end", () => this.#lost(server));
      this.#connectingSince = undefined;
      this.#loginMs = LOGIN_MS.first;
      this.#log.info("connected to the primary");
      return server;
    } catch (cause) {
      first.closeNow();
      throw unreachable(cause);
    } finally {
      clearTimeout(timeout);
      signal.removeEventListener("abort", giveUp);
    }
  }

  #staggerMs(): number {
    const now = performance.now();
    return Math.min(Math.max((now - (this.#connectingSince ?? now)) / 10, STAGGER_MS.min), STAGGER_MS.max);
  }

  #lost(server: Server): void {
    leave(server);
    void this.#server?.then(
      (current) => {
        if (current !== server) return;
        this.#server = undefined;
        if (!this.#ended.signal.aborted) this.#log.warn("lost the connection to the primary");
      },
      () => undefined,
    );
  }

  /**
   * A frozen or unreachable server doesn't close its connections. If it doesn't respond, and another server is primary, all commands that wait for
   * the old one fail and are repeated. A server that is only busy keeps its connections, unless it is silent for as long as commands wait.
   */
  async #watch(): Promise<void> {
    const { signal } = this.#ended;
    while (!signal.aborted) {
      await wait(LOOK_EVERY_MS, signal);
      const server = await this.#server?.catch(() => undefined);
      if (server === undefined) continue;
      const settled = new AbortController();
      const settle = (): void => settled.abort();
      server.first.query("select").then(settle, settle);
      await this.#replaceIfSilent(server, settled.signal);
      this.#connectingSince = undefined;
    }
  }

  /** Looks for another primary until `settled` reports that the server has responded, or that its connection is closed. */
  async #replaceIfSilent(server: Server, settled: AbortSignal): Promise<void> {
    let aliveAt = performance.now();
    for (let pause = ANSWER_MS; await wait(pause, settled);) {
      const next = await this.#connect(settled).catch(() => undefined);
      if (next === undefined) {
        if (!settled.aborted && performance.now() - aliveAt >= this.#settings.waitMs) {
          this.#lost(server);
          return;
        }
        pause = this.#staggerMs();
      } else if (settled.aborted || next.identity === server.identity) {
        leave(next);
        aliveAt = performance.now();
        // The server is only busy, and each login adds to its load.
        pause = STAGGER_MS.max;
      } else {
        this.#server = Promise.resolve(next);
        leave(server);
        return;
      }
    }
  }
}

interface Attempt {
  readonly connection: Connection;
  readonly loggedIn: Promise<unknown>;
}

/**
 * Starts attempts in parallel until a server responds to one, as in Happy Eyeballs (RFC 8305). An attempt that went to a silent server hangs even after
 * the Service has moved to the new primary. The others are closed at the first byte, so that only one logs in. Rejects as soon as one is refused.
 */
async function firstToRespond(config: pg.ClientConfig, staggerMs: () => number, signal: AbortSignal): Promise<Attempt> {
  const others = new Set<Connection>();
  const timers: NodeJS.Timeout[] = [];
  let cancel = (): void => undefined;
  try {
    signal.throwIfAborted();
    return await new Promise<Attempt>((resolve, reject) => {
      const start = (): void => {
        const connection = new Connection(config);
        const attempt = { connection, loggedIn: connection.connect() };
        const win = (): void => {
          others.delete(connection);
          resolve(attempt);
        };
        others.add(connection);
        connection.onResponse(win);
        attempt.loggedIn.then(win, reject);
        timers.push(setTimeout(start, staggerMs()));
      };
      start();
      timers.push(setTimeout(() => reject(new Error(`no response within ${RESPONSE_MS} ms`)), RESPONSE_MS));
      cancel = () => reject(new Error("the attempt was canceled"));
      signal.addEventListener("abort", cancel);
    });
  } catch (cause) {
    throw unreachable(cause);
  } finally {
    signal.removeEventListener("abort", cancel);
    for (const timer of timers) clearTimeout(timer);
    for (const connection of others) connection.closeNow();
  }
}

function unreachable(cause: unknown): NoConnection {
  return new NoConnection("the database can't be reached", { cause });
}

/** Returns false if the signal ended the wait. */
function wait(ms: number, signal: AbortSignal): Promise<boolean> {
  return sleep(ms, true, { signal, ref: false }).catch(() => false);
}

/** Rejects if the primary is lost, because a closing pool doesn't reject pending connection requests. */
function connectionOf({ checkOut, first }: Server): Promise<pg.PoolClient> {
  return new Promise((resolve, reject) => {
    const onEnd = (): void => reject(new Error("the connection to the primary was lost"));
    first.once("end", onEnd);
    void checkOut()
      .then(resolve, reject)
      .finally(() => first.off("end", onEnd));
  });
}

const IDENTIFY = `select pg_is_in_recovery() as standby, concat_ws(' ', inet_server_addr(), inet_server_port(), pg_postmaster_start_time()) as identity`;

/** Returns the server's identity. Throws if it isn't the primary, and doesn't become it soon. */
async function identifyPrimary(connection: Connection): Promise<string> {
  for (let look = 0; look < PROMOTION.looks; look += 1) {
    const [found] = (await connection.query<{ identity: string; standby: boolean }>(IDENTIFY)).rows;
    if (found?.standby === false) return found.identity;
    await sleep(PROMOTION.everyMs);
  }
  throw new Error("the server isn't the primary");
}

function leave({ pool, all }: Server): void {
  for (const connection of all) connection.closeNow();
  void pool.end().catch(() => undefined);
}
