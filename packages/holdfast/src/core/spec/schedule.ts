import { CronPattern } from "croner";

const DAY_MINUTES = 24 * 60;
const DAY_MS = DAY_MINUTES * 60_000;
/** Dates repeat every four years, so eight years include every gap between two runs. */
const [FIRST_DAY, DAYS] = [Date.UTC(2028, 0, 1), 2 * (4 * 365 + 1)];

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
  const days = Array.from({ length: DAYS }, (_, day) => day).filter((day) => runsOn(pattern, day));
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

function runsOn({ day, month, dayOfWeek, starDOM, starDOW }: CronPattern, dayNumber: number): boolean {
  const date = new Date(FIRST_DAY + dayNumber * DAY_MS);
  if (month[date.getUTCMonth()] !== 1) return false;
  const [byDate, byWeekday] = [day[date.getUTCDate() - 1] === 1, (dayOfWeek[date.getUTCDay()] ?? 0) > 0];
  // If day and weekday are both set, matching one of them is enough.
  return starDOM || starDOW ? byDate && byWeekday : byDate || byWeekday;
}

function longestStep(values: readonly number[]): number {
  return Math.max(0, ...values.slice(1).map((value, index) => value - (values[index] ?? value)));
}

/**
 * Between scheduled backups, PostgreSQL stores archive their WAL continuously. An archive that lags by more than this
 * is reported as behind (`TICKS.behind` in the agent's archiver.ts).
 */
export const WAL_ARCHIVE_LAG_MS = 60_000;
