import { describe, expect, it } from "vitest";
import { VirtualClock } from "@holdfast/simulator";
import { Notifier } from "../../packages/controller/src/loops/notifier.ts";
import { repeat } from "../../packages/controller/src/loops/repeat.ts";

describe("a notifier", () => {
  it("ends a wait early, even one that starts after the notification", async () => {
    const clock = new VirtualClock();
    const notifier = new Notifier();
    const { signal } = new AbortController();
    const waits: string[] = [];
    const wait = async (name: string) => {
      await notifier.wait(clock, 1000, signal);
      waits.push(`${name} at ${clock.now()}`);
    };
    void wait("undisturbed");
    await clock.advance(1000);
    void wait("rung");
    await clock.advance(10);
    notifier.notify();
    await clock.advance(0);
    notifier.notify();
    void wait("rung before");
    await clock.advance(0);
    void wait("undisturbed again");
    await clock.advance(1000);
    expect(waits).toEqual(["undisturbed at 1000", "rung at 1010", "rung before at 1010", "undisturbed again at 2010"]);
  });
});

it("a loop continues after an error, and logs a repeated error once", async () => {
  const clock = new VirtualClock();
  const stop = new AbortController();
  const log: string[] = [];
  const outcomes = ["down", "down", "worse", "", "", "down"];
  let turns = 0;
  const reconcile = () => {
    const outcome = outcomes[turns++] ?? "";
    return outcome === "" ? Promise.resolve(100) : Promise.reject(new Error(outcome));
  };
  const loop = { name: "l", reconcile, retryMs: 10, notifier: new Notifier() };
  const logProgress = (line: string) => void log.push(line);
  const running = repeat(loop, clock, { info: logProgress, warn: logProgress }, stop.signal);
  await clock.advance(500);
  stop.abort();
  await running;
  expect(log).toEqual(["l: down", "l: worse", "l: recovered", "l: down", "l: recovered"]);
});
