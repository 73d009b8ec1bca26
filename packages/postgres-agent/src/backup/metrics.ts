import type { BackupStatus } from "./contract.ts";

type Sample = readonly [labels: Readonly<Record<string, string>>, value: number];

/** https://prometheus.io/docs/instrumenting/exposition_formats/ (text format 0.0.4) */
export function renderMetrics(
  store: string,
  { targets, rehearsal }: Pick<BackupStatus, "targets" | "rehearsal">,
): string {
  const own = targets.filter(({ relieved }) => relieved !== true);
  const seconds = (time: string): number => Date.parse(time) / 1_000;
  return [
    family("holdfast_backup_archived_seconds", "Time up to which all commits are archived.", [
      ...own.map(({ target, archivedUntil }): Sample => [
        { store, target },
        archivedUntil === undefined ? 0 : seconds(archivedUntil),
      ]),
    ]),
    family("holdfast_backup_taken_seconds", "Time of the newest base backup.", [
      ...own.map(({ target, backups }): Sample => [
        { store, target },
        seconds(backups.at(-1)?.endedAt ?? "1970-01-01"),
      ]),
    ]),
    family("holdfast_backup_rehearsal_passed", "1 if the last test restore passed, otherwise 0.", [
      ...(rehearsal === undefined
        ? []
        : [[{ store, target: rehearsal.target }, rehearsal.state === "passed" ? 1 : 0] as const]),
    ]),
    family(
      "holdfast_backup_rehearsed_seconds",
      "Time of the last test restore.",
      rehearsal === undefined ? [] : [[{ store, target: rehearsal.target }, seconds(rehearsal.at)]],
    ),
    family(
      "holdfast_backup_failing",
      "1 if WAL or a base backup can't be stored, otherwise 0.",
      own.map(({ target, problem }) => [{ store, target }, problem === undefined ? 0 : 1]),
    ),
  ].join("");
}

function family(name: string, help: string, samples: readonly Sample[]): string {
  const lines = samples.map(([labels, value]) => {
    const text = Object.entries(labels).map(([label, content]) => `${label}="${content}"`);
    return `${name}{${text.join(",")}} ${value}\n`;
  });
  return `# HELP ${name} ${help}\n# TYPE ${name} gauge\n${lines.join("")}`;
}
