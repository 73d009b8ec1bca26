import {
  acceptRound,
  counterLimit,
  prepareRound,
  progressOf,
  evaluateRead,
  renewRound,
  voteRequestFor,
  withResponse,
  withTimeout,
} from "@holdfast/failover/quorum";
import type {
  AcceptorState,
  VoteResponse,
  Ballot,
  PreparedBallot,
  Reading,
  Register,
  Round,
  VoteRequest,
} from "@holdfast/failover/quorum";
import type { SiteName } from "@holdfast/fleet";
import type { Clock, Instant, Random } from "@holdfast/fleet/base";
import type { PeerClusters } from "@holdfast/kubernetes";
import { VoterClient } from "./voter-client.ts";

export interface RegisterPorts {
  readonly clock: Clock;
  readonly random: Random;
  readonly peers: PeerClusters;
}

export interface RegisterOptions {
  /** Unique among all proposers, and different after each restart. */
  readonly proposer: string;
  /** The voters from the fleet file. */
  readonly voters: readonly SiteName[];
  readonly store: string;
  /** How long to wait for a voter's response. Increases up to four times this value while no majority responds in time. */
  readonly timeoutMs: number;
  /** Overrides the timeout if it returns a longer one. */
  readonly extendedTimeoutMs?: () => number;
}

export type ChangeOutcome<T> =
  /** The change was decided. `began`: when the deciding round started. The time of a lease is measured from there. */
  | { readonly kind: "changed"; readonly value: T; readonly began: Instant }
  /** The change doesn't apply to the latest decided value, which is returned instead. */
  | { readonly kind: "declined"; readonly value: T; readonly began: Instant }
  /** It is unknown whether the change was decided. It may still be decided later. */
  | { readonly kind: "unknown"; readonly reason: string };

/** Returns the next value. Returns undefined if the change doesn't apply; the current value is then only confirmed by a majority. */
export type Change<T> = (current: T | undefined) => T | undefined;

const ATTEMPTS = 5;
const BACK_OFF_MS = 20;

/** Client for a store's register. It runs the protocol of failover/src/quorum against the voters' Kubernetes API servers. */
export class StoreRegister<T> {
  readonly #ports: RegisterPorts;
  readonly #options: RegisterOptions;
  readonly #voters: readonly VoterClient<T>[];
  #owned: PreparedBallot<T> | undefined;
  #highest = 0;
  #timeoutMs: number;
  /** Reads have their own timeout, reset by the first success. A standby reads rarely, and a long timeout would delay its takeover. */
  #readTimeoutMs: number;
  #last: Promise<unknown> = Promise.resolve();
  /** Errors that voters returned. Timeouts are not included. */
  readonly #errors = new Map<SiteName, string>();

  constructor(
    options: RegisterOptions & { readonly findProblem?: (value: T) => string | undefined },
    ports: RegisterPorts,
  ) {
    this.#options = options;
    this.#timeoutMs = this.#readTimeoutMs = options.timeoutMs;
    this.#ports = ports;
    const findProblem = ({ promised, accepted }: AcceptorState<T>): string | undefined =>
      Math.max(promised.n, accepted?.ballot.n ?? 0) > counterLimit(ports.clock.wallTime())
        ? "its ballot is out of range (if this concerns several voters, first check this node's clock)"
        : accepted && options.findProblem?.(accepted.register.value);
    this.#voters = options.voters.map((name) => new VoterClient(name, options.store, ports.peers, findProblem));
  }

