import { describe, expect, it } from "vitest";
import { acceptRound, compareBallots, prepareRound, progressOf, evaluateRead, renewRound, vote } from "./index.ts";
import type { AcceptorState, VoteResponse, PreparedBallot, Register } from "./index.ts";
import { explore } from "./testing/explore.ts";
import type { Setup } from "./testing/explore.ts";

const voters = ["a", "b", "c"];
const begun: Register<string> = {
  voters: { a: { id: "a1", mark: 0 }, b: { id: "b1", mark: 0 }, c: { id: "c1", mark: 0 } },
  value: "0",
};
const holding = (n: number, register = begun): AcceptorState<string> => ({
  promised: { n: n + 1, by: "p" },
  accepted: { ballot: { n, by: "p" }, register },
});
/** `p` decided "0" at a and b, and can skip the prepare phase. */
const owned: PreparedBallot<string> = { register: begun, ballot: { n: 2, by: "p" }, responses: new Map() };
const renewing: Setup = {
  voters,
  acceptors: { a: holding(1), b: holding(1) },
  proposers: [
    { name: "p", rounds: 1, owned },
    { name: "q", rounds: 1, highest: 2 },
  ],
};
const beginning: Setup = {
  voters,
  acceptors: {},
  proposers: [
    { name: "p", rounds: 1 },
    { name: "q", rounds: 1, highest: 1 },
  ],
};
const losing: Setup = { ...renewing, acceptors: { a: holding(1), b: holding(1), c: holding(1) }, loser: "b" };

describe("with every interleaving of two proposers, three acceptors, lost messages and crashes", () => {
  it("every decided value builds on the previous one", () => {
    const { conflict, decisions, worlds } = explore(beginning);
    expect({ conflict, decisions }).toEqual({ conflict: undefined, decisions: 2 });
    expect(worlds).toBeGreaterThan(10_000);
  });

  it("a renewal without a prepare phase doesn't conflict with another proposer's change", () => {
    const { conflict, decisions } = explore(renewing);
    expect({ conflict, decisions }).toEqual({ conflict: undefined, decisions: 3 });
  });

  it("no decided value is lost when a voter loses its object, and the voter is readmitted", () => {
    const { conflict, decisions } = explore(losing);
    expect({ conflict, decisions }).toEqual({ conflict: undefined, decisions: 3 });
  });
});

describe("the exploration finds a bug", () => {
  it("when a voter accepts a ballot below its promise", () => {
    const forgetful: typeof vote<string> = (state, request) =>
      request.kind === "accept" && compareBallots(request.ballot, state.promised) < 0
        ? vote({ ...state, promised: request.ballot }, request)
        : vote(state, request);
    expect(explore({ ...renewing, mutant: { vote: forgetful } }).conflict).toBeDefined();
  });

  it("when a proposer builds on the oldest value that it reads", () => {
    const backward: typeof progressOf<string> = (round, expected) => {
      const progress = progressOf(round, expected);
      if (progress.kind !== "prepared") return progress;
      const accepted = [...round.responses.values()].flatMap(({ state }) => state.accepted ?? []);
      const [base] = accepted.sort((a, b) => compareBallots(a.ballot, b.ballot));
      return { ...progress, base };
    };
    expect(explore({ ...renewing, mutant: { progressOf: backward } }).conflict).toBeDefined();
  });

  it("when a voter's new object counts like the lost one", () => {
    const trusting: typeof progressOf<string> = (round, expected) => {
      const answers = [...round.responses].map(([name, answer]) => [name, { ...answer, id: `${name}1` }] as const);
      return progressOf({ ...round, responses: new Map(answers) }, expected);
    };
    expect(explore({ ...losing, mutant: { progressOf: trusting } }).conflict).toBeDefined();
  });

  it("when the first value doesn't need every voter", () => {
    const hasty: typeof progressOf<string> = (round, expected) => {
      const progress = progressOf(round, expected);
      const enough = round.kind === "preparing" && round.responses.size >= 2;
      const isFirst = [...round.responses.values()].every(({ granted, state }) => granted && !state.accepted);
      return enough && isFirst ? { kind: "prepared", base: undefined, decided: false } : progress;
    };
    const afterLoss: Setup = {
      ...beginning,
      acceptors: { a: holding(1), b: holding(1) },
      proposers: [{ name: "q", rounds: 1, highest: 2 }],
      loser: "b",
    };
    expect(explore({ ...afterLoss, mutant: { progressOf: hasty } }).conflict).toBeDefined();
    expect(explore(afterLoss).conflict).toBeUndefined();
  });
});

