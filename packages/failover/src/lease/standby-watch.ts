import type { SiteName } from "@holdfast/fleet";
import { elapsedMs } from "@holdfast/fleet/base";
import type { Instant } from "@holdfast/fleet/base";
import type { ReplicaState } from "@holdfast/postgres-agent/contract";
import { parsePosition } from "./position.ts";

/** State between two observations: when each standby last made progress, and its WAL position then. */
export type StandbyWatch = Readonly<Record<string, StandbySeen>>;

interface StandbySeen {
  readonly aliveAt: Instant;
  readonly flushPosition: string | undefined;
  readonly replyTime: string | undefined;
  readonly repliedAt: Instant;
  readonly milestone: Milestone | undefined;
}

/** The WAL position that a lagging standby must flush next. */
interface Milestone {
  readonly position: bigint;
  readonly since: Instant;
  /** True if the standby didn't reach the previous milestone in time. */
  readonly isTooSlow: boolean;
}

/** A standby replies every second even if there is nothing to confirm (`wal_receiver_status_interval`). */
export const REPLY_TIMEOUT_MS = 2000;
/** One WAL segment. Any link that is fast enough for replication catches up on it in less than a second. */
const JOIN_LAG_BYTES_MAX = 16 * 1024 * 1024;
/** A lagging standby must flush this much, or all that it lacks, within this time. That is about 1 Mbit/s. */
const PROGRESS_MIN = { bytes: 1024 * 1024, withinMs: 10_000 };

/**
 * Updates which standbys are alive. A standby is alive if it streams and has replied or flushed more WAL since the last observation.
 *
 * - Lag doesn't prove a failure: during a bulk write a healthy standby is always behind, but it replies.
 * - Replies alone don't prove health: a standby that hardly flushes would delay every commit without limit (`PROGRESS_MIN`).
 * - An open connection doesn't prove health: a frozen machine keeps its TCP connection, and commits would wait for it until TCP times out.
 * - A standby without lag is alive only while it replies. If nothing is written, one behind a broken link has no lag either.
 * - A standby that is observed for the first time counts as alive, so that a restart of the controller doesn't drop a healthy one.
 */
export function observeStandbys(
  watch: StandbyWatch,
  standbys: readonly SiteName[],
  replicas: readonly ReplicaState[],
  now: Instant,
): StandbyWatch {
  const seen = standbys.map((site) => {
    const before = watch[site];
    const replica = replicas.find(({ name }) => name === site);
    const flushPosition = replica?.flushPosition;
    const moved = flushPosition !== undefined && flushPosition !== before?.flushPosition;
    // If a standby is missing from a report, keep its last reply time, so that this doesn't count as a reply.
    const replyTime = replica?.replyTime ?? before?.replyTime;
    const replied = before === undefined || replyTime !== before.replyTime;
    const repliedAt = replied ? now : before.repliedAt;
    const replies = replica?.replyTime === undefined || elapsedMs(repliedAt, now) < REPLY_TIMEOUT_MS;
    const alive = replica?.state === "streaming" && (moved || replied || (replica.lagBytes === 0 && replies));
    const milestone = replica && nextMilestone(before?.milestone, replica, now);
    const aliveAt = alive && milestone?.isTooSlow !== true ? now : (before?.aliveAt ?? now);
    const seenAt = flushPosition ?? before?.flushPosition;
    return [site, { aliveAt, flushPosition: seenAt, replyTime, repliedAt, milestone }] as const;
  });
  return Object.fromEntries(seen);
}

function nextMilestone(before: Milestone | undefined, replica: ReplicaState, now: Instant): Milestone | undefined {
  const { flushPosition, lagBytes = 0 } = replica;
  if (flushPosition === undefined || lagBytes === 0) return undefined;
  const flushed = parsePosition(flushPosition);
  const isPending = before !== undefined && flushed < before.position;
  if (isPending && elapsedMs(before.since, now) < PROGRESS_MIN.withinMs) return before;
  return { position: flushed + BigInt(Math.min(lagBytes, PROGRESS_MIN.bytes)), since: now, isTooSlow: isPending };
}

export function isSilent(watch: StandbyWatch, standby: SiteName, graceMs: number, now: Instant): boolean {
  const seen = watch[standby];
  return seen !== undefined && elapsedMs(seen.aliveAt, now) >= graceMs;
}

/** True if the standby streams and lags so little that commits can start to wait for it without a noticeable delay. */
export function isNearlyCaughtUp(replica: ReplicaState | undefined): boolean {
  return replica?.state === "streaming" && (replica.lagBytes ?? Infinity) <= JOIN_LAG_BYTES_MAX;
}
