import { ObjectId, serialize } from "bson";
import type pg from "pg";
import { batchSizeAfter, Cursors } from "./cursors.ts";
import { throwIfConflict, translateWriteErrors } from "./errors.ts";
import type { Request } from "./messages.ts";
import type { Connection } from "./connection.ts";
import type { Primary } from "./primary.ts";
import { Transactions } from "./transactions.ts";
import { OwnSessions, writeIdOf, writeOnce, type WriteId, type WriteKind } from "./writes.ts";

export interface Query extends pg.QueryConfig {
  /** If undefined, the query runs in its own transaction. */
  readonly transaction: WriteId | undefined;
  /** Whether it can be sent again after a failover if the first response was lost. */
  readonly repeatable: boolean;
  /** Whether its result is returned only after the standby has all earlier changes. By default, that applies to queries that aren't repeatable. */
  readonly waitsForStandby?: boolean;
}

interface Page {
  readonly page: Buffer;
  readonly continuation: Buffer | null;
  readonly cursorid?: string;
}

const OK = serialize({ ok: 1 });
const CURSORS_MAX = 10_000;

/** The database, shared by all clients of a gateway. Errors are those of PostgreSQL, or a CommandError. */
export class Backend {
  /** Identifies the gateway for drivers behind a load balancer. */
  readonly serviceId = new ObjectId();
  readonly cursors = new Cursors(CURSORS_MAX, (ids) => this.#deleteCursorFiles(ids));
  readonly transactions: Transactions;
  readonly primary: Primary;
  readonly #ownSessions = new OwnSessions();

  constructor(primary: Primary) {
    this.primary = primary;
    this.transactions = new Transactions(primary);
  }

  async query<Row extends pg.QueryResultRow>({
    transaction,
    repeatable,
    waitsForStandby = !repeatable,
    ...query
  }: Query): Promise<readonly Row[]> {
    if (transaction !== undefined)
      return await this.transactions.run(transaction, (connection) => connection.run<Row>(query));
    const work = (connection: Connection) =>
      waitsForStandby ? connection.runAndConfirm<Row>(query) : connection.run<Row>(query);
    return await this.primary.run(work, { repeatable });
  }

  /** Reads a page of a result, and keeps the state for the next one. `cursor`: the cursor to continue. */
  async readPage(database: string, query: Query, cursor?: bigint): Promise<Uint8Array> {
    const [row] = await this.query<Page>(query);
    if (row === undefined) return OK;
    const id = cursor ?? BigInt(row.cursorid ?? 0);
    const { page, continuation } = row;
    if (continuation === null) this.cursors.finish(id);
    else this.cursors.keep(id, { database, continuation, batchSizeMax: batchSizeAfter(page) }, performance.now());
    return page;
  }

  /** Doesn't wait, because the client's own transaction may hold the last connection. After a failure, the server deletes the files when they expire. */
  #deleteCursorFiles(ids: readonly bigint[]): void {
    const text = "select documentdb_api_internal.delete_cursors($1)";
    this.query({ text, values: [ids], transaction: undefined, repeatable: true }).catch(() => undefined);
  }

  async write(request: Request, kind: WriteKind, transaction: WriteId | undefined): Promise<Uint8Array> {
    const { database, bytes, sequence, command, nameAsSent } = request;
    const namespace = `${database}.${String(command[nameAsSent])}`;
    if (transaction !== undefined) return await this.#writeInTransaction(request, kind, transaction, namespace);
    const write = { kind, database, command: bytes, sequence };
    const once = (id: WriteId) =>
      this.primary.run((connection) => writeOnce(connection, id, write), { repeatable: true });
    const id = writeIdOf(command);
    const answer = id === undefined ? await this.#ownSessions.use(once) : await once(id);
    return translateWriteErrors(answer ?? OK, namespace);
  }

  async #writeInTransaction(
    { database, bytes, sequence }: Request,
    kind: WriteKind,
    transaction: WriteId,
    namespace: string,
  ): Promise<Uint8Array> {
    const call = kind === "findandmodify" ? "find_and_modify($1, $2)" : `${kind}($1, $2, $3)`;
    const [row] = await this.query<{ answer: Buffer }>({
      text: `select p_result::bytea as answer from documentdb_api.${call}`,
      values: kind === "findandmodify" ? [database, bytes] : [database, bytes, sequence ?? null],
      transaction,
      repeatable: false,
    });
    const answer = row?.answer ?? OK;
    const translated = translateWriteErrors(answer, namespace);
    // As in MongoDB, a failed write ends the transaction.
    if (translated !== answer) {
      this.transactions.abort(transaction);
      throwIfConflict(translated);
    }
    return translated;
  }
}
