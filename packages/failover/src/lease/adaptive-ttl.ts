import { elapsedMs } from "@holdfast/fleet/base";
import type { Instant } from "@holdfast/fleet/base";
import type { Lease } from "./lease.ts";
import type { FailoverSettings } from "./settings.ts";

/**
 * Adapts the TTL of the lease to the environment. The fleet file sets the minimum. If renewals take effect late, because a node is busy or an API server
 * is slow, the primary's site writes a longer TTL into the register. When renewals have been on time for a while, it shortens the TTL again.
 *
 * Safety rule: a database never stays writable for longer than other sites wait before they take over. Otherwise clients could read from an
 * old primary while a new one accepts writes. So a longer TTL is written to the register first and used afterwards; a shorter one is used first and
 * written afterwards.
 */

/** The TTL is 1, 2, 4 or 8 times the minimum. */
const LONGEST_STEP = 8;
/** The TTL leaves room for a renewal that is this many times slower than the slowest recent one. */
const SAFETY_FACTOR = 1.6;
/** Renewals must be on time for this long, multiplied by the step, before the TTL is shortened. A busy machine has short quiet periods, too. */
const CALM_MS = 10_000;
const CALM_MAX_MS = 600_000;
/** Late renewals that are less than this apart, or that find the TTL still extended, belong to one busy period. A period that lasts longer than this doubles the TTL once more. */
const BUSY_MS = 60_000;

/** Returns the settings with the TTL that the register currently has for this lease, and the times that depend on it. */
export function withCurrentTtl(settings: FailoverSettings, lease: Lease): FailoverSettings {
  const { ttlMs, holdMs, graceMs, reportMs, abdicateMs, aloneTtlMs } = settings;
  const marginMs = ttlMs - holdMs;
  const agreedMs = Math.max(lease.ttlMs ?? ttlMs, ttlMs);
  const waitedMs = isAlone(lease) ? Math.max(agreedMs, aloneTtlMs) : agreedMs;
  const usedMs = isAlone(lease) ? waitedMs : Math.min(waitedMs, Math.max(ttlMs, lease.shortening?.ttlMs ?? waitedMs));
  return {
    ...settings,
    ttlMs: waitedMs,
    holdMs: usedMs - marginMs,
    graceMs: (graceMs * agreedMs) / ttlMs,
    reportMs: (reportMs * agreedMs) / ttlMs,
    abdicateMs: (abdicateMs * agreedMs) / ttlMs,
  };
}

/**
 * True if commits wait for no other site. Then no site can take over automatically, and an early expiry would only stop writes, so the lease lasts
 * longer. It still expires, because after an operator forces a failover there must not be two writers. When a standby joins, the database gets the
 * shorter time before the standby may take over: the standby is admitted only after the database has applied a revision in which it was joining.
 */
function isAlone({ phase, syncStandbys, joining }: Lease): boolean {
  return phase === "serving" && syncStandbys.length === 0 && Object.keys(joining).length === 0;
}

export interface TtlExtension {
  /** How long each TTL step stays in effect, as an end time per step. */
  readonly keepUntil?: Readonly<Record<number, number>>;
  /** The first and the last late renewal of the latest busy period. */
  readonly busy?: { readonly from: Instant; readonly to: Instant };
}

/** A new primary starts with the TTL that the previous one needed. */
export function initialExtension({ ttlMs = 0 }: Lease, settings: FailoverSettings, now: Instant): TtlExtension {
  const step = Math.min(Math.round(ttlMs / settings.ttlMs), LONGEST_STEP);
  return step <= 1 ? {} : { keepUntil: { [step]: now + CALM_MS * step } };
}

/**
 * `gapMs`: time from the start of one renewal until the database received the new expiry from the next one. A machine that has been busy for long will
 * probably stay busy, and occasionally stalls for much longer than usual. So it gets a longer TTL, and keeps it for longer.
 */
export function recordDelay(
  extension: TtlExtension,
  gapMs: number,
  settings: FailoverSettings,
  now: Instant,
): TtlExtension {
  const needed = stepFor(gapMs, settings);
  if (needed === 1) return extension;
  const { busy, keepUntil } = extension;
  const continues = busy !== undefined && (elapsedMs(busy.to, now) < BUSY_MS || currentStep(extension, now) > 1);
  const from = continues ? busy.from : now;
  const busyMs = elapsedMs(from, now);
  const step = busyMs > BUSY_MS ? Math.min(2 * needed, LONGEST_STEP) : needed;
  const calmMs = Math.max(CALM_MS * step, Math.min(2 * busyMs, CALM_MAX_MS));
  return { keepUntil: { ...keepUntil, [step]: now + calmMs }, busy: { from, to: now } };
}

function currentStep({ keepUntil = {} }: TtlExtension, now: Instant): number {
  return Math.max(1, ...Object.entries(keepUntil).map(([step, until]) => (now < until ? Number(step) : 1)));
}

function stepFor(gapMs: number, { ttlMs, holdMs }: FailoverSettings): number {
  const neededMs = gapMs * SAFETY_FACTOR + (ttlMs - holdMs);
  let step = 1;
  while (step < LONGEST_STEP && step * ttlMs < neededMs) step *= 2;
  return step;
}

/** Returns the TTL that the lease should have now. `settings`: those from the fleet file, without `withCurrentTtl`. */
export function targetTtlMs(extension: TtlExtension, lease: Lease, settings: FailoverSettings, now: Instant): number {
  const wantedMs = currentStep(extension, now) * settings.ttlMs;
  const agreedMs = lease.ttlMs ?? settings.ttlMs;
  return wantedMs < agreedMs ? Math.max(wantedMs, agreedMs / 2) : wantedMs;
}