const answer = (id: string, state: AcceptorState<string>, granted = true): VoteResponse<string> => ({
  id,
  granted,
  state,
});

describe("a read", () => {
  it("is decided if a majority has the same ballot, and undecided if only one voter has the latest", () => {
    const newer = holding(3, { ...begun, value: "0 p1" });
    const decided = evaluateRead(
      voters,
      new Map([
        ["a", answer("a1", newer)],
        ["b", answer("b1", newer)],
      ]),
    );
    expect(decided).toMatchObject({ kind: "decided", register: { value: "0 p1" } });
    const alone = evaluateRead(
      voters,
      new Map([
        ["a", answer("a1", newer)],
        ["b", answer("b1", holding(1))],
      ]),
    );
    expect(alone).toMatchObject({ kind: "undecided", register: { value: "0 p1" } });
  });

  it("is unknown without a majority, and names voters that didn't respond or lost their state", () => {
    const one = new Map([["a", answer("a1", holding(1))]]);
    expect(evaluateRead(voters, one)).toEqual({
      kind: "unknown",
      reason: "no majority of the voters: no answer from b, c",
    });
    const forgot = new Map([...one, ["b", answer("b2", { promised: { n: 0, by: "" } })] as const]);
    expect(evaluateRead(voters, forgot)).toMatchObject({
      reason: "no majority of the voters: no answer from c; lost or outdated state at b",
    });
    const minority = new Map([["a", answer("a1", { promised: { n: 0, by: "" } })]]);
    expect(evaluateRead(voters, minority)).toMatchObject({ kind: "unknown", reason: expect.stringContaining("b, c") });
  });

  it("doesn't count a voter whose state was rolled back", () => {
    const marked = { ...begun, voters: { ...begun.voters, b: { id: "b1", mark: 5 } } };
    const answers = new Map([
      ["a", answer("a1", holding(7, marked))],
      ["b", answer("b1", holding(1))],
    ]);
    expect(evaluateRead(voters, answers)).toMatchObject({ kind: "unknown" });
  });
});

describe("the set of voters", () => {
  const answers = (names: readonly string[]) =>
    new Map(names.map((name) => [name, answer(`${name}1`, holding(1))] as const));
  const proposedBy = (expected: readonly string[], known: Register<string>, names: readonly string[]) => {
    const round = renewRound({ register: known, ballot: { n: 2, by: "p" }, responses: answers(names) }, "1", expected);
    return round.kind === "accepting" ? round.proposed.voters : {};
  };

  it("changes by one voter at a time", () => {
    expect(Object.keys(proposedBy([...voters, "d", "e"], begun, [...voters, "d", "e"]))).toEqual([...voters, "d"]);
    expect(Object.keys(proposedBy(["a"], begun, voters))).toEqual(["a", "c"]);
  });

  it("doesn't change on top of an undecided value", () => {
    const prepared = prepareRound<string>({ n: 9, by: "q" });
    const base = { register: begun, ballot: { n: 1, by: "p" } };
    const round = acceptRound(
      { ...prepared, responses: answers([...voters, "d"]) },
      { kind: "prepared", base, decided: false },
      "1",
      [...voters, "d"],
    );
    expect(round.kind === "accepting" && Object.keys(round.proposed.voters)).toEqual(voters);
  });

  it("records the highest ballot that each voter has accepted", () => {
    expect(proposedBy(voters, begun, ["a", "b"])).toMatchObject({ a: { mark: 1 }, b: { mark: 1 }, c: { mark: 0 } });
  });
});

it("grants the same request again, because the response may have been lost", () => {
  const request = { kind: "accept", ballot: { n: 2, by: "p" }, next: { n: 3, by: "p" }, register: begun } as const;
  const first = vote(holding(1), request);
  expect(first.granted).toBe(true);
  expect(vote(first.state, request)).toEqual({ granted: true, state: first.state });
  expect(vote(first.state, { ...request, ballot: { n: 1, by: "q" } }).granted).toBe(false);
});
