import { describe, expect, it } from "vitest";
import { judge } from "./judge.ts";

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
