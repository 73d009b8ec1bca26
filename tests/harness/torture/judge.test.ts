import { describe, expect, it } from "vitest";
import { judge, judgeWriters } from "./judge.ts";

const write = (id: number, startedAt: number, endedAt = startedAt + 5) => ({ id, startedAt, endedAt });
const fine = { acknowledged: [7], transfers: [{ id: 7, source: 0, target: 1, amount: 3 }], balances: [-3, 3, 0] };

describe("the judge of the torture test", () => {
  it("accepts a stored write that wasn't acknowledged", () => {
    const acknowledged = [write(1, 0), write(2, 10), write(3, 20)];
    const stored = [1, 2, 3, 4].map((id) => ({ id }));
    expect(judge(acknowledged, stored, fine)).toEqual({ lost: 0, doubled: 0 });
  });

  it("finds an acknowledged write and an acknowledged transfer that are gone", () => {
    expect(judge([write(1, 0)], [], { ...fine, acknowledged: [7, 8] })).toMatchObject({ lost: 2 });
  });

  it("finds a write and a whole transfer that are stored twice", () => {
    const bank = { ...fine, transfers: [...fine.transfers, ...fine.transfers], balances: [-6, 6, 0] };
    expect(judge([], [{ id: 1 }, { id: 1 }], bank)).toMatchObject({ doubled: 2 });
  });

  it("finds a transfer that took effect twice", () => {
    expect(judge([], [], { ...fine, balances: [-6, 6, 0] })).toMatchObject({ doubled: 2 });
  });
});

describe("the check for two writers", () => {
  const by = (site: string, timeline: number, startedAt: number, endedAt?: number) => ({
    ...write(startedAt, startedAt, endedAt),
    writer: { site, timeline },
  });

  it("accepts a failover and a failback", () => {
    const history = [by("seattle", 1, 0), by("portland", 2, 10), by("seattle", 3, 20)];
    expect(judgeWriters(history)).toEqual({ primaries: 3, byOldPrimary: 0 });
  });

  it("accepts a late acknowledgement of a write that started before the new primary's first one ended", () => {
    expect(judgeWriters([by("portland", 2, 10, 15), by("seattle", 1, 14, 99)])).toMatchObject({ byOldPrimary: 0 });
  });

  it("finds a write at the old primary that started after it", () => {
    const history = [by("portland", 2, 10, 15), by("seattle", 1, 16), by("portland", 2, 30)];
    expect(judgeWriters(history)).toMatchObject({ byOldPrimary: 1 });
  });

  it("finds two sites that write on the same timeline", () => {
    expect(judgeWriters([by("seattle", 2, 0), by("portland", 2, 10)])).toMatchObject({ byOldPrimary: 1 });
  });

  it("reports no primaries if the driver doesn't name them", () => {
    expect(judgeWriters([write(1, 0)])).toEqual({ primaries: 0, byOldPrimary: 0 });
  });
});
