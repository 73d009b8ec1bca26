import type { Client } from "pg";
import type { Log } from "../log.ts";
import { observe, type Snapshot } from "./observe.ts";
import type { PostgresServer } from "./server.ts";
import { close, connect, type Login } from "./session.ts";

/** How long a result may be reused, in milliseconds. Concurrent callers then cause only one query. */
const FRESH_MS = 100;

/** Observes the server through a single session that the agent keeps open. */
export class ServerView {
  readonly #server: PostgresServer;
  readonly #login: () => Login;
  readonly #log: Log;
  #session: Promise<Client> | undefined;
  #seen: { readonly snapshot: Snapshot; readonly at: number; readonly start: number } | undefined;
  #pendingRead: Promise<Snapshot | undefined> | undefined;
  /** Number of the server start in which it was seen to have replayed all WAL on disk (observe.ts). */
  #readAllOfStart = -1;
  #promotionOfStart = -1;

  constructor(server: PostgresServer, login: () => Login, log: Log) {
    this.#server = server;
    this.#login = login;
    this.#log = log;
  }

  /** The last known state since the server was started. */
  get last(): Snapshot | undefined {
    return this.#server.isAlive && this.#seen?.start === this.#server.starts ? this.#seen.snapshot : undefined;
  }

  /** True if the server is still in recovery but may become writable at any moment. */
  get promoting(): boolean {
    return this.#server.isAlive && this.#promotionOfStart === this.#server.starts && this.last?.inRecovery !== false;
  }

  /** Call this before a promotion. A promotion can't be canceled, only ended by stopping the server. */
  expectPromotion(): void {
    this.#promotionOfStart = this.#server.starts;
  }

  /** True unless the server is known to be in recovery and to stay there. */
  get mayBeWritable(): boolean {
    return this.#server.isAlive && (this.promoting || !(this.last?.inRecovery ?? this.#server.markedForRecovery));
  }

  /** Returns the server's state, at most `maxAgeMs` old, or undefined if it doesn't respond. Runs only one query at a time. */
  async read(maxAgeMs = FRESH_MS): Promise<Snapshot | undefined> {
    const { last } = this;
    if (last !== undefined && this.#seen !== undefined && performance.now() - this.#seen.at < maxAgeMs) return last;
    this.#pendingRead ??= this.#ask().finally(() => (this.#pendingRead = undefined));
    return await this.#pendingRead;
  }

  async #ask(): Promise<Snapshot | undefined> {
    if (!this.#server.isAlive) return undefined;
    const start = this.#server.starts;
    try {
      const { snapshot, readAll } = await observe(await this.session(), this.#readAllOfStart === start);
      if (start !== this.#server.starts) return undefined;
      if (readAll) this.#readAllOfStart = start;
      this.#seen = { snapshot, at: performance.now(), start };
      return snapshot;
    } catch (error) {
      this.#log.debug({ error: (error as Error).message }, "the server doesn't respond");
      this.disconnect();
      return undefined;
    }
  }

  /** Returns the session, and opens it if needed. Rejects if the server refuses the connection. */
  async session(): Promise<Client> {
    this.#session ??= connect(this.#login());
    return await this.#session;
  }

  /** Closes the session. Pending queries fail. */
  disconnect(): void {
    void this.#session?.then(close, () => undefined);
    this.#session = undefined;
  }
}
