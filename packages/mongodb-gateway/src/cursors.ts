import { deserialize } from "bson";
import { CommandError } from "./errors.ts";

export interface Cursor {
  readonly database: string;
  /** State that the extension needs to continue. */
  readonly continuation: Uint8Array;
  /** Maximum number of documents on the next page. */
  readonly batchSizeMax: number;
}

/** The extension fills pages up to 16 MB, and each needs several times its size in the gateway's memory. */
const PAGE_BYTES = 1_000_000;
/** MongoDB's default. */
const FIRST_BATCH_SIZE = 101;

/** Estimates from a page how many documents fit into `PAGE_BYTES`. Drivers accept pages with fewer documents than they asked for. */
export function batchSizeAfter(page: Uint8Array): number {
  const parsed = deserialize(page, { fieldsAsRaw: { firstBatch: true, nextBatch: true } });
  const { firstBatch, nextBatch } = parsed["cursor"] as Readonly<Record<string, readonly unknown[]>>;
  const { length } = firstBatch ?? nextBatch ?? [];
  return length === 0 ? FIRST_BATCH_SIZE : Math.ceil((length * PAGE_BYTES) / page.length);
}

/** MongoDB's cursorTimeoutMillis. */
const UNUSED_MS = 600_000;

/** Open cursors, least recently used first. */
export class Cursors {
  readonly #max: number;
  readonly #deleteFiles: (ids: readonly bigint[]) => void;
  readonly #open = new Map<bigint, Cursor & { readonly usedAt: number }>();

  /** `deleteFiles` is called for cursors that end before their last page, because the server still stores the rest of their results. */
  constructor(max: number, deleteFiles: (ids: readonly bigint[]) => void) {
    this.#deleteFiles = deleteFiles;
    this.#max = max;
  }

  get count(): number {
    return this.#open.size;
  }

  keep(id: bigint, cursor: Cursor, now: number): void {
    this.#open.delete(id);
    this.#open.set(id, { ...cursor, usedAt: now });
    const evicted: bigint[] = [];
    for (const [oldest, { usedAt }] of this.#open) {
      if (this.#open.size - evicted.length <= this.#max && now - usedAt < UNUSED_MS) break;
      evicted.push(oldest);
    }
    this.kill(evicted);
  }

  find(id: bigint): Cursor {
    const cursor = this.#open.get(id);
    if (cursor === undefined) throw new CommandError("CursorNotFound", `cursor id ${id} not found`);
    return cursor;
  }

  /** Returns the cursors that were open. */
  kill(ids: readonly bigint[]): readonly bigint[] {
    const killed = ids.filter((id) => this.#open.delete(id));
    if (killed.length > 0) this.#deleteFiles(killed);
    return killed;
  }

  /** Removes a cursor after its last page. The server has already deleted its file. */
  finish(id: bigint): void {
    this.#open.delete(id);
  }
}
