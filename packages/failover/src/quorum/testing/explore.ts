import {
  acceptRound,
  emptyAcceptor,
  prepareRound,
  progressOf,
  renewRound,
  voteRequestFor,
  vote,
  withResponse,
} from "../index.ts";
import type { AcceptorState, VoteResponse, PreparedBallot, Round, VoteRequest } from "../index.ts";

/** A value is the list of operations that led to it, so that lost operations can be detected. */
export type History = string;

export interface ProposerSetup {
  readonly name: string;
  /** Number of rounds that it may start. Each appends the proposer's name and the number of the round. */
  readonly rounds: number;
  readonly owned?: PreparedBallot<History>;
  /** Highest ballot number that it has observed. */
  readonly highest?: number;
}

export interface Setup {
  readonly voters: readonly string[];
  readonly acceptors: Readonly<Record<string, AcceptorState<History>>>;
  readonly proposers: readonly ProposerSetup[];
  /** A voter that may lose its object once, at any time, and then gets a new, empty one. */
  readonly loser?: string;
  /** A broken version of a production function, to check that the exploration detects it. */
  readonly mutant?: Partial<Rules>;
}

interface Rules {
  readonly vote: typeof vote<History>;
  readonly progressOf: typeof progressOf<History>;
  readonly acceptRound: typeof acceptRound<History>;
}

interface Message {
  readonly to: string;
  readonly request: VoteRequest<History>;
  readonly proposer: number;
  readonly round: number;
  readonly answer?: VoteResponse<History>;
}

interface Proposer {
  readonly round: Round<History> | undefined;
  /** Counts prepare and accept phases separately, so that late responses are assigned correctly. */
  readonly phase: number;
  readonly begun: number;
  readonly highest: number;
  readonly owned?: PreparedBallot<History> | undefined;
}

interface World {
  readonly acceptors: Readonly<Record<string, { readonly id: string; readonly state: AcceptorState<History> }>>;
  readonly proposers: readonly Proposer[];
  /** Messages in transit. Each may arrive at any time or never, which covers loss, delay, reordering and crashes. */
  readonly messages: readonly Message[];
  readonly losers: readonly string[];
  /** Every value that a majority of its voters has ever accepted with the same ballot. */
  readonly chosen: readonly History[];
}

export interface Exploration {
  readonly worlds: number;
  readonly decisions: number;
  /** Two decided values, neither of which builds on the other. */
  readonly conflict?: readonly [History, History];
}

/** Explores every state that any sequence of deliveries, losses and crashes can lead to. */
export function explore(setup: Setup, worldsMax = 5_000_000): Exploration {
  const rules: Rules = { vote, progressOf, acceptRound, ...setup.mutant };
  const start: World = {
    acceptors: Object.fromEntries(
      setup.voters.map((name) => [name, { id: `${name}1`, state: setup.acceptors[name] ?? emptyAcceptor }]),
    ),
    proposers: setup.proposers.map(({ owned, highest = 0 }) => ({
      round: undefined,
      phase: 0,
      begun: 0,
      highest,
      owned,
    })),
    messages: [],
    losers: setup.loser === undefined ? [] : [setup.loser],
    chosen: [],
  };
  const seen = new Set<string>([keyOf(start)]);
  const open = [start];
  let decisions = 0;
  for (let world = open.pop(); world; world = open.pop()) {
    decisions = Math.max(decisions, world.chosen.length);
    const conflict = conflictIn(world.chosen);
    if (conflict) return { worlds: seen.size, decisions, conflict };
    for (const successor of successors(world, setup, rules)) {
      const next = pruned(successor, rules);
      const key = keyOf(next);
      if (seen.has(key)) continue;
      seen.add(key);
      if (seen.size > worldsMax) throw new Error(`more than ${worldsMax} worlds`);
      open.push(next);
    }
  }
  return { worlds: seen.size, decisions };
}

function* successors(world: World, setup: Setup, rules: Rules): Iterable<World> {
  for (const [index, proposer] of world.proposers.entries()) {
    const { name, rounds } = setup.proposers[index] ?? { name: "", rounds: 0 };
    if (proposer.begun < rounds)
      yield withStep(
        world,
        index,
        memoized(proposer, "begin", () => begin(proposer, index, name, setup.voters)),
      );
  }
  for (const [index, message] of world.messages.entries()) {
    const rest = { ...world, messages: world.messages.toSpliced(index, 1) };
    const proposer = world.proposers[message.proposer]!;
    yield message.answer
      ? withStep(
          rest,
          message.proposer,
          memoized(proposer, message, () => receive(proposer, message, setup, rules)),
        )
      : deliver(rest, message, rules);
  }
  for (const name of world.losers) {
    const renewed = memoized(rules, name, () => ({ id: `${name}2`, state: emptyAcceptor }));
    yield { ...world, losers: [], acceptors: { ...world.acceptors, [name]: renewed } };
  }
}

/** The next state of a proposer, and the messages that it sends. */
interface Step {
  readonly proposer: Proposer;
  readonly sent: readonly Message[];
}

/** Starts a new round. Missing responses to the previous one are ignored from now on. */
function begin(proposer: Proposer, index: number, name: string, voters: readonly string[]): Step {
  const begun = proposer.begun + 1;
  const { owned } = proposer;
  const round = owned
    ? renewRound(owned, `${owned.register.value} ${name}${begun}`, voters)
    : prepareRound<History>({ n: proposer.highest + 1, by: name });
  return send({ ...proposer, begun, owned: undefined }, index, round, voters);
}

