import type { Register, Voter } from "./acceptor.ts";
import { exclusionReason } from "./reading.ts";
import type { VoteResponses } from "./reading.ts";

/** Returns the voters of the first value. All of them must have responded without an accepted value. */
export function initialVoters<T>(answers: VoteResponses<T>): Register<T>["voters"] {
  return Object.fromEntries([...answers].map(([name, { id }]) => [name, { id, mark: 0 }]));
}

/**
 * Returns the voters for the next proposal. It raises each voter's mark to the highest ballot that it is known to have accepted, and adds,
 * readmits or removes at most one voter.
 *
 * Only one at a time, because then every old majority and every new majority share a voter. Only if `base` is decided, because two concurrent
 * changes from the same undecided base may not share one (the bug in Raft's original single-server change: D. Ongaro, raft-dev, 2015-07-10).
 *
 * If a voter's object was replaced, the voter has lost its promises and accepted values. A majority that doesn't count its vote readmits it with
 * the new object.
 */
export function nextVoters<T>(
  base: Register<T>,
  isBaseDecided: boolean,
  expected: readonly string[],
  answers: VoteResponses<T>,
): Register<T>["voters"] {
  const voters: Record<string, Voter> = {};
  for (const [name, voter] of Object.entries(base.voters)) {
    const answer = answers.get(name);
    const known =
      answer && exclusionReason(base, name, answer) === undefined ? (answer.state.accepted?.ballot.n ?? 0) : 0;
    voters[name] = known > voter.mark ? { ...voter, mark: known } : voter;
  }
  if (!isBaseDecided) return voters;
  for (const name of expected) {
    const answer = answers.get(name);
    const known = base.voters[name];
    // If a voter's object was rolled back, VoterClient replaces the object first. The new ID then shows up here.
    if (answer && known?.id !== answer.id) return { ...voters, [name]: { id: answer.id, mark: 0 } };
  }
  const leaving = Object.keys(base.voters).find((name) => !expected.includes(name));
  return Object.fromEntries(Object.entries(voters).filter(([name]) => name !== leaving));
}
