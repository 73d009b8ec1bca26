import type { StoreStatus } from "./site-status.ts";

/** One site's report on a store. */
export interface StoreReport {
  readonly site: string;
  readonly store: StoreStatus;
}

/**
 * Returns the most current report on a store. The highest term wins, because a site that was down reports stale state. Within a term, the result of an
 * election is newer than the election, and the primary's report is preferred.
 */
export function newestReport(reports: readonly StoreReport[]): StoreReport | undefined {
  return [...reports].sort((a, b) => compare(rank(b), rank(a)))[0];
}

/**
 * Returns a site's role in the newest term. A site that was away still reports itself as primary for some seconds after another site has taken over. Its lease
 * expired before that, so it isn't primary any more.
 */
export function currentRole({ role, term = 0 }: StoreStatus, newestTerm = 0): StoreStatus["role"] | "unknown" {
  return role === "primary" && term < newestTerm ? "unknown" : role;
}

function rank({ site, store: { term = 0, phase, primary } }: StoreReport): readonly number[] {
  return [term, phase === "serving" ? 1 : 0, primary === site ? 1 : 0];
}

function compare(a: readonly number[], b: readonly number[]): number {
  return a.map((value, index) => value - (b[index] ?? 0)).find((difference) => difference !== 0) ?? 0;
}
