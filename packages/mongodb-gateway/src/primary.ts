import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";
import type { Logger } from "pino";
import {
  Connection,
  firstToRespond,
  isAnswer,
  NoConnection,
  READ_ONLY,
  Unconfirmed,
  unreachable,
} from "./connection.ts";
import { oneLoginAtATime } from "./one-login.ts";
import type { CheckOut, Lent } from "./one-login.ts";

/** How long a login may take after the server's first byte. A busy server may need longer than the first attempts wait, so each timeout doubles the next one. */
const LOGIN_MS = { first: 2_000, last: 16_000 };
/** The Service points to a new primary shortly before its promotion ends. Waiting for that costs less than logging in again. */
const PROMOTION = { looks: 50, everyMs: 10 };
/** How long a new server's first connection also runs commands. Later it is reserved for checking that the server responds. */
const LEND_FIRST_MS = 1_000;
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
  // The first connection may stay idle, and its end counts as the loss of the primary.
  "-c idle_session_timeout=0",
  // Stops a running statement when its connection is closed.
  "-c client_connection_check_interval=1000",
].join(" ");

/** The connections to a server, which are closed together. */
interface Server {
  /** Differs between servers, and after each restart. */
  readonly identity: string;
  readonly pool: pg.Pool;
  readonly checkOut: CheckOut<Connection>;
  /** Connects before all others, to avoid many logins at a new primary. */
  readonly first: Connection;
  /** Checks whether the server responds. This is `first`, until that was slow to respond: it may be running a long command. */
  probe: Connection;
  readonly all: Set<Connection>;
}

/** A connection for several statements; `release(true)` closes it. */
export type CheckedOut = Lent<Connection>;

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
    const { result, release } = await this.#run(work, { repeatable, isBrief: true });
    release();
    return result;
  }

  /** Like `run`, but after a success the caller keeps the connection. */
  async runAndKeep<T>(
    work: (connection: Connection) => Promise<T>,
    { repeatable }: { repeatable: boolean },
  ): Promise<CheckedOut & { readonly result: T }> {
    return await this.#run(work, { repeatable, isBrief: false });
  }

  async #run<T>(
    work: (connection: Connection) => Promise<T>,
    { repeatable, isBrief }: { repeatable: boolean; isBrief: boolean },
  ): Promise<CheckedOut & { readonly result: T }> {
    let deadline = performance.now() + this.#settings.waitMs;
    let wasInterrupted = false;
    for (let pause = PAUSE_MS.first; ; pause = Math.min(2 * pause, PAUSE_MS.last)) {
      try {
        const { connection, release } = await this.#checkOut(isBrief);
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
        // A long command may have used up the time before the primary was lost.
        if (error instanceof Unconfirmed && !wasInterrupted) {
          wasInterrupted = true;
          deadline = performance.now() + this.#settings.waitMs;
        }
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

  async #checkOut(isBrief: boolean): Promise<CheckedOut> {
    return await connectionOf(await this.#current(), isBrief).catch((cause: unknown) => {
      throw new NoConnection("couldn't get a connection to the database", { cause });
    });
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
      const lendsUntil = performance.now() + LEND_FIRST_MS;
      const spare = { connection: first, isUsable: () => performance.now() < lendsUntil };
      const server = { identity, pool, first, probe: first, all, checkOut: oneLoginAtATime(pool, spare) };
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
      void server.probe.ping().then(() => settled.abort());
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
      } else if (next.identity === server.identity && server.probe === server.first && !settled.aborted) {
        server.probe = next.first;
        server.all.add(next.first);
        next.first.once("end", () => this.#lost(server));
        return;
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

/** Returns false if the signal ended the wait. */
function wait(ms: number, signal: AbortSignal): Promise<boolean> {
  return sleep(ms, true, { signal, ref: false }).catch(() => false);
}

/** Rejects if the primary is lost, because a closing pool doesn't reject pending connection requests. */
function connectionOf({ checkOut, first }: Server, isBrief: boolean): Promise<CheckedOut> {
  return new Promise((resolve, reject) => {
    const onEnd = (): void => reject(new Error("the connection to the primary was lost"));
    first.once("end", onEnd);
    void checkOut(isBrief)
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