function send(proposer: Proposer, index: number, round: Round<History>, voters: readonly string[]): Step {
  const request = voteRequestFor(round);
  const phase = proposer.phase + 1;
  return {
    proposer: { ...proposer, round, phase },
    sent: voters.map((to) => ({ to, request, proposer: index, round: phase })),
  };
}

/** Removes messages that can no longer have an effect. Otherwise equivalent states would be explored separately. */
function pruned(world: World, rules: Rules): World {
  const messages = world.messages.filter(({ to, request, proposer, round, answer }) => {
    const sender = world.proposers[proposer];
    const isAwaited = sender?.round !== undefined && sender.phase === round;
    if (answer || isAwaited) return isAwaited;
    const acceptor = world.acceptors[to];
    return acceptor !== undefined && rules.vote(acceptor.state, request).state !== acceptor.state;
  });
  return messages.length === world.messages.length ? world : { ...world, messages };
}

function deliver(world: World, message: Message, rules: Rules): World {
  const acceptor = world.acceptors[message.to];
  if (!acceptor) return world;
  const { next, answered } = memoized(acceptor, message, () => {
    const { granted, state } = rules.vote(acceptor.state, message.request);
    return {
      next: state === acceptor.state ? acceptor : { ...acceptor, state },
      answered: { ...message, answer: { id: acceptor.id, granted, state } },
    };
  });
  const delivered = {
    ...world,
    acceptors: { ...world.acceptors, [message.to]: next },
    messages: [...world.messages, answered],
  };
  return withChosen(delivered);
}

function receive(proposer: Proposer, message: Message, setup: Setup, rules: Rules): Step {
  const { answer } = message;
  if (!answer || !proposer.round || proposer.phase !== message.round) return { proposer, sent: [] };
  const round = withResponse(proposer.round, message.to, answer);
  const highest = Math.max(proposer.highest, answer.state.promised.n);
  const progress = rules.progressOf(round, setup.voters);
  if (progress.kind === "prepared") {
    const name = setup.proposers[message.proposer]?.name ?? "";
    const value = `${progress.base?.register.value ?? ""} ${name}${proposer.begun}`.trim();
    const accepting = rules.acceptRound(round, progress, value, setup.voters);
    return send({ ...proposer, highest }, message.proposer, accepting, setup.voters);
  }
  const decided = progress.kind === "decided" ? { owned: progress.prepared, round: undefined } : { round };
  return { proposer: { ...proposer, ...decided, highest }, sent: [] };
}

function withStep(world: World, index: number, { proposer, sent }: Step): World {
  return { ...world, proposers: world.proposers.with(index, proposer), messages: [...world.messages, ...sent] };
}

const results = new WeakMap<object, Map<unknown, unknown>>();

/** Computes the effect of an event on a proposer or voter only once, because many states share both. */
function memoized<T>(part: object, event: unknown, compute: () => T): T {
  const known = results.get(part) ?? new Map<unknown, unknown>();
  if (!known.has(event)) results.set(part, known.set(event, compute()));
  return known.get(event) as T;
}

/** Determines decided values from the state of the voters, not from the view of the proposers. */
function withChosen(world: World): World {
  const holders = new Map<string, { value: History; voters: number; names: string[] }>();
  for (const [name, { id, state }] of Object.entries(world.acceptors)) {
    const { accepted } = state;
    if (accepted?.register.voters[name]?.id !== id) continue;
    const key = `${accepted.ballot.n}/${accepted.ballot.by}`;
    const voters = Object.keys(accepted.register.voters).length;
    const held = holders.get(key) ?? { value: accepted.register.value, voters, names: [] };
    held.names.push(name);
    holders.set(key, held);
  }
  const chosen = [...holders.values()].filter(({ names, voters }) => names.length > voters / 2);
  const added = chosen.map(({ value }) => value).filter((value) => !world.chosen.includes(value));
  return added.length === 0 ? world : { ...world, chosen: [...world.chosen, ...added].sort() };
}

function conflictIn(chosen: readonly History[]): readonly [History, History] | undefined {
  for (const a of chosen) {
    for (const b of chosen) {
      if (!a.startsWith(b) && !b.startsWith(a)) return [a, b];
    }
  }
  return undefined;
}

/** Cache of serialized parts, because states share most of them. */
const texts = new WeakMap<object, string>();
const numbers = new Map<string, string>();

function textOf(part: object, write: () => unknown): string {
  const known = texts.get(part);
  if (known !== undefined) return known;
  const text = JSON.stringify(write());
  const short = numbers.get(text) ?? numbers.size.toString(36);
  numbers.set(text, short);
  texts.set(part, short);
  return short;
}

function keyOf(world: World): string {
  const acceptors = Object.values(world.acceptors).map((acceptor) => textOf(acceptor, () => acceptor));
  const proposers = world.proposers.map((proposer) => textOf(proposer, () => plain(proposer)));
  const messages = world.messages.map((message) => textOf(message, () => message)).sort();
  return [acceptors, proposers, messages, world.losers, world.chosen].join("|");
}

function plain({ round, owned, ...rest }: Proposer): unknown {
  return [rest, round && [round.kind, round.ballot, answersOf(round)], owned && [owned.register, owned.ballot]];
}

function answersOf({ responses }: Round<History>): unknown {
  return [...responses].sort(([a], [b]) => (a < b ? -1 : 1));
}
