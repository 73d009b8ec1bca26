import type { DatabaseWatcher, Server } from "../database/server.ts";
import type { SimulatedAgent } from "../database/agent.ts";
import { includes } from "../database/history.ts";
import type { History } from "../database/history.ts";
import type { Transcript } from "../transcript.ts";
import { AcknowledgedWrites, describePoint, missingFrom } from "./acknowledged-writes.ts";
import { OutageCounter } from "./outages.ts";
import type { Violation, ViolationKind } from "./violation.ts";

/** Shorter pauses are normal, because commits wait for standbys. */
const OUTAGE_MS = 250;
/** How long a database may take to fence itself after its lease has expired. */
const FENCE_MS = 500;
/** A standby counts as in sync if it lacks at most this many records. */
const IN_SYNC_RECORDS = 20;

export interface CheckerOptions {
  readonly nowMs: () => number;
  readonly databases: ReadonlyMap<string, SimulatedAgent>;
  /** TTL of the lease. This long after a promotion, no database with an older term may be writable. */
  readonly ttlMs: number;
  readonly replicated: boolean;
  /** True if an operator accepted data loss. A new primary may then lack writes, but no server may delete them. */
  readonly lossAccepted: boolean;
  readonly transcript: Transcript | undefined;
  /** Called with the first violation. */
  readonly onViolation: () => void;
}

/** Checks the safety guarantees during a run, and records the first violation. */
export class InvariantChecker implements DatabaseWatcher {
  readonly outages = new OutageCounter(OUTAGE_MS);
  readonly #writes = new AcknowledgedWrites();
  /** Acknowledged writes that a forced failover discarded. */
  readonly #givenUp: History[] = [];
  readonly #options: CheckerOptions;
  #violation: Violation | undefined;
  #acknowledging = "";
  #highestTerm = { term: 0, sinceMs: 0 };
  acknowledgedCount = 0;

  constructor(options: CheckerOptions) {
    this.#options = options;
  }

  get violation(): Violation | undefined {
    return this.#violation;
  }

  /** Writes that a read which starts now must include. */
  get acknowledgedPoints(): readonly History[] {
    return this.#writes.points;
  }

