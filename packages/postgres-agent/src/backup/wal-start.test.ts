import { describe, expect, it } from "vitest";
import { segmentName } from "../replication/base-backup/wal-messages.ts";
import { SEGMENT_BYTES } from "./archive.ts";
import { archiveStartPoint, type WalSource } from "./wal-start.ts";

const at = (segment: number) => BigInt(segment) * SEGMENT_BYTES;
const wal = (...segments: readonly (readonly [timeline: number, segment: number, partial?: ".partial"])[]) =>
  segments.map(([timeline, segment, partial = ""]) => ({
    name: `wal/${segmentName(timeline, at(segment), SEGMENT_BYTES)}${partial}.gz.age`,
    bytes: 1,
    modifiedAt: new Date(0),
  }));
/** Promoted in the middle of segment 20, and again in that of 30. */
const twicePromoted: WalSource = {
  timeline: 3,
  history: [
    { timeline: 1, end: at(20) + 99n },
    { timeline: 2, end: at(30) + 99n },
  ],
  oldestSegment: 10n,
  kept: at(31) + 5n,
};
const thereAndBack: WalSource = {
  ...twicePromoted,
  history: [1, 2].map((timeline) => ({ timeline, end: at(20) + BigInt(timeline) })),
};
const neverPromoted: WalSource = { timeline: 1, history: [], oldestSegment: 10n, kept: at(12) + 5n };

describe("where archiving goes on", () => {
  it.each([
    ["in an empty archive", neverPromoted, wal(), [1, 12, false]],
    ["after the last whole segment", neverPromoted, wal([1, 14], [1, 15], [1, 16, ".partial"]), [1, 16, false]],
    ["on the old timeline, as far as it goes", twicePromoted, wal([1, 17]), [1, 18, false]],
    ["on the next timeline, with the segment that both share", twicePromoted, wal([1, 19]), [2, 20, false]],
    ["on the last of several timelines that began in one segment", thereAndBack, wal([1, 19]), [3, 20, false]],
    ["on the newest that both have", twicePromoted, wal([1, 19], [2, 29], [3, 30]), [3, 31, false]],
    ["after the fork, although a former primary went further", twicePromoted, wal([1, 25]), [2, 20, false]],
    ["with a gap, where the server removed what comes next", neverPromoted, wal([1, 5]), [1, 12, true]],
    ["with a gap after a partial segment", neverPromoted, wal([1, 5, ".partial"]), [1, 12, true]],
    ["with a gap, on another line of timelines", neverPromoted, wal([7, 40]), [1, 12, true]],
  ])("%s", (_, source, stored, [timeline, segment, gap]) => {
    expect(archiveStartPoint(stored, source)).toEqual({ timeline, position: at(Number(segment)), gap });
  });
});
