import { Cron } from "croner";
import { describe, expect, it } from "vitest";
import { isSchedule, longestGapMs } from "./schedule.ts";

const HOUR = 3_600_000;

describe("the longest time between two runs of a schedule (R83)", () => {
  it.each([
    ["0 2 * * *", 24 * HOUR],
    ["*/15 * * * *", HOUR / 4],
    ["0 */6 * * *", 6 * HOUR],
    ["0 8-18/2 * * *", 14 * HOUR],
    ["30 1,13 * * *", 12 * HOUR],
    ["0 2 * * 1-5", 72 * HOUR],
    ["0 6 * * 0", 7 * 24 * HOUR],
    ["0 6 * * 7", 7 * 24 * HOUR],
    ["0 0 1 * *", 31 * 24 * HOUR],
    // Either the first of a month or a Sunday, as cron has it.
    ["0 0 1 * 0", 7 * 24 * HOUR],
    ["0 0 1 1 *", 366 * 24 * HOUR],
    ["0 0 29 2 *", (4 * 365 + 1) * 24 * HOUR],
  ])("%s: %d ms", (schedule, gap) => {
    expect(longestGapMs(schedule)).toBe(gap);
  });

  it("is none for a day that no year has", () => {
    expect(longestGapMs("0 0 31 2 *")).toBeUndefined();
  });

  it.each(["5 3,17 */9 * 1", "0 4 1,15 3-5 *", "10,50 0 31 * *", "0 0 */2 6 1,3"])(
    "%s: as its runs follow each other",
    (schedule) => {
      const cron = new Cron(schedule, { mode: "5-part", utcOffset: 0 });
      let longest = 0;
      let run = cron.nextRun(new Date(Date.UTC(2028, 0, 1)));
      while (run !== null && run.getTime() < Date.UTC(2033, 0, 1)) {
        const next: Date | null = cron.nextRun(run);
        longest = Math.max(longest, (next?.getTime() ?? 0) - run.getTime());
        run = next;
      }
      expect(longestGapMs(schedule)).toBe(longest);
    },
  );

  it.each(["0 25 * * *", "61 * * * *", "0 0 0 * *", "*/0 * * * *", "5-1 * * * *", "0 0 * * 8"])(
    "%s is no schedule",
    (text) => {
      expect(isSchedule(text)).toBe(false);
    },
  );
});
