/** An acknowledged write. Times in ms on the client's monotonic clock. */
export interface AcknowledgedWrite {
  readonly id: number;
  /** When the first attempt was sent. */
  readonly startedAt: number;
  readonly endedAt: number;
}

/** A write found in the database after the run. */
export interface StoredWrite {
  readonly id: number;
}

export interface Transfer {
  readonly id: number;
  readonly source: number;
  readonly target: number;
  readonly amount: number;
}

export interface Verdict {
  /** Number of acknowledged writes that are missing at the end. This also detects two primaries, because only one of their histories survives. */
  readonly lost: number;
  /** Number of duplicate writes and transfers, plus accounts whose balance doesn't match their transfers. */
  readonly doubled: number;
}

export function judge(
  acknowledged: readonly AcknowledgedWrite[],
  stored: readonly StoredWrite[],
  bank: {
    readonly acknowledged: readonly number[];
    readonly transfers: readonly Transfer[];
    readonly balances: readonly number[];
  },
): Verdict {
  const writes = new Set(stored.map(({ id }) => id));
  const transfers = new Set(bank.transfers.map(({ id }) => id));
  const missing = acknowledged.filter(({ id }) => !writes.has(id)).length;
  const duplicates = stored.length - writes.size + bank.transfers.length - transfers.size;
  return {
    lost: missing + bank.acknowledged.filter((id) => !transfers.has(id)).length,
    doubled: duplicates + countWrongBalances(bank.transfers, bank.balances),
  };
}

/** All accounts start with a balance of 0. */
function countWrongBalances(transfers: readonly Transfer[], balances: readonly number[]): number {
  const expected = balances.map(() => 0);
  for (const { source, target, amount } of transfers) {
    expected[source] = (expected[source] ?? 0) - amount;
    expected[target] = (expected[target] ?? 0) + amount;
  }
  return balances.filter((balance, account) => balance !== expected[account]).length;
}
