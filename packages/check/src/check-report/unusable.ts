import type { Problem } from "@holdfast/fleet/base";

/** A file that can't be checked. Every format shows its problems instead of a report. */
export interface UnusableFile {
  /** Path as given by the user. */
  readonly file: string;
  readonly problems: readonly Problem[];
}

/** Returns `at holdfast.yaml:3:7 kind`, omitting unknown parts. */
export function placeOf({ at, path }: Problem): string | undefined {
  if (at === undefined) return undefined;
  return `${at.file}:${at.line}:${at.column}${path === undefined ? "" : ` ${path}`}`;
}
