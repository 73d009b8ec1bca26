import { getEventListeners } from "node:events";
import { expect, it } from "vitest";
import { realClock } from "./index.ts";

it("sleeps until the time is over or the signal aborts, whichever is first, and leaves no listener", async () => {
  const stop = new AbortController();
  const before = realClock.now();
  await realClock.sleep(5, stop.signal);
  expect(realClock.now() - before).toBeGreaterThanOrEqual(4);
  const long = realClock.sleep(60_000, stop.signal);
  expect(getEventListeners(stop.signal, "abort")).toHaveLength(1);
  stop.abort();
  await long;
  expect(getEventListeners(stop.signal, "abort")).toHaveLength(0);
  await realClock.sleep(60_000, stop.signal);
});
