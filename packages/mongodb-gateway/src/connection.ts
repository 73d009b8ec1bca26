import { Socket } from "node:net";
import pg from "pg";

/** How long to wait for the first byte from a server. */
const RESPONSE_MS = 5_000;

/** There was no primary, or no connection to it, so nothing was sent. */
export class NoConnection extends Error {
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
  #running: Promise<unknown> | undefined;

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

  get isBusy(): boolean {
    return this.#running !== undefined;
  }

  /** Throws PostgreSQL's error, or Unconfirmed. */
  async run<Row extends pg.QueryResultRow>(query: pg.QueryConfig): Promise<readonly Row[]> {
    const before = this.#unconfirmed;
    const running = this.query<Row>(query);
    this.#running = running;
    const { rows } = await running
      .finally(() => {
        if (this.#running === running) this.#running = undefined;
      })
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

  /** Resolves when the server responds, or the connection breaks. Sends a statement only if none is running. */
  async ping(): Promise<void> {
    await (this.#running ?? this.run({ text: "select" })).catch(() => undefined);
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
export const READ_ONLY = "25006";

interface Attempt {
  readonly connection: Connection;
  readonly loggedIn: Promise<unknown>;
}

/**
 * Starts attempts in parallel until a server responds to one, as in Happy Eyeballs (RFC 8305). An attempt that went to a silent server hangs even after
 * the Service has moved to the new primary. The others are closed at the first byte, so that only one logs in. Rejects as soon as one is refused.
 */
export async function firstToRespond(
  config: pg.ClientConfig,
  staggerMs: () => number,
  signal: AbortSignal,
): Promise<Attempt> {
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

export function unreachable(cause: unknown): NoConnection {
  return new NoConnection("the database can't be reached", { cause });
}
