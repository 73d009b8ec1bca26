import { compareBallots, noBallot } from "./ballot.ts";
import type { Ballot } from "./ballot.ts";

/**
 * State of one voter: what it promised and what it accepted last. The register uses CASPaxos (Rystsov, "CASPaxos: Replicated State Machines without
 * logs", arXiv:1802.07000). There is no log: each accepted value replaces the previous one.
 */
export interface AcceptorState<T> {
  /** The voter refuses every ballot below this one. */
  readonly promised: Ballot;
  readonly accepted?: Accepted<T>;
}

export interface Accepted<T> {
  readonly ballot: Ballot;
  readonly register: Register<T>;
}

/** The value, and the voters that decide the next one. Both are decided together. */
export interface Register<T> {
  readonly voters: Readonly<Record<string, Voter>>;
  readonly value: T;
}

export interface Voter {
  /** UID of the Kubernetes object that holds the voter's state. If the object was replaced, the voter's state is lost and its vote doesn't count. */
  readonly id: string;
  /** The voter has accepted a ballot with at least this number. If its state shows a lower one, it was rolled back. */
  readonly mark: number;
}

export type VoteRequest<T> =
  /** Returns the state without changing it. */
  | { readonly kind: "read" }
  | { readonly kind: "prepare"; readonly ballot: Ballot }
  /** Also promises `next` to the same proposer. Its next proposal then needs no prepare phase, only one round trip. */
  | { readonly kind: "accept"; readonly ballot: Ballot; readonly next: Ballot; readonly register: Register<T> };

export interface Vote<T> {
  readonly granted: boolean;
  /** The new state. It is the same object as before if nothing changed. */
  readonly state: AcceptorState<T>;
}

export const emptyAcceptor: AcceptorState<never> = { promised: noBallot };

/**
 * Applies a request to a voter's state. It is idempotent: if a response was lost, the same request is granted again. That is safe because a ballot
 * carries only one value.
 */
export function vote<T>(state: AcceptorState<T>, request: VoteRequest<T>): Vote<T> {
  switch (request.kind) {
    case "read":
      return { granted: true, state };
    case "prepare": {
      const order = compareBallots(request.ballot, state.promised);
      if (order < 0) return { granted: false, state };
      return { granted: true, state: order === 0 ? state : { ...state, promised: request.ballot } };
    }
    case "accept": {
      const { ballot, next, register } = request;
      if (state.accepted && compareBallots(state.accepted.ballot, ballot) === 0) return { granted: true, state };
      if (compareBallots(ballot, state.promised) < 0) return { granted: false, state };
      return { granted: true, state: { promised: next, accepted: { ballot, register } } };
    }
  }
}
