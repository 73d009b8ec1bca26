import type { Accepted, Register, VoteRequest } from "./acceptor.ts";
import type { Ballot } from "./ballot.ts";
import { initialVoters, nextVoters } from "./membership.ts";
import { countVotes, describeMissing, exclusionReason, isDecided, majorityOf, newest } from "./reading.ts";
import type { VoteResponse, VoteResponses } from "./reading.ts";

/**
 * One attempt of a proposer to change the register. It has two phases: prepare reads from a majority and makes it refuse older ballots; accept writes to a
 * majority. A proposer whose previous change was decided already has a promise for its next ballot, and starts with accept.
 *
 * Why it is safe: a value is decided when a majority has accepted its ballot. A later proposer's prepare also needs a majority, and two majorities
 * always share a voter. If that voter accepted the value before it promised the later ballot, the later proposer reads the value and builds on it. If it
 * promised the later ballot first, it refuses the value, so it can't be part of a majority that accepts it.
 */
export type Round<T> = Preparing<T> | Accepting<T>;

interface Preparing<T> {
  readonly kind: "preparing";
  readonly ballot: Ballot;
  readonly responses: VoteResponses<T>;
  readonly timedOut: ReadonlySet<string>;
}

interface Accepting<T> {
  readonly kind: "accepting";
  readonly ballot: Ballot;
  /** The register that this proposal builds on. Undefined for the very first value. */
  readonly base: Register<T> | undefined;
  readonly proposed: Register<T>;
  /** Voters whose state was rolled back. Their accept doesn't count. */
  readonly excluded: ReadonlySet<string>;
  readonly responses: VoteResponses<T>;
  readonly timedOut: ReadonlySet<string>;
}

/** The proposer's last decided change, and the ballot that voters promised to it along with that change. Its next proposal can skip the prepare phase. */
export interface PreparedBallot<T> {
  readonly register: Register<T>;
  readonly ballot: Ballot;
  /** Responses of that round. They determine the next voters and their marks. */
  readonly responses: VoteResponses<T>;
}

export type Progress<T> =
  | { readonly kind: "waiting" }
  /** A majority promised. `base`: the value to build on. `decided`: true if it is known to be decided. */
  | { readonly kind: "prepared"; readonly base: Accepted<T> | undefined; readonly decided: boolean }
  | { readonly kind: "decided"; readonly prepared: PreparedBallot<T> }
  /** Another proposer used this ballot number. Retry with a higher one. */
  | { readonly kind: "overtaken"; readonly above: number }
  | { readonly kind: "stuck"; readonly reason: string };

export function prepareRound<T>(ballot: Ballot): Round<T> {
  return { kind: "preparing", ballot, responses: new Map(), timedOut: new Set() };
}

/** Starts the accept phase after `prepared`: proposes `value` on top of the value that was read. */
export function acceptRound<T>(
  { ballot, responses }: Round<T>,
  prepared: Extract<Progress<T>, { kind: "prepared" }>,
  value: T,
  expected: readonly string[],
): Round<T> {
  const base = prepared.base?.register;
  const voters = base ? nextVoters(base, prepared.decided, expected, responses) : initialVoters(responses);
  const excluded = new Set(
    [...responses].flatMap(([name, answer]) =>
      base && exclusionReason(base, name, answer) === "rolled-back" ? [name] : [],
    ),
  );
  return {
    kind: "accepting",
    ballot,
    base,
    proposed: { voters, value },
    excluded,
    responses: new Map(),
    timedOut: new Set(),
  };
}

/** Starts with the accept phase, using the ballot that was promised along with the last change. */
export function renewRound<T>(owned: PreparedBallot<T>, value: T, expected: readonly string[]): Round<T> {
  const voters = nextVoters(owned.register, true, expected, owned.responses);
  return {
    kind: "accepting",
    ballot: owned.ballot,
    base: owned.register,
    proposed: { voters, value },
    excluded: new Set(),
    responses: new Map(),
    timedOut: new Set(),
  };
}

export function voteRequestFor<T>(round: Round<T>): VoteRequest<T> {
  const { ballot } = round;
  if (round.kind === "preparing") return { kind: "prepare", ballot };
  return { kind: "accept", ballot, next: nextBallot(ballot), register: round.proposed };
}

export function withResponse<T>(round: Round<T>, voter: string, answer: VoteResponse<T>): Round<T> {
  return { ...round, responses: new Map([...round.responses, [voter, answer]]) };
}

/** Records that a voter didn't respond in time. It may still have applied the request. */
export function withTimeout<T>(round: Round<T>, voter: string): Round<T> {
  return { ...round, timedOut: new Set([...round.timedOut, voter]) };
}

export function progressOf<T>(round: Round<T>, expected: readonly string[]): Progress<T> {
  return round.kind === "preparing" ? preparing(round, expected) : accepting(round, expected);
}

const granted = <T>(answer: VoteResponse<T>): boolean => answer.granted;

function preparing<T>(round: Preparing<T>, expected: readonly string[]): Progress<T> {
  const { responses } = round;
  const latest = newest(responses);
  if (!latest) {
    // The very first value needs a response from every voter. Otherwise a missing one could have a value already.
    const all = expected.every((name) => responses.get(name)?.granted === true);
    if (all) return { kind: "prepared", base: undefined, decided: false };
  } else if (countVotes(latest.register, responses, granted) >= majorityOf(latest.register)) {
    return { kind: "prepared", base: latest, decided: isDecided(latest, responses) };
  }
  return failing(round, expected, () => {
    if (latest) return describeMissing(latest.register, responses);
    return `no value found, but ${missingOf(round, expected).join(", ")} didn't respond and may have one`;
  });
}

function accepting<T>(round: Accepting<T>, expected: readonly string[]): Progress<T> {
  const { proposed, base, ballot, excluded } = round;
  const answers = new Map([...round.responses].filter(([name]) => !excluded.has(name)));
  // During a change of the voters, a majority of both the old and the new set must accept.
  const enough = [proposed, ...(base ? [base] : [])].every(
    (register) => countVotes(register, answers, granted) >= majorityOf(register),
  );
  if (enough)
    return {
      kind: "decided",
      prepared: { register: proposed, ballot: nextBallot(ballot), responses: round.responses },
    };
  return failing(round, expected, () => describeMissing(base ?? proposed, answers));
}

function failing<T>(round: Round<T>, expected: readonly string[], reason: () => string): Progress<T> {
  const refused = [...round.responses.values()].filter((answer) => !answer.granted);
  // Once too many voters have refused, a majority is impossible, so don't wait for the remaining ones.
  const isOpen = refused.length < Math.ceil(expected.length / 2);
  if (isOpen && missingOf(round, expected).some((name) => !round.timedOut.has(name))) return { kind: "waiting" };
  if (refused.length === 0) return { kind: "stuck", reason: reason() };
  return { kind: "overtaken", above: Math.max(...refused.map(({ state }) => state.promised.n)) };
}

function missingOf<T>(round: Round<T>, expected: readonly string[]): readonly string[] {
  return expected.filter((name) => !round.responses.has(name));
}

function nextBallot({ n, by }: Ballot): Ballot {
  return { n: n + 1, by };
}
