import { serialize } from "bson";
import pg from "pg";
import { isAnswer, type Connection } from "./connection.ts";
import { CommandError, translateError } from "./errors.ts";
import type { CheckedOut, Primary } from "./primary.ts";
import { settleTransaction, writeOnce, type WriteId } from "./writes.ts";

/** MongoDB's transactionLifetimeLimitSeconds. */
const LIFETIME_MS = 60_000;
const COMMITTED = serialize({ ok: 1 });
/**
 * The server ends a transaction after this time without a statement or heartbeat. Otherwise the documents that a lost gateway has changed would stay
 * locked until TCP gives up.
 */
const SILENCE_MS = 2_000;
/** A statement that waits for a lock keeps its transaction's locks and connection. After this time it fails with a conflict. */
const LOCK_WAIT_MS = 5_000;
/** Uses a snapshot like MongoDB: changing a document that another client has changed since causes a conflict. */
const BEGIN = `begin isolation level repeatable read; set local idle_in_transaction_session_timeout = ${SILENCE_MS}; set local lock_timeout = ${LOCK_WAIT_MS}`;

interface Transaction extends CheckedOut {
  readonly number: bigint;
  readonly timer: NodeJS.Timeout;
}

/** Open transactions, each with its own connection. They belong to a session, not to a client's connection. */
export class Transactions {
  readonly #primary: Primary;
  readonly #open = new Map<string, Transaction>();

  constructor(primary: Primary) {
    this.#primary = primary;
  }

  get count(): number {
    return this.#open.size;
  }

  async begin(id: WriteId): Promise<void> {
    rollBack(this.#take(keyOf(id)));
    try {
      const { connection, release } = await this.#primary.runAndKeep((free) => free.run({ text: BEGIN }), {
        repeatable: true,
      });
      // The client may have timed out and started another transaction in the meantime.
      rollBack(this.#take(keyOf(id)));
      const endsAt = performance.now() + LIFETIME_MS;
      const timer = setInterval(() => {
        // Keeps the session from timing out. If the connection is broken, the next statement reports it.
        if (performance.now() < endsAt) void connection.ping();
        else this.abort(id);
      }, SILENCE_MS / 4).unref();
      this.#open.set(keyOf(id), { number: id.number, timer, connection, release });
    } catch (cause) {
      throw gone("the transaction could not be started", cause);
    }
  }

  /** Runs a statement of a transaction. As in MongoDB, an error ends the transaction. */
  async run<T>(id: WriteId, work: (connection: Connection) => Promise<T>): Promise<T> {
    const transaction = this.#find(id);
    if (transaction === undefined) throw gone(`transaction ${id.number} isn't open`);
    try {
      return await work(transaction.connection);
    } catch (error) {
      if (this.#find(id) === undefined) throw gone(`transaction ${id.number} was aborted`, error);
      this.abort(id);
      if (error instanceof pg.DatabaseError && error.severity === "ERROR") throw translateError(error, true);
      throw error instanceof CommandError ? error : gone("the primary of the database has changed", error);
    }
  }

  /** Also handles a repeated commit, perhaps from another gateway, because the database stores the result. */
  async commit(id: WriteId): Promise<void> {
    const transaction = this.#find(id);
    if (transaction !== undefined && (await this.#tryCommit(id, transaction))) return;
    const isCommitted = await settleTransaction(this.#primary, id).catch((cause: unknown) => {
      if (!isAnswer(cause)) throw cause;
      // Without the label, the application would assume a rollback, and might run a committed transaction again.
      throw new CommandError(translateError(cause, false).codeName, cause.message, ["UnknownTransactionCommitResult"], {
        cause,
      });
    });
    if (!isCommitted) throw gone("the transaction was not committed");
  }

  /** False if it isn't committed, or if that is unknown. */
  async #tryCommit(id: WriteId, transaction: Transaction): Promise<boolean> {
    // A rollback between the two statements would let "commit" succeed without an effect, so nothing else may end the transaction now.
    this.#take(keyOf(id));
    const { connection, release } = transaction;
    try {
      const record = { kind: "commit", database: "", command: COMMITTED } as const;
      if ((await writeOnce(connection, id, record)) === undefined) throw gone("the transaction was aborted");
      await connection.run({ text: "commit" });
      release();
      return true;
    } catch (error) {
      rollBack(transaction);
      if (error instanceof pg.DatabaseError && error.severity === "ERROR") throw translateError(error, true);
      return false;
    }
  }

  abort(id: WriteId): void {
    if (this.#find(id) !== undefined) rollBack(this.#take(keyOf(id)));
  }

  #find(id: WriteId): Transaction | undefined {
    const transaction = this.#open.get(keyOf(id));
    return transaction?.number === id.number ? transaction : undefined;
  }

  #take(key: string): Transaction | undefined {
    const transaction = this.#open.get(key);
    this.#open.delete(key);
    clearInterval(transaction?.timer);
    return transaction;
  }
}

function rollBack(transaction: CheckedOut | undefined): void {
  if (transaction === undefined) return;
  // A rollback would wait for the running statement, and keep the locks until then.
  if (transaction.connection.isBusy) transaction.release(true);
  else
    transaction.connection.run({ text: "rollback" }).then(
      () => transaction.release(),
      () => transaction.release(true),
    );
}

function keyOf({ session }: WriteId): string {
  return Buffer.from(session).toString("hex");
}

/** Returns an error that makes drivers retry the whole transaction. */
function gone(message: string, cause?: unknown): CommandError {
  return new CommandError("NoSuchTransaction", message, ["TransientTransactionError"], { cause });
}
