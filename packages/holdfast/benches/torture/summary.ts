import type { ApplicationReport } from "./application.ts";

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
