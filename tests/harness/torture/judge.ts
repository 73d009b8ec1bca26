/** A primary. Each promotion starts a higher timeline. */
export interface Writer {
  readonly site: string;
  readonly timeline: number;
}

/** An acknowledged write. Times in ms on the client's monotonic clock. */
export interface AcknowledgedWrite {
  readonly id: number;
  /** When the first attempt was sent. */
  readonly startedAt: number;
  readonly endedAt: number;
  /** The primary that acknowledged it, if the driver can report that. */
  readonly writer?: Writer | undefined;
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
  /** Number of acknowledged writes that are missing at the end. */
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

export interface WritersVerdict {
  /** Number of primaries that acknowledged writes, one for each promotion. If 0, the driver doesn't report them, and nothing was checked. */
  readonly primaries: number;
  /** Number of writes that a primary acknowledged although they started after a newer primary had acknowledged one. */
  readonly byOldPrimary: number;
}

/** Checks that there were never two writers. A write that started earlier may be acknowledged late, because its response can be delayed. */
export function judgeWriters(acknowledged: readonly AcknowledgedWrite[]): WritersVerdict {
  const firstEnds = new Map<string, Writer & { readonly endedAt: number }>();
  for (const { writer, endedAt } of acknowledged.toSorted((a, b) => b.endedAt - a.endedAt))
    if (writer !== undefined) firstEnds.set(`${writer.site} ${writer.timeline}`, { ...writer, endedAt });
  const primaries = [...firstEnds.values()];
  // Two servers that were promoted from the same timeline get the same number.
  const replaces = (other: Writer, { site, timeline }: Writer): boolean =>
    other.timeline > timeline || (other.timeline === timeline && other.site !== site);
  const late = acknowledged.filter(
    ({ writer, startedAt }) =>
      writer !== undefined && primaries.some((other) => other.endedAt < startedAt && replaces(other, writer)),
  );
  return { primaries: primaries.length, byOldPrimary: late.length };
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
