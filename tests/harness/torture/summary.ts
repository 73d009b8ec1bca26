import { median } from "../median.ts";
import type { ApplicationReport } from "./application.ts";

const NAME_COLUMNS = 64;

/** One fault, or two that overlap, and the recovery. */
export interface Round {
  readonly name: string;
  readonly gapsMs: { readonly writes: number; readonly transfers: number };
  readonly wholeAfterMs: number;
}

export function describeRound({ name, gapsMs: { writes, transfers }, wholeAfterMs }: Round): string {
  return `${name.padEnd(NAME_COLUMNS)} no write for ${writes} ms, no transfer for ${transfers} ms, whole after ${wholeAfterMs} ms`;
}

/** A table of the time without an acknowledged write, by fault. Each pair of faults has its own row. */
export function describeFaults(rounds: readonly Round[]): string {
  const names = [...new Set(rounds.map(({ name }) => name))].sort();
  const rows = names.map((name) => {
    const gaps = rounds.filter((round) => round.name === name).map(({ gapsMs }) => gapsMs.writes);
    return [name, String(gaps.length), `${median(gaps)} ms`, `${Math.max(...gaps)} ms`];
  });
  const width = Math.max(...names.map(({ length }) => length));
  return [["fault", "times", "median gap", "longest gap"], ...rows]
    .map((row) => row.map((cell, index) => (index === 0 ? cell.padEnd(width) : cell.padStart(13))).join(""))
    .join("\n");
}

export function hasFailed({ lost, doubled, staleReads, byOldPrimary, readOnlyBehind }: ApplicationReport): boolean {
  return lost + doubled + staleReads + byOldPrimary + readOnlyBehind > 0;
}

/** Adds up the reports of one or more runs. */
export function describeReports(reports: readonly ApplicationReport[]): string {
  const sum = (key: keyof ApplicationReport) => reports.reduce((total, report) => total + report[key], 0);
  const counts = `${sum("writes")} writes, ${sum("reads")} reads; lost ${sum("lost")}, doubled ${sum("doubled")}, stale reads ${sum("staleReads")}`;
  if (sum("primaries") === 0) return `${counts}\ntwo writers and -ro aren't checked with MongoDB's driver`;
  const lagMs = Math.round(Math.max(...reports.map(({ longestLagMs }) => longestLagMs)));
  return [
    counts,
    `${sum("primaries")} primaries; writes acknowledged by an old primary ${sum("byOldPrimary")}`,
    `-ro was at most ${lagMs} ms behind; sites where it didn't catch up ${sum("readOnlyBehind")}`,
  ].join("\n");
}
