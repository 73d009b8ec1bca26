import { join } from "node:path";
import fc from "fast-check";
import { expect, it } from "vitest";
import { instant } from "@holdfast/fleet/base";
import { expectTranscript } from "@holdfast/fleet/testing/transcript";
import { probeIntervalMs, restore, step, unjudged } from "./index.ts";
import type { SiteHealth, Verdict } from "./index.ts";

it("changes a verdict only after consecutive contradicting samples", async () => {
  let health = unjudged(instant(0));
  let thresholds = { fall: 1, rise: 1 };
  let now = 0;
  const show = (before: SiteHealth) =>
    `${before.verdict === health.verdict ? "" : `${before.verdict} -> `}${health.verdict}` +
    ` since ${health.since}, contradicted ${health.contradictions} times, reason: ${health.reason}`;
  await expectTranscript(join(import.meta.dirname, "testdata/verdicts.txt"), ({ verb, words, options }) => {
    const number = (key: string) => Number(options[key] ?? 1);
    const before = health;
    if (verb === "start") {
      thresholds = { fall: number("fall"), rise: number("rise") };
      health = unjudged(instant(now));
      return [show(health)];
    }
    if (verb === "restart" && health.verdict !== "unknown") {
      health = restore({ verdict: health.verdict, reason: health.reason }, thresholds, health.since);
    }
    for (let i = 0; verb === "probe" && i < number("times"); i++) {
      const good = words[0] === "ok";
      now += 250;
      health = step(health, { ok: good, reason: good ? "200" : "refused" }, thresholds, instant(now));
    }
    return [show(before)];
  });
});

it("agrees with a simple implementation that counts the whole history", () => {
  const thresholds = fc.record({ fall: fc.integer({ min: 1, max: 4 }), rise: fc.integer({ min: 1, max: 4 }) });
  fc.assert(
    fc.property(thresholds, fc.array(fc.boolean(), { maxLength: 30 }), ({ fall, rise }, samples) => {
      let health = unjudged(instant(0));
      let expected: Verdict = "unknown";
      let run = 0;
      samples.forEach((good, i) => {
        health = step(health, { ok: good, reason: "" }, { fall, rise }, instant(i));
        run = i > 0 && samples[i - 1] === good ? run + 1 : 1;
        if (good && (expected === "unknown" || run >= rise)) expected = "up";
        if (!good && run >= fall) expected = "down";
        expect(health.verdict).toBe(expected);
      });
    }),
  );
});

it("probes more often after the first failure of a healthy site", () => {
  const thresholds = { fall: 3, rise: 2 };
  const sample = (ok: boolean) => ({ ok, reason: "" });
  const up = step(unjudged(instant(0)), sample(true), thresholds, instant(0));
  const doubted = step(up, sample(false), thresholds, instant(1));
  const down = step(step(doubted, sample(false), thresholds, instant(2)), sample(false), thresholds, instant(3));
  const returning = step(down, sample(true), thresholds, instant(4));
  const paces = [up, doubted, down, returning].map((health) => probeIntervalMs(health, 500));
  expect(paces).toEqual([500, 125, 500, 500]);
});
