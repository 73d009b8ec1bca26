import { pino } from "pino";
import { expect, it } from "vitest";
import { StatusExchange } from "./status-exchange.ts";

const inMinutes = (minutes: number) => new Date(Date.now() + minutes * 60_000).toISOString();

it.each([
  ["starts a recent request", inMinutes(10), 1, /"state":"done"/],
  ["refuses an expired request", inMinutes(-1), 0, /"state":"failed","message":"the request expired/],
  ["refuses a request without a time", undefined, 0, /"state":"failed"/],
])("%s", async (_, startBy, starts, answer) => {
  const data = {
    "request.json": JSON.stringify({ id: "1", kind: "restore", inPlace: true, startBy }),
    "status.json": "",
  };
  const exchange = new StatusExchange(
    (_method, body) => Promise.resolve({ data: Object.assign(data, body?.data) }),
    "seattle",
    pino({ level: "silent" }),
  );
  let started = 0;
  for (let round = 0; round < 3; round += 1) {
    await exchange.exchange({ targets: [] });
    exchange.executeRequest(() => Promise.resolve(`start ${(started += 1)}`));
  }
  expect(started).toBe(starts);
  expect(data["status.json"]).toMatch(answer);
});
