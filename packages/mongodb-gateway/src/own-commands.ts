import { setTimeout as sleep } from "node:timers/promises";
import { deserialize, serialize, type Document } from "bson";
import type { Backend } from "./backend.ts";
import type { OwnCommand } from "./commands.ts";
import { CommandError, decodeCode } from "./errors.ts";
import type { Login } from "./login.ts";
import { MESSAGE_BYTES_MAX, type Request } from "./messages.ts";
import type { WriteId } from "./writes.ts";

interface Asked {
  readonly request: Request;
  readonly transaction: WriteId | undefined;
  readonly backend: Backend;
  readonly login: Login;
}

const OK = { ok: 1 } as const;
const DOCUMENT_BYTES_MAX = 16 * 2 ** 20;
/** The gateway reports MongoDB 7.0, so that drivers use no newer features. */
const VERSION = [7, 0, 0, 0] as const;
const WIRE_VERSION = 21;
const INDEX_LOOK_MS = 100;

/** Commands that need more than one function of the extension. */
export const ownCommands: Readonly<
  Record<OwnCommand, (asked: Asked) => Promise<Document | Uint8Array> | Document | Uint8Array>
> = {
  hello,
  ismaster: hello,
  ping: () => OK,
  buildinfo: () => ({
    version: VERSION.slice(0, 3).join("."),
    versionArray: VERSION,
    maxBsonObjectSize: DOCUMENT_BYTES_MAX,
    ...OK,
  }),
  connectionstatus: ({ login: { user } }) => ({
    authInfo: { authenticatedUsers: user === undefined ? [] : [{ user, db: "admin" }], authenticatedUserRoles: [] },
    ...OK,
  }),
  saslstart: async ({ login, request }) => await login.start(request.command),
  saslcontinue: async ({ login, request }) => await login.goOn(request.command),
  logout: ({ login }) => {
    login.leave();
    return OK;
  },

  getmore: async ({ request, backend, transaction }) => {
    const id = request.command["getMore"] as bigint;
    const { database, continuation, batchSizeMax } = backend.cursors.find(id);
    // A batch size of 0 means no limit.
    const isTooLarge = (Number(request.command["batchSize"]) || Infinity) > batchSizeMax;
    const command = isTooLarge ? serialize({ ...request.command, batchSize: batchSizeMax }) : request.bytes;
    const query = {
      text: "select cursorpage::bytea as page, continuation::bytea from documentdb_api.cursor_get_more($1, $2, $3)",
      values: [database, command, continuation],
      transaction,
      repeatable: true,
    };
    return await backend.readPage(database, query, id);
  },
  killcursors: ({ request, backend }) => {
    const ids = request.command["cursors"] as readonly bigint[];
    const killed = backend.cursors.kill(ids);
    const missing = ids.filter((id) => !killed.includes(id));
    return { cursorsKilled: killed, cursorsNotFound: missing, cursorsAlive: [], cursorsUnknown: [], ...OK };
  },

  committransaction: async ({ backend, transaction }) => {
    await backend.transactions.commit(required(transaction));
    return OK;
  },
  aborttransaction: ({ backend, transaction }) => {
    backend.transactions.abort(required(transaction));
    return OK;
  },
  endsessions: () => OK,

  drop: async ({ request, backend, transaction }) => {
    const { database, command } = request;
    const text = "select documentdb_api.drop_collection($1, $2)";
    // A second attempt could delete documents that other clients have inserted since the first.
    await backend.query({ text, values: [database, command["drop"]], transaction, repeatable: false });
    return { ns: `${database}.${String(command["drop"])}`, ...OK };
  },
  dropdatabase: async ({ request: { database }, backend, transaction }) => {
    const text = "select documentdb_api.drop_database($1)";
    await backend.query({ text, values: [database], transaction, repeatable: false });
    return { dropped: database, ...OK };
  },
  renamecollection: async ({ request, backend, transaction }) => {
    const text = "select documentdb_api.rename_collection($1::documentdb_core.bson)";
    await backend.query({ text, values: [request.bytes], transaction, repeatable: false });
    return OK;
  },
  dropindexes: async ({ request, backend, transaction }) => {
    const text = "call documentdb_api.drop_indexes($1, $2)";
    await backend.query({ text, values: [request.database, request.bytes], transaction, repeatable: false });
    return OK;
  },
  createindexes: createIndexes,
};

/** Responds like mongos, the router of a sharded cluster, so that drivers let the gateway find the primary. */
function hello({ request: { command, name }, backend }: Asked): Document {
  return {
    [name === "hello" ? "isWritablePrimary" : "ismaster"]: true,
    helloOk: true,
    msg: "isdbgrid",
    maxBsonObjectSize: DOCUMENT_BYTES_MAX,
    maxMessageSizeBytes: MESSAGE_BYTES_MAX,
    maxWriteBatchSize: 100_000,
    localTime: new Date(),
    logicalSessionTimeoutMinutes: 30,
    minWireVersion: 0,
    maxWireVersion: WIRE_VERSION,
    readOnly: false,
    ...(command["loadBalanced"] === true ? { serviceId: backend.serviceId } : {}),
    ...(command["saslSupportedMechs"] === undefined ? {} : { saslSupportedMechs: ["SCRAM-SHA-256"] }),
    ...OK,
  };
}

/** The database builds indexes in the background, but MongoDB responds only when they are ready. */
async function createIndexes({ request, backend, transaction }: Asked): Promise<Document> {
  if (transaction !== undefined) {
    backend.transactions.abort(transaction);
    throw new CommandError("OperationNotSupportedInTransaction", "createIndexes can't run in a transaction");
  }
  const begun = {
    text: "select retval::bytea as answer, requests::bytea from documentdb_api.create_indexes_background($1, $2)",
    values: [request.database, request.bytes],
    transaction: undefined,
    // Creating an existing index is a no-op, so a retry is safe.
    repeatable: true,
    waitsForStandby: true,
  };
  const [row] = await backend.query<{ answer: Buffer; requests: Buffer | null }>(begun);
  if (row === undefined) return OK;
  const answer = resultOf(row.answer);
  // All indexes already exist.
  if (row.requests === null || deserialize(row.requests)["indexRequest"] === undefined) return answer;
  const look = {
    text: "select retval::bytea as answer, complete from documentdb_api_internal.check_build_index_status($1)",
    values: [row.requests],
    transaction: undefined,
    repeatable: true,
    waitsForStandby: true,
  };
  for (;;) {
    const [status] = await backend.query<{ answer: Buffer; complete: boolean }>(look);
    if (status?.complete !== false) {
      if (status !== undefined) resultOf(status.answer);
      return answer;
    }
    await sleep(INDEX_LOOK_MS);
  }
}

/** Parses `{ raw: { defaultShard: { ..., ok: 0 or 1, code, errmsg } } }`, the format of mongos. Throws if it contains an error. */
function resultOf(answer: Uint8Array): Document {
  const { raw, ...rest } = deserialize(answer);
  const { defaultShard: shard = rest } = (raw ?? {}) as { readonly defaultShard?: Document };
  if (shard["ok"] === 1) return shard;
  throw new CommandError(decodeCode(Number(shard["code"])), String(shard["errmsg"]));
}

function required(transaction: WriteId | undefined): WriteId {
  if (transaction !== undefined) return transaction;
  throw new CommandError("InvalidOptions", "the command needs lsid, txnNumber and autocommit: false");
}
