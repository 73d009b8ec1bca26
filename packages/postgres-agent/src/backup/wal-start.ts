import type { WalPoint } from "../replication/base-backup/receive.ts";
import type { TimelineEnd } from "../replication/lineage.ts";
import type { Lsn } from "../replication/lsn.ts";
import { effectiveEnds, parseWalObject, SEGMENT_BYTES, segmentOf } from "./archive.ts";
import type { StoredObject } from "./targets/target.ts";

export interface WalSource {
  readonly timeline: number;
  /** Ends of earlier timelines, oldest first. */
  readonly history: readonly TimelineEnd[];
  /** Number of the oldest segment on the server. */
  readonly oldestSegment: bigint;
  /** Position from which the replication slot keeps WAL. */
  readonly kept: Lsn;
}

/** Returns where archiving continues: after the last full segment of the newest common timeline. `gap`: the server no longer has the next segment. */
export function archiveStartPoint(
  wal: readonly StoredObject[],
  source: WalSource,
): WalPoint & { readonly gap: boolean } {
  const chain = [
    ...effectiveEnds(source.history).map(({ timeline, end }) => ({ timeline, end: segmentOf(end) })),
    { timeline: source.timeline, end: undefined },
  ];
  // Several timelines may end within one segment. Only the last timeline's file has the complete segment, including its beginning.
  const timelineOf = (segment: bigint) =>
    chain.find(({ end }) => end !== undefined && end > segment)?.timeline ?? source.timeline;
  const stored = wal.flatMap((object) => parseWalObject(object) ?? []);
  const whole = stored.filter(({ partial }) => !partial);
  for (let index = chain.length - 1; index >= 0; index -= 1) {
    const { timeline, end } = chain[index] ?? { timeline: 0 };
    const segments = whole.filter((object) => object.timeline === timeline).map(({ segment }) => segment);
    if (segments.length === 0) continue;
    const next = segments.reduce((a, b) => (a > b ? a : b)) + 1n;
    const start = end !== undefined && end < next ? end : next;
    if (start < source.oldestSegment) break;
    return { timeline: timelineOf(start), position: start * SEGMENT_BYTES, gap: false };
  }
  const first = segmentOf(source.kept);
  return {
    timeline: timelineOf(first),
    position: first * SEGMENT_BYTES,
    gap: stored.some(({ partial, segment }) => !partial || segment < first),
  };
}
