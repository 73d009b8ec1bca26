import type { Item, Rating, Tally, ThemedSite } from "../ratings.ts";

/** Storage for items and ratings. Two databases implement it, and `conformance.ts` tests both. */
export interface RatingsRepository {
  /**
   * Creates the schema and fills an empty database. Can be called repeatedly, and by several instances at once. Rejects with DatabaseUnavailable if
   * no writable database is available. If the database is already set up, nothing is written.
   */
  prepare(): Promise<void>;
  /** Ordered by uid, then name. */
  items(): Promise<readonly Item[]>;
  /** One entry per item, including items without ratings, in any order. */
  tallies(): Promise<readonly Tally[]>;
  themedSite(shortCode: string): Promise<ThemedSite | null>;
  /** Stores the item unless its ID exists. Returns `key-reused` if the existing item is different. */
  addItem(item: Item): Promise<WriteOutcome>;
  /** Stores all ratings or none, and each ID only once. IDs within a call must differ. */
  addRatings(ratings: readonly Rating[]): Promise<WriteOutcome>;
  /** Resolves if reads work. Otherwise rejects with DatabaseUnavailable within `budgetMs`. */
  checkReads(budgetMs: number): Promise<void>;
  pools(): readonly PoolState[];
  /** Closes idle connections now, and busy ones when they finish. */
  close(): Promise<void>;
}

/**
 * Result of a write. `saved`: durable as configured in the database (synchronous standbys, majority). `not-saved`: nothing was stored. `unknown`:
 * it may have been stored; a retry with the same IDs is safe and returns the result.
 */
export type WriteOutcome =
  | { readonly kind: "saved" }
  | { readonly kind: "not-saved"; readonly reason: string }
  | { readonly kind: "unknown"; readonly reason: string }
  | { readonly kind: "unknown-item" }
  | { readonly kind: "key-reused" };

export interface PoolState {
  readonly name: "writes" | "reads" | "reads-fallback";
  readonly open: number;
  readonly idle: number;
  readonly waiting: number;
}

/** No database responded. The reason contains no addresses or credentials, so it can be shown to users. */
export class DatabaseUnavailable extends Error {
  override readonly name = "DatabaseUnavailable";
  readonly code: string;
  /** The database responds, but the application's tables don't exist. */
  readonly schemaMissing: boolean;

  constructor(
    reason: string,
    options: { readonly code: string; readonly schemaMissing?: boolean; readonly cause?: unknown },
  ) {
    super(reason, { cause: options.cause });
    this.code = options.code;
    this.schemaMissing = options.schemaMissing ?? false;
  }
}
