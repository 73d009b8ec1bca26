export { emptyAcceptor, vote } from "./acceptor.ts";
export type { AcceptorState, Register, VoteRequest } from "./acceptor.ts";
export { compareBallots, counterLimit } from "./ballot.ts";
export type { Ballot } from "./ballot.ts";
export { hasRolledBack, newest, evaluateRead } from "./reading.ts";
export type { VoteResponse, HighWaterMark, Reading } from "./reading.ts";
export {
  acceptRound,
  prepareRound,
  progressOf,
  renewRound,
  voteRequestFor,
  withResponse,
  withTimeout,
} from "./round.ts";
export type { PreparedBallot, Round } from "./round.ts";
