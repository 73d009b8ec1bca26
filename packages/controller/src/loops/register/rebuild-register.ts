import { newest, evaluateRead } from "@holdfast/failover/quorum";
import type { VoteResponse, Ballot, Reading, Register, VoteRequest } from "@holdfast/failover/quorum";
import type { SiteName } from "@holdfast/fleet";
import type { PeerClusters } from "@holdfast/kubernetes";
import { isOutdated, VoterClient } from "./voter-client.ts";

/** Margin above the highest known ballot, so that retrying controllers can't overtake the rebuild. */
const BALLOT_MARGIN = 1000;
/** Controllers recreate lost objects at the same time, which can interrupt an attempt once per voter. */
const ATTEMPTS = 5;
const CHANGED = "a controller changed it at the same time";

export interface RebuildOptions {
  /** Unique among all proposers. */
  readonly proposer: string;
  /** The voters from the fleet file. All of them must respond. */
  readonly voters: readonly SiteName[];
  readonly store: string;
}

export type RebuildOutcome<T> =
  | { readonly kind: "rebuilt"; readonly value: T }
  /** The register doesn't need to be rebuilt: a majority of the voters still has it. */
  | { readonly kind: "intact"; readonly reading: Extract<Reading<T>, { readonly kind: "decided" | "undecided" }> }
  /** A voter didn't respond, or a controller changed its state first. Other voters may have accepted the new value already. */
  | { readonly kind: "silent" | "refused"; readonly voter: string; readonly reason: string };

/**
 * Rebuilds a register after a majority of the voters lost its state. This is the only change that isn't based on an earlier majority, so only an operator
 * may start it, never a controller. Every voter must take part. Otherwise the missing ones could later form a majority for an older value.
 * `decide` receives the latest value that any voter still has. If a run is interrupted, run it again.
 */
export async function rebuildRegister<T>(
  options: RebuildOptions,
  peers: PeerClusters,
  decide: (newest: T | undefined) => T,
  signal: AbortSignal,
): Promise<RebuildOutcome<T>> {
  for (let attempt = 1; ; attempt++) {
    const outcome = await tryToRebuild(options, peers, decide, signal);
    // The first attempt found no majority. So the majority that exists now accepted the value that this run wrote.
    if (outcome.kind === "intact" && attempt > 1) return { kind: "rebuilt", value: outcome.reading.register.value };
    if (outcome.kind !== "refused" || attempt === ATTEMPTS) return outcome;
  }
}

async function tryToRebuild<T>(
  { proposer, voters, store }: RebuildOptions,
  peers: PeerClusters,
  decide: (newest: T | undefined) => T,
  signal: AbortSignal,
): Promise<RebuildOutcome<T>> {
  const clients = voters.map((name) => new VoterClient<T>(name, store, peers));
  const askAll = (request: VoteRequest<T>) => sendToAllVoters(clients, request, signal);

  const read = await askAll({ kind: "read" });
  if (read.kind !== "answered") return read;
  const reading = evaluateRead(voters, read.answers);
  if (reading.kind === "decided" || reading.kind === "undecided") return { kind: "intact", reading };

  // Skip the prepare phase. Controllers that retry would get in between the two phases with a higher ballot, and a prepare couldn't find anything new:
  // without a majority, no proposer gets a value accepted.
  const promised = [...read.answers.values()].map(({ state }) => state.promised.n);
  const ballot: Ballot = { n: Math.max(0, ...promised) + BALLOT_MARGIN, by: proposer };
  const value = decide(newest(read.answers)?.register.value);
  const known = Object.fromEntries([...read.answers].map(([name, { id }]) => [name, { id, mark: 0 }]));
  const register: Register<T> = { voters: known, value };
  const accepted = await askAll({ kind: "accept", ballot, next: { ...ballot, n: ballot.n + 1 }, register });
  if (accepted.kind !== "answered") return accepted;
  const other = [...accepted.answers].find(([name, { id }]) => id !== known[name]?.id);
  return other ? { kind: "refused", voter: other[0], reason: CHANGED } : { kind: "rebuilt", value };
}

type Asked<T> =
  | { readonly kind: "answered"; readonly answers: ReadonlyMap<string, VoteResponse<T>> }
  | { readonly kind: "silent" | "refused"; readonly voter: string; readonly reason: string };

/** Sends the request to all voters. Returns all responses, or the first voter that failed or refused. */
async function sendToAllVoters<T>(
  clients: readonly VoterClient<T>[],
  request: VoteRequest<T>,
  signal: AbortSignal,
): Promise<Asked<T>> {
  const outcomes = await Promise.allSettled(clients.map((client) => client.ask(request, signal)));
  const answers = new Map<string, VoteResponse<T>>();
  for (const [index, outcome] of outcomes.entries()) {
    const voter = clients[index]?.name ?? "";
    if (outcome.status === "rejected" && !isOutdated(outcome.reason))
      return { kind: "silent", voter, reason: (outcome.reason as Error).message };
    if (outcome.status === "rejected" || !outcome.value.granted) return { kind: "refused", voter, reason: CHANGED };
    answers.set(voter, outcome.value);
  }
  return { kind: "answered", answers };
}