  fail(kind: ViolationKind, message: string): void {
    if (this.#violation) return;
    const atMs = this.#options.nowMs();
    this.#violation = { kind, atMs, message };
    this.#options.transcript?.note("VIOLATION", `${kind}: ${message}`);
    this.#options.onViolation();
  }

  acknowledged(server: Server, upTo: History, waitedFor: readonly string[]): void {
    this.acknowledgedCount += 1;
    this.outages.acknowledged(this.#options.nowMs());
    if (this.#options.transcript) this.#logAcknowledgingServer(server, upTo, waitedFor);
    const other = this.#writes.divergingFrom(upTo);
    if (other)
      this.fail(
        "two-primaries",
        `${server.name} acknowledges ${describePoint(upTo)}, and ${describePoint(other)} was acknowledged elsewhere`,
      );
    this.#writes.add(upTo);
  }

  promoted(server: Server): void {
    const { nowMs, transcript } = this.#options;
    const term = this.#agentOf(server).term;
    if (term > this.#highestTerm.term) this.#highestTerm = { term, sinceMs: nowMs() };
    if (server.history && this.#options.lossAccepted)
      this.#givenUp.push(...this.#writes.removeMissingFrom(server.history));
    if (server.history)
      transcript?.note(server.name, `is primary of term ${term} from ${describePoint(server.history)} on`);
  }

  replaced(server: Server, before: History): void {
    const deleted = [...this.#writes.points, ...this.#givenUp].filter((point) => includes(before, point));
    const last = missingFrom(server.history, deleted);
    if (last) this.fail("last-copy-deleted", `${server.name} deleted ${describePoint(last)}, which its primary lacks`);
  }

  /** Checks a client's read from `server`. `mustSee`: the writes that were acknowledged when the read started. */
  read(server: Server, mustSee: readonly History[]): void {
    const agent = this.#agentOf(server);
    const { writableUntilMs } = agent;
    if (server.state !== "running" || !server.admitsApplication) return;
    // There is no guarantee for reads from a standby, or between the expiry of a lease and the agent's reaction.
    if (!server.wasPrimary || (writableUntilMs !== undefined && agent.nowMs >= writableUntilMs)) return;
    const missed = missingFrom(server.history, mustSee);
    if (missed)
      this.fail("stale-read", `${server.name} served a read without ${describePoint(missed)}, acknowledged before it`);
  }

  /** Checks that old primaries are fenced, and that new ones don't serve too early. Call it regularly. */
  check(): void {
    const nowMs = this.#options.nowMs();
    for (const [name, agent] of this.#options.databases) {
      const { server, writableUntilMs } = agent;
      const { gate } = server.process;
      // Replay isn't simulated. A real server may be replaying acknowledged writes until its promotion ends.
      if (server.promoting && server.admitsApplication)
        this.fail("stale-read", `the database of ${name} accepts reads during its promotion`);
      if (!server.isWritable || !gate.isOpen || nowMs - gate.openedMs < FENCE_MS) continue;
      if (writableUntilMs !== undefined && agent.nowMs > writableUntilMs + FENCE_MS)
        this.fail("not-fenced", `the database of ${name} is writable after its lease expired`);
      const { term, sinceMs } = this.#highestTerm;
      if (agent.term < term && nowMs - sinceMs > this.#options.ttlMs + FENCE_MS)
        this.fail(
          "not-fenced",
          `the database of ${name} is writable in term ${agent.term}; term ${term} began long ago`,
        );
    }
  }

  /** Checks that writes work again some time after the last fault. */
  checkRecovery(healedMs: number): void {
    const { lastMs } = this.outages;
    if (lastMs === undefined || lastMs < healedMs)
      this.fail("no-recovery", "no write has been acknowledged since all faults ended");
  }

  /** Checks the end of a run: there is a primary with all acknowledged writes, and all standbys are in sync. */
  checkEnd(): void {
    const primary = this.#primary();
    if (!primary?.history) {
      this.fail("no-recovery", "there is no primary at the end");
      return;
    }
    const lost = missingFrom(primary.history, this.#writes.points);
    if (lost)
      this.fail(
        "lost-write",
        `the primary at the end, ${primary.name}, does not have ${describePoint(lost)}, which was acknowledged`,
      );
    const missing = this.#missingAt(primary);
    if (missing !== undefined) this.fail("not-in-sync", `${missing} at the end`);
  }

  /** True if the store has recovered completely, so that the run can end. */
  isCalm(healedMs: number): boolean {
    const primary = this.#primary();
    return primary !== undefined && (this.outages.lastMs ?? 0) > healedMs && this.#missingAt(primary) === undefined;
  }

  /** Describes what still differs from a healthy store, or returns undefined. */
  #missingAt(primary: Server): string | undefined {
    const { databases, replicated } = this.#options;
    for (const [name, { server }] of databases) {
      if (server === primary) continue;
      const stream = primary.streams.find(({ standby }) => standby === server);
      if (!stream || primary.flushed - stream.confirmed > IN_SYNC_RECORDS)
        return `${name} doesn't replicate from ${primary.name}`;
    }
    if (replicated && databases.size > 1 && primary.syncStandbys.length === 0)
      return `commits at ${primary.name} don't wait for any standby`;
    return undefined;
  }

  #primary(): Server | undefined {
    let best: SimulatedAgent | undefined;
    for (const agent of this.#options.databases.values())
      if (agent.server.isWritable && (!best || agent.term > best.term)) best = agent;
    return best?.server;
  }

  #agentOf(server: Server): SimulatedAgent {
    const agent = this.#options.databases.get(server.name);
    if (agent === undefined) throw new Error(`no agent runs ${server.name}`);
    return agent;
  }

  #logAcknowledgingServer(server: Server, { timeline }: History, waitedFor: readonly string[]): void {
    const who = `${server.name} on timeline ${timeline.number}, waiting for ${waitedFor.join(" and ") || "no standby"}`;
    if (who === this.#acknowledging) return;
    this.#acknowledging = who;
    this.#options.transcript?.note("clients", `writes are acknowledged by ${who}`);
  }
}
