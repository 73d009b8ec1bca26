import type { Accepted, AcceptorState, Register } from "./acceptor.ts";
import { compareBallots, noBallot } from "./ballot.ts";

/** Response of a voter: its state after the request, and whether it granted the request. */
export interface VoteResponse<T> {
  /** UID of the object that holds the voter's state. */
  readonly id: string;
  readonly granted: boolean;
  readonly state: AcceptorState<T>;
}

export type VoteResponses<T> = ReadonlyMap<string, VoteResponse<T>>;

/**
 * Returns the accepted value with the highest ballot. This includes values from voters whose vote doesn't count: the value's proposer had read a
 * majority, so its ballot is valid. However, such a voter can't prove that no newer value exists.
 */
export function newest<T>(answers: VoteResponses<T>): Accepted<T> | undefined {
  let best: Accepted<T> | undefined;
  for (const { state } of answers.values()) {
    const { accepted } = state;
    if (accepted && (!best || compareBallots(accepted.ballot, best.ballot) > 0)) best = accepted;
  }
  return best;
}

/** The highest ballot numbers that a voter's object is known to have promised and accepted. They never decrease. */
export interface HighWaterMark {
  readonly promised: number;
  readonly accepted: number;
}

/** True if the state is older than it once was, for example because a backup was restored. Check it before a request changes the state. */
export function hasRolledBack<T>({ promised, accepted }: AcceptorState<T>, mark: HighWaterMark): boolean {
  return promised.n < mark.promised || (accepted?.ballot.n ?? 0) < mark.accepted;
}

/** Why a voter's response doesn't count. */
type ExclusionReason = "not-a-voter" | "object-replaced" | "rolled-back";

export function exclusionReason<T>(
  { voters }: Register<T>,
  name: string,
  { id, state }: VoteResponse<T>,
): ExclusionReason | undefined {
  const voter = voters[name];
  if (!voter) return "not-a-voter";
  if (voter.id !== id) return "object-replaced";
  return hasRolledBack(state, { promised: 0, accepted: voter.mark }) ? "rolled-back" : undefined;
}

/** Returns how many votes a majority of this register's voters needs. */
export function majorityOf<T>({ voters }: Register<T>): number {
  return Math.floor(Object.keys(voters).length / 2) + 1;
}

/** Counts the valid votes on this register among the responses that match `counts`. */
export function countVotes<T>(
  register: Register<T>,
  answers: VoteResponses<T>,
  counts: (answer: VoteResponse<T>) => boolean,
): number {
  let votes = 0;
  for (const [name, answer] of answers) {
    if (counts(answer) && exclusionReason(register, name, answer) === undefined) votes += 1;
  }
  return votes;
}

/** True if a majority accepted exactly this ballot. The value is then decided, and every later value builds on it. */
export function isDecided<T>({ register, ballot }: Accepted<T>, answers: VoteResponses<T>): boolean {
  const same = ({ state }: VoteResponse<T>) => compareBallots(state.accepted?.ballot ?? noBallot, ballot) === 0;
  return countVotes(register, answers, same) >= majorityOf(register);
}

export type Reading<T> =
  /** A majority accepted the value. Every later value builds on it. */
  | ({ readonly kind: "decided" } & Accepted<T>)
  /** A majority responded, but the latest value may not be decided yet. */
  | ({ readonly kind: "undecided" } & Accepted<T>)
  /** All voters responded, and none has ever accepted a value. */
  | { readonly kind: "empty" }
  | { readonly kind: "unknown"; readonly reason: string };

/** Evaluates the responses to a read. `expected`: the voters from the fleet file. */
export function evaluateRead<T>(expected: readonly string[], answers: VoteResponses<T>): Reading<T> {
  const latest = newest(answers);
  if (!latest) {
    const missing = expected.filter((name) => !answers.has(name));
    if (missing.length === 0) return { kind: "empty" };
    // A voter that didn't respond may have a value.
    return {
      kind: "unknown",
      reason: `no value found, but ${missing.join(", ")} didn't respond and may have one`,
    };
  }
  const { register } = latest;
  const votes = countVotes(register, answers, () => true);
  if (votes < majorityOf(register)) return { kind: "unknown", reason: describeMissing(register, answers) };
  return { kind: isDecided(latest, answers) ? "decided" : "undecided", ...latest };
}

/** Explains why there is no majority. */
export function describeMissing<T>(register: Register<T>, answers: VoteResponses<T>): string {
  const unavailable: string[] = [];
  const excluded: string[] = [];
  for (const name of Object.keys(register.voters)) {
    const answer = answers.get(name);
    if (!answer) unavailable.push(name);
    else if (exclusionReason(register, name, answer) !== undefined) excluded.push(name);
  }
  const parts = [
    ...(unavailable.length > 0 ? [`no answer from ${unavailable.join(", ")}`] : []),
    ...(excluded.length > 0 ? [`lost or outdated state at ${excluded.join(", ")}`] : []),
  ];
  return `no majority of the voters: ${parts.join("; ")}`;
}
