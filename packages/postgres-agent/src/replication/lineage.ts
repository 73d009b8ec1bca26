import { parseLsn, type Lsn } from "./lsn.ts";

/**
 * Decides whether a server can follow an upstream with the data that it has. If the server accepted writes that the upstream lacks, streaming on top of
 * them would corrupt the database. So the agent first compares the timelines of both servers (as pg_rewind does) and their lists of promotions. Timelines
 * alone are not enough: two servers that were both promoted from timeline 1 at the same position are both on timeline 2, and PostgreSQL would connect them.
 */
export interface OwnData {
  readonly systemIdentifier: string;
  readonly timeline: number;
  /** End of this server's WAL, completely replayed. */
  readonly position: Lsn;
  /** IDs of all promotions in its history, oldest first. The first one is the creation of the database. */
  readonly promotions: readonly string[];
  /** IDs of the databases that this one has replaced by a restore. */
  readonly replaced?: readonly string[];
  /** True if the server may have accepted writes after a promotion that isn't in the list yet. */
  readonly promotionUnrecorded: boolean;
}

export interface UpstreamData {
  readonly site: string;
  readonly inRecovery: boolean;
  readonly systemIdentifier: string;
  readonly timeline: number;
  /** Read this after the standby's own position. */
  readonly position: Lsn;
  readonly history: readonly TimelineEnd[];
  readonly promotions: readonly string[];
  readonly replaced?: readonly string[];
  readonly walSegmentBytes: number;
  /** Number of the oldest WAL segment that it still has. */
  readonly oldestSegment: bigint;
}

/** One line of a timeline history file. The next timeline starts at `end`. */
export interface TimelineEnd {
  readonly timeline: number;
  readonly end: Lsn;
}

export type LineageResult =
  | { readonly kind: "follow" }
  /**
   * The data can't follow the upstream, so the server must be cloned. `diverged`: it has writes that the upstream doesn't have. `forkedAt`: where its
   * timeline left the upstream's, if `pg_rewind` can return to that point. `keepsOld`: the data must be set aside.
   */
  | {
      readonly kind: "clone";
      readonly reason: string;
      readonly diverged: boolean;
      readonly forkedAt?: Lsn;
      readonly keepsOld?: true;
    }
  /** The server must not follow now. It may need an operator's decision. */
  | { readonly kind: "refuse"; readonly reason: string };

export function compareLineage(own: OwnData, upstream: UpstreamData): LineageResult {
  if (upstream.inRecovery) return refuse("the upstream is not a primary");
  const [ownBeginning] = own.promotions;
  if (upstream.replaced?.includes(ownBeginning ?? ""))
    return { ...clone("the upstream's data was restored from a backup"), keepsOld: true };
  if (own.replaced?.includes(upstream.promotions[0] ?? ""))
    return { ...clone("another site took over before the restore was complete"), keepsOld: true };
  const sameDatabase =
    own.systemIdentifier === upstream.systemIdentifier &&
    (ownBeginning === undefined || ownBeginning === upstream.promotions[0]);
  if (!sameDatabase && own.replaced?.some((id) => upstream.replaced?.includes(id)))
    return { ...clone("the restore was repeated while this site was offline"), keepsOld: true };
  // The upstream may have lost its disk and started with an empty database. Then this is the last copy, so only an operator may delete it.
  if (!sameDatabase)
    return refuse(
      "the upstream holds another database: if that is intended, empty this standby's data folder manually",
    );

  if (own.promotionUnrecorded) return clone("this server was promoted, but the promotion wasn't recorded");
  const lastPromotion = own.promotions.at(-1);
  if (lastPromotion !== undefined && !upstream.promotions.includes(lastPromotion)) {
    return clone("this server was promoted in a term that the upstream does not know");
  }
  const end = endOf(own.timeline, upstream);
  if (end === undefined) return clone(`the upstream does not know timeline ${own.timeline}`);
  if (own.position > end) {
    // pg_rewind compares only the numbers of timelines. They are reliable if the upstream knows this server's last promotion.
    const canRewind = own.timeline !== upstream.timeline && lastPromotion !== undefined;
    return { ...clone("this server has writes that the upstream does not have"), ...(canRewind && { forkedAt: end }) };
  }
  if (own.position / BigInt(upstream.walSegmentBytes) < upstream.oldestSegment) {
    return { ...clone("the upstream has removed WAL that this server needs"), diverged: false };
  }
  return { kind: "follow" };
}

/** A WAL position on the timeline that a given promotion created. */
export interface HistoryPoint {
  readonly promotion: string;
  readonly timeline: number;
  readonly position: Lsn;
}

/** True if the upstream has all WAL up to the point. */
export function hasPoint(upstream: UpstreamData, { promotion, timeline, position }: HistoryPoint): boolean {
  return upstream.promotions.includes(promotion) && position <= (endOf(timeline, upstream) ?? -1n);
}

/** Returns the position up to which the upstream's history follows a timeline. */
function endOf(timeline: number, upstream: UpstreamData): Lsn | undefined {
  if (timeline === upstream.timeline) return upstream.position;
  return upstream.history.find((each) => each.timeline === timeline)?.end;
}

/**
 * Parses a timeline history file as returned by TIMELINE_HISTORY: lines of "timeline <tab> position <tab> reason", and comments that start with "#". Throws
 * if a line isn't valid, because an incomplete history would be unsafe.
 */
export function parseTimelineHistory(text: string): readonly TimelineEnd[] {
  return text
    .split("\n")
    .filter((line) => line.trim() !== "" && !line.startsWith("#"))
    .map((line) => {
      const [, timeline, position] = /^(\d+)\s+(\S+)/.exec(line) ?? [];
      const end = position === undefined ? undefined : parseLsn(position);
      if (timeline === undefined || end === undefined) throw new Error("a timeline history file has an invalid line");
      return { timeline: Number(timeline), end };
    });
}

function clone(reason: string) {
  return { kind: "clone", reason, diverged: true } as const;
}

function refuse(reason: string): LineageResult {
  return { kind: "refuse", reason };
}
