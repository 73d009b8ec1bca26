import { randomBytes } from "node:crypto";
import { serialize } from "bson";
import { CommandError } from "./errors.ts";
import type { Connection } from "./connection.ts";
import type { Primary } from "./primary.ts";

/** The client's ID for a write, which makes retries idempotent. */
export interface WriteId {
  readonly session: Uint8Array;
  readonly number: bigint;
}

export type WriteKind = "insert" | "update" | "delete" | "findandmodify";

interface Write {
  /** `commit` records that a transaction was committed; `settle` checks that, and aborts it if it wasn't. */
  readonly kind: WriteKind | "commit" | "settle";
  readonly database: string;
  readonly command: Uint8Array;
  readonly sequence?: Uint8Array | undefined;
}

const NOTHING = serialize({});

/**
 * Executes a write at most once and returns its result, or undefined if it was aborted. The result is stored in the same
 * transaction, so a failover keeps both or neither. Each call writes, even if it finds the result, because only then does the commit wait until a
 * standby has the first one.
 */
export async function writeOnce(connection: Connection, id: WriteId, write: Write): Promise<Uint8Array | undefined> {
  const [row] = await connection.run<{ answer: Buffer | null }>({
    name: "write",
    text: "select holdfast.mongodb_write($1, $2, $3, $4, $5, $6) as answer",
    values: [id.session, id.number, write.kind, write.database, write.command, write.sequence ?? null],
  });
  return row?.answer ?? undefined;
}

/** Returns whether a transaction was committed. If not, it never will be. */
export async function settleTransaction(primary: Primary, id: WriteId): Promise<boolean> {
  const settle = { kind: "settle", database: "", command: NOTHING } as const;
  return (await primary.run((connection) => writeOnce(connection, id, settle), { repeatable: true })) !== undefined;
}

/**
 * Sessions of the gateway, for clients that don't identify their writes, so that a failover causes no duplicates there, either. Each is used by one
 * write at a time and then reused, because the database stores a row per session.
 */
export class OwnSessions {
  readonly #free: { readonly session: Uint8Array; number: bigint }[] = [];

  async use<T>(work: (id: WriteId) => Promise<T>): Promise<T> {
    const own = this.#free.pop() ?? { session: randomBytes(32), number: 0n };
    own.number += 1n;
    try {
      return await work({ ...own });
    } finally {
      this.#free.push(own);
    }
  }
}

/** The client's ID of a write or a transaction, from the fields `lsid` and `txnNumber`. */
export function writeIdOf(command: Readonly<Record<string, unknown>>): WriteId | undefined {
  const { lsid, txnNumber } = command;
  if (txnNumber === undefined) return undefined;
  const id = (lsid as { readonly id?: { readonly buffer?: unknown } } | undefined)?.id?.buffer;
  if (!(id instanceof Uint8Array) || typeof txnNumber !== "bigint")
    throw new CommandError("InvalidOptions", "txnNumber requires lsid, and must be a 64-bit integer");
  return { session: id, number: txnNumber };
}
