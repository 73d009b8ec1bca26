import { CronPattern } from "croner";

const DAY_MINUTES = 24 * 60;
const DAY_MS = DAY_MINUTES * 60_000;
/** Dates repeat every four years, so eight years include every gap between two runs. */
const [FIRST_YEAR, YEARS] = [2028, 8];
/** Weekday of 1970-01-01. */
const THURSDAY = 4;

export function isSchedule(text: string): boolean {
  try {
    return parse(text).minute.length > 0;
  } catch {
    return false;
  }
}

/** Checks an IANA time zone name. Unlike JavaScript, Kubernetes is case-sensitive. */
export function isTimeZone(text: string): boolean {
  try {
    const { timeZone } = new Intl.DateTimeFormat("en", { timeZone: text }).resolvedOptions();
    return timeZone === text || timeZone.toLowerCase() !== text.toLowerCase();
  } catch {
    return false;
  }
}

/** Returns the longest time between two runs of a cron schedule in UTC; undefined if it never runs. */
export function longestGapMs(schedule: string): number | undefined {
  const pattern = parse(schedule);
  const times = chosen(pattern.hour).flatMap((hour) => chosen(pattern.minute).map((minute) => hour * 60 + minute));
  const [first = 0, last = 0] = [times[0], times.at(-1)];
  const days = daysOf(pattern);
  if (days.length === 0) return undefined;
  return Math.max(longestStep(times), longestStep(days) * DAY_MINUTES + first - last) * 60_000;
}

function parse(schedule: string): CronPattern {
  return new CronPattern(schedule, "UTC", { mode: "5-part" });
}

/** croner marks the selected values of each field. */
function chosen(field: readonly number[]): readonly number[] {
  return field.flatMap((mark, value) => (mark > 0 ? [value] : []));
}

/** Returns the days with a run, as days since 1970. */
function daysOf({ day, month, dayOfWeek, starDOM, starDOW }: CronPattern): readonly number[] {
  const days: number[] = [];
  for (let months = 0; months < YEARS * 12; months++) {
    if (month[months % 12] !== 1) continue;
    const first = Date.UTC(FIRST_YEAR, months) / DAY_MS;
    const length = Date.UTC(FIRST_YEAR, months + 1) / DAY_MS - first;
    for (let date = 0; date < length; date++) {
      const byDate = day[date] === 1;
      const byWeekday = (dayOfWeek[(first + date + THURSDAY) % 7] ?? 0) > 0;
      // If day and weekday are both set, matching one of them is enough.
      if (starDOM || starDOW ? byDate && byWeekday : byDate || byWeekday) days.push(first + date);
    }
  }
  return days;
}

function longestStep(values: readonly number[]): number {
  return values.reduce((longest, value, index) => Math.max(longest, value - (values[index - 1] ?? value)), 0);
}

/**
 * Between scheduled backups, PostgreSQL stores archive their WAL continuously. An archive that lags by more than this
 * is reported as behind (`TICKS.behind` in the agent's archiver.ts).
 */
export const WAL_ARCHIVE_LAG_MS = 60_000;