  /** Reads from all voters without a ballot, so it doesn't interrupt other proposers. It never reports an undecided value as decided. */
  async read(signal: AbortSignal): Promise<Reading<T>> {
    const { voters } = this.#options;
    const answers = new Map<string, VoteResponse<T>>();
    const reading = () => evaluateRead(voters, answers);
    await this.#askAll({ kind: "read" }, this.#readTimeoutMs, signal, {
      onAnswer: (name, answer) => {
        answers.set(name, answer);
        // The next change starts above every promised ballot. Otherwise its first attempt would be refused.
        this.#highest = Math.max(this.#highest, answer.state.promised.n);
        // Stop early if a majority has the same value. Otherwise wait for the remaining responses.
        return reading().kind === "decided";
      },
      onSilence: () => false,
    });
    const outcome = reading();
    this.#readTimeoutMs =
      outcome.kind === "unknown" ? this.#increasedTimeout(this.#readTimeoutMs) : this.#options.timeoutMs;
    return outcome.kind === "unknown" ? { ...outcome, reason: this.#explain(outcome.reason) } : outcome;
  }

  /**
   * Applies a change to the latest decided value, or not at all (linearizable). Changes run one after the other: two at the same time could use
   * the same ballot for different values, and both would be reported as decided.
   */
  change(change: Change<T>, signal: AbortSignal): Promise<ChangeOutcome<T>> {
    const turn = this.#last.then(() => this.#change(change, signal));
    this.#last = turn.catch(() => undefined);
    return turn;
  }

  async #change(change: Change<T>, signal: AbortSignal): Promise<ChangeOutcome<T>> {
    let reason = "not tried";
    for (let attempt = 1; attempt <= ATTEMPTS && !signal.aborted; attempt++) {
      if (attempt > 1) await this.#ports.clock.sleep(BACK_OFF_MS * attempt * this.#ports.random.next(), signal);
      const outcome = await this.#attempt(change, signal);
      if (outcome.kind !== "again") return outcome;
      reason = outcome.reason;
      if (outcome.isFinal) break;
    }
    return { kind: "unknown", reason };
  }

  async #attempt(change: Change<T>, signal: AbortSignal): Promise<ChangeOutcome<T> | FailedAttempt> {
    const { voters } = this.#options;
    const began = this.#ports.clock.now();
    const owned = this.#owned;
    // A promise is valid for one round only. A successful round returns a new one.
    this.#owned = undefined;
    if (owned) {
      const next = change(owned.register.value);
      const round = renewRound(owned, next ?? owned.register.value, voters);
      return this.#finish(round, next === undefined, began, signal);
    }
    const ballot: Ballot = { n: this.#highest + 1, by: this.#options.proposer };
    const prepared = await this.#run(prepareRound(ballot), signal);
    const progress = progressOf(prepared, voters);
    if (progress.kind !== "prepared") return this.#failed(progress);
    if (progress.base && !progress.decided) {
      // Decide the pending value before changing it. Otherwise the change would build on a value that may never have been decided.
      const confirming = acceptRound(prepared, progress, progress.base.register.value, voters);
      const confirmed = await this.#finish(confirming, true, began, signal);
      return confirmed.kind === "declined" ? this.#attempt(change, signal) : confirmed;
    }
    const current = progress.base?.register.value;
    const next = change(current);
    if (next === undefined && current === undefined) return { kind: "unknown", reason: "the register is empty" };
    const round = acceptRound(prepared, progress, (next ?? current) as T, voters);
    return this.#finish(round, next === undefined, began, signal);
  }

  async #finish(
    round: Round<T>,
    declined: boolean,
    began: Instant,
    signal: AbortSignal,
  ): Promise<ChangeOutcome<T> | FailedAttempt> {
    const done = await this.#run(round, signal);
    const progress = progressOf(done, this.#options.voters);
    if (progress.kind !== "decided") return this.#failed(progress);
    const { register } = progress.prepared;
    this.#owned = progress.prepared;
    this.#timeoutMs = Math.max(this.#options.timeoutMs, this.#timeoutMs * 0.9);
    this.#highest = progress.prepared.ballot.n;
    this.#raiseMarks(register);
    return { kind: declined ? "declined" : "changed", value: register.value, began };
  }

  #failed(progress: { readonly kind: string; readonly above?: number; readonly reason?: string }): FailedAttempt {
    if (progress.above !== undefined) {
      this.#highest = Math.max(this.#highest, progress.above);
      return { kind: "again", reason: "conflict with a concurrent proposal", isFinal: false };
    }
    this.#timeoutMs = this.#increasedTimeout(this.#timeoutMs);
    const reason = this.#explain(progress.reason ?? "no majority answered in time");
    return { kind: "again", reason, isFinal: true };
  }

  /** Busy or distant API servers need more time. With a fixed timeout they might never respond in time. */
  #increasedTimeout(timeoutMs: number): number {
    return Math.min(2 * timeoutMs, 4 * this.#options.timeoutMs);
  }

  /** Adds the errors that voters returned, because an operator needs them to fix the problem. */
  #explain(reason: string): string {
    const errors = [...this.#errors].map(([voter, error]) => `${voter}: ${error}`);
    return errors.length === 0 ? reason : `${reason} (${errors.join("; ")})`;
  }

  #raiseMarks({ voters }: Register<T>): void {
    for (const client of this.#voters) {
      const voter = voters[client.name];
      if (voter) client.raiseMark(voter.id, voter.mark);
    }
  }

  /** Sends the round's request to all voters and returns as soon as the result is clear. Late responses still update the voters' marks. */
  async #run(start: Round<T>, signal: AbortSignal): Promise<Round<T>> {
    let round = start;
    const { voters } = this.#options;
    const settled = () => progressOf(round, voters).kind !== "waiting";
    await this.#askAll(voteRequestFor(start), this.#timeoutMs, signal, {
      onAnswer: (name, answer) => {
        this.#highest = Math.max(this.#highest, answer.state.promised.n);
        round = withResponse(round, name, answer);
        this.#remember(start.ballot, name, answer);
        return settled();
      },
      onSilence: (name) => {
        round = withTimeout(round, name);
        return settled();
      },
    });
    return round;
  }

  /** Stores late responses as well. Otherwise a voter that is always last could never be readmitted after it lost its state. */
  #remember(ballot: Ballot, name: string, answer: VoteResponse<T>): void {
    const owned = this.#owned;
    if (owned?.ballot.n === ballot.n + 1)
      this.#owned = { ...owned, responses: new Map([...owned.responses, [name, answer]]) };
  }

  /** Resolves when a callback returns true, or when every voter has responded or timed out. Callbacks still run for later responses. */
  async #askAll(
    request: VoteRequest<T>,
    timeoutMs: number,
    signal: AbortSignal,
    on: {
      readonly onAnswer: (name: string, answer: VoteResponse<T>) => boolean;
      readonly onSilence: (name: string) => boolean;
    },
  ): Promise<void> {
    // One timeout for all voters, because the requests start at the same time.
    const late = new AbortController();
    const allAnswered = new AbortController();
    const stop = () => late.abort();
    signal.addEventListener("abort", stop, { once: true });
    const waitMs = Math.max(timeoutMs, this.#options.extendedTimeoutMs?.() ?? 0);
    const silence = this.#ports.clock.sleep(waitMs, allAnswered.signal).then(() => {
      signal.removeEventListener("abort", stop);
      late.abort();
      return undefined;
    });
    let open = this.#voters.length;
    await new Promise<void>((resolve) => {
      for (const voter of this.#voters) {
        this.#errors.delete(voter.name);
        const answering = voter.ask(request, late.signal).catch((error: unknown) => {
          if (!late.signal.aborted)
            this.#errors.set(voter.name, error instanceof Error ? error.message : String(error));
          return undefined;
        });
        void Promise.race([answering, silence]).then((answer) => {
          const enough = answer ? on.onAnswer(voter.name, answer) : on.onSilence(voter.name);
          open -= 1;
          if (open === 0) allAnswered.abort();
          if (enough || open === 0) resolve();
        });
      }
    });
  }
}

interface FailedAttempt {
  readonly kind: "again";
  readonly reason: string;
  /** True if voters don't respond, so that an immediate retry is useless. False after a conflict with another proposer. */
  readonly isFinal: boolean;
}
