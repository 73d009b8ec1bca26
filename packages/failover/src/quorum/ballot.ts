/** Number of a proposal. Ballots are totally ordered, and two proposers never use the same one. */
export interface Ballot {
  readonly n: number;
  /** Name of the proposer. It orders ballots with the same number. */
  readonly by: string;
}

/** Lower than every proposed ballot. */
export const noBallot: Ballot = { n: 0, by: "" };

/** Returns a negative number, zero or a positive number if `a` is lower than, equal to or higher than `b`. */
export function compareBallots(a: Ballot, b: Ballot): number {
  if (a.n !== b.n) return a.n - b.n;
  return a.by === b.by ? 0 : a.by < b.by ? -1 : 1;
}

/**
 * Returns the highest value that a counter in a register, such as the ballot number, can plausibly have. A higher one was forged. With a fixed limit,
 * an attacker could write the limit itself, and the next increment would be refused everywhere. This one grows faster than any counter. It starts
 * so high that a wrong clock affects only forged values.
 */
export function counterLimit(wallTime: Date): number {
  return 2 ** 40 + wallTime.getTime();
}
