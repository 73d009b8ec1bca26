/**
 * A timeline of the write-ahead log. It starts at a promotion or at the creation of the database. The content of records isn't simulated: two servers on
 * the same timeline have the same records. So a server's history is just a timeline and a length, and cloning is cheap.
 */
export interface Timeline {
  readonly number: number;
  readonly parent: Timeline | undefined;
  /** Number of records before this timeline. They all belong to the parent. */
  readonly from: number;
}

/** All records up to number `length` of `timeline`. */
export interface History {
  readonly timeline: Timeline;
  readonly length: number;
}

export function newDatabase(): History {
  return { timeline: { number: 1, parent: undefined, from: 0 }, length: 1 };
}

/** Returns the history after a promotion. The first record of the new timeline is the promotion itself. */
export function promoted({ timeline, length }: History): History {
  return { timeline: { number: timeline.number + 1, parent: timeline, from: length }, length: length + 1 };
}

/** True if `history` starts with all records of `part`. */
export function includes(history: History, part: History): boolean {
  let length = history.length;
  for (let line: Timeline | undefined = history.timeline; line !== undefined; line = line.parent) {
    if (line === part.timeline) return part.length <= length;
    length = Math.min(length, line.from);
  }
  return false;
}

/** Returns the first `length` records of a history, with the timeline in which they end. */
export function beginningOf({ timeline }: History, length: number): History {
  let line = timeline;
  while (length <= line.from && line.parent !== undefined) line = line.parent;
  return { timeline: line, length };
}

export function isSameDatabase(a: History, b: History): boolean {
  return rootOf(a.timeline) === rootOf(b.timeline);
}

function rootOf(timeline: Timeline): Timeline {
  let line = timeline;
  while (line.parent !== undefined) line = line.parent;
  return line;
}

const texts: string[] = [];
const RECORD_BYTES = 0x60;
const FIRST_BYTE = 0x3000000;

/** Formats a length as `pg_lsn` text. Cached, because the same values are formatted often. */
export function positionText(length: number): string {
  return (texts[length] ??= `0/${(FIRST_BYTE + length * RECORD_BYTES).toString(16).toUpperCase()}`);
}

export function recordsBytes(count: number): number {
  return count * RECORD_BYTES;
}
