import type { MaintenanceWindow, Weekday } from "@holdfast/fleet";

const DAYS: readonly Weekday[] = ["mo", "tu", "we", "th", "fr", "sa", "su"];
const DAY_MINUTES = 24 * 60;
const WEEK_MINUTES = 7 * DAY_MINUTES;
/** One instant in each week of a year, because time zones switch to and from summer time in different weeks. */
const MOMENTS = Array.from({ length: 53 }, (_, week) => Date.UTC(2027, 0, 1 + week * 7, 12));

export interface Span {
  /** Minutes since Monday 00:00 UTC, within a week. */
  readonly start: number;
  readonly minutes: number;
}

/** Returns a window's time spans in UTC for each week of a year; undefined if its time zone doesn't exist. */
export function spansOf(window: MaintenanceWindow): readonly (readonly Span[])[] | undefined {
  const offsets = offsetsOf(window.timeZone);
  return offsets?.map((offset) =>
    window.days.map((day) => ({
      start: modulo(DAYS.indexOf(day) * DAY_MINUTES + window.startMinute - offset, WEEK_MINUTES),
      minutes: window.durationMs / 60_000,
    })),
  );
}

/** Returns whether two spans overlap. Spans wrap around at the end of the week. */
export function overlap(a: Span, b: Span): boolean {
  return modulo(b.start - a.start, WEEK_MINUTES) < a.minutes || modulo(a.start - b.start, WEEK_MINUTES) < b.minutes;
}

const known = new Map<string, readonly number[] | undefined>();

/** Returns the zone's offset from UTC in minutes for each week; undefined if the zone doesn't exist. */
function offsetsOf(timeZone: string): readonly number[] | undefined {
  if (!known.has(timeZone)) known.set(timeZone, computeOffsets(timeZone));
  return known.get(timeZone);
}

function computeOffsets(timeZone: string): readonly number[] | undefined {
  try {
    const format = new Intl.DateTimeFormat("en-US", {
      timeZone,
      hourCycle: "h23",
      year: "numeric",
      month: "numeric",
      day: "numeric",
      hour: "numeric",
      minute: "numeric",
    });
    return MOMENTS.map((moment) => {
      const parts = new Map(format.formatToParts(moment).map(({ type, value }) => [type, Number(value)]));
      const part = (type: Intl.DateTimeFormatPartTypes) => parts.get(type) ?? 0;
      const there = Date.UTC(part("year"), part("month") - 1, part("day"), part("hour"), part("minute"));
      return (there - moment) / 60_000;
    });
  } catch {
    return undefined; // A RangeError: the zone isn't in the IANA database.
  }
}

function modulo(value: number, by: number): number {
  return ((value % by) + by) % by;
}
