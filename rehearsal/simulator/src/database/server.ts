import type { Scheduler } from "../time/scheduler.ts";
import type { SeededRandom } from "../time/seeded-random.ts";
import type { Network } from "../world/network.ts";
import type { Process } from "../world/process.ts";
import { beginningOf, includes, newDatabase, promoted } from "./history.ts";
import type { History } from "./history.ts";
import { Stream } from "./stream.ts";
import type { StreamEnd } from "./stream.ts";

export interface ServerPorts {
  readonly scheduler: Scheduler;
  readonly network: Network;
  readonly random: SeededRandom;
  readonly watcher: DatabaseWatcher;
}

/** Receives database events for the invariant checks. */
export interface DatabaseWatcher {
  acknowledged(server: Server, upTo: History, waitedFor: readonly string[]): void;
  promoted(server: Server): void;
  /** A clone replaced the server's data, which wasn't set aside. */
  replaced(server: Server, before: History): void;
}

interface Waiting {
  readonly record: number;
  readonly acknowledge: () => void;
}

const FLUSH_MS = 0.8;
/** Maximum delay between a server reporting new settings and all of its processes using them. */
const RELOAD_MS = 100;

/**
 * Simulates a PostgreSQL server with replication: its data on disk, its standbys, and commits that wait for them. It is either in recovery or writable.
 * Terms and leases are handled by the agent.
 */
export class Server implements StreamEnd {
  readonly name: string;
  readonly ports: ServerPorts;
  readonly #streams: Stream[] = [];
  #waiting: Waiting[] = [];
  #waitedFor: readonly string[] = [];
  #written = 0;
  #flushing = false;
  #starts = 0;
  /** Process of both the agent and the server, because they share a container. */
  process: Process;
  /** Data on disk. */
  history: History | undefined;
  /** True if the server is in recovery, or would start in it. Stored on disk. */
  inRecovery = true;
  state: "stopped" | "starting" | "running" = "stopped";
  promoting = false;
  diskFull = false;
  admitsApplication = false;
  /** True from a promotion until its data is known to be compatible with another primary. Meanwhile, the read-write Service may still point to it. */
  wasPrimary = false;
  /** The reported list of standbys that commits wait for. The server's processes apply it a little later. */
  syncStandbys: readonly string[] = [];
  /** Standbys that may replicate from this server. */
  standbys: readonly string[] = [];
  upstream: Stream | undefined;
  /** When the server last became ready for queries. */
  answersSinceMs = 0;

  constructor(name: string, process: Process, ports: ServerPorts) {
    this.name = name;
    this.process = process;
    this.ports = ports;
  }

  get flushed(): number {
    return this.history?.length ?? 0;
  }

  get isWritable(): boolean {
    return this.state === "running" && !this.inRecovery;
  }

  /** True if all processes use the reported list. */
  get isTakenByAll(): boolean {
    return this.#waitedFor === this.syncStandbys;
  }

  get streams(): readonly Stream[] {
    return this.#streams;
  }

  /** Schedules an action of this run of the server. It is delayed while the process is frozen, and canceled if the server ends. */
  after(ms: number, act: () => void): void {
    const run = this.#starts;
    const { gate } = this.process;
    this.ports.scheduler.after(ms, () => gate.pass(() => run === this.#starts && this.state === "running" && act()));
  }

  initialize(): void {
    this.history = newDatabase();
    this.inRecovery = false;
    this.wasPrimary = true;
  }

  run(): void {
    this.state = "running";
    this.#starts += 1;
    this.#waitedFor = this.syncStandbys;
    for (const stale of [...this.#streams]) stale.break();
    this.#written = this.flushed;
    this.#flushing = false;
    this.answersSinceMs = this.ports.scheduler.nowMs;
  }

  /** Ends the server. Data that isn't on disk is lost, and waiting commits are never acknowledged. `withReset`: other servers notice immediately. */
  end(withReset: boolean): void {
    this.state = "stopped";
    this.promoting = false;
    this.#starts += 1;
    this.#waiting = [];
    const { upstream } = this;
    this.upstream = undefined;
    for (const stream of [...this.#streams, ...(upstream ? [upstream] : [])]) {
      if (withReset) stream.break();
      else stream.hang();
    }
  }

  promote(): void {
    const { history } = this;
    if (history === undefined) throw new Error("nothing to promote");
    this.promoting = false;
    this.inRecovery = false;
    this.wasPrimary = true;
    this.history = promoted(history);
    this.#written = this.history.length;
    this.ports.watcher.promoted(this);
  }

  /** Replaces the data with a new copy. */
  replaceBy(history: History, keepsOld: boolean): void {
    const before = this.history;
    this.history = history;
    this.inRecovery = true;
    if (before && !keepsOld) this.ports.watcher.replaced(this, before);
  }

  /** Returns false if the server doesn't accept writes. A commit that is never acknowledged may still exist. */
  commit(acknowledge: () => void): boolean {
    if (!this.isWritable || this.diskFull) return false;
    this.#written += 1;
    this.#waiting.push({ record: this.#written, acknowledge });
    if (!this.#flushing) this.#flush();
    return true;
  }

  setSyncStandbys(names: readonly string[]): void {
    this.syncStandbys = names;
    this.after(this.ports.random.between(0, RELOAD_MS), () => {
      // Use the list that is current at that time, because processes read the file late.
      this.#waitedFor = this.syncStandbys;
      this.release();
    });
  }

  /** Acknowledges commits that no longer wait for a standby. */
  release(): void {
    const { history } = this;
    if (!this.isWritable || history === undefined || this.#waiting.length === 0) return;
    let upTo = this.flushed;
    for (const name of this.#waitedFor) {
      const stream = this.#streams.find((each) => each.standby.name === name);
      upTo = Math.min(upTo, stream?.confirmed ?? 0);
    }
    const waiting = this.#waiting;
    let count = 0;
    while (count < waiting.length && (waiting[count] as Waiting).record <= upTo) count += 1;
    if (count === 0) return;
    const released = waiting.splice(0, count);
    const last = released[count - 1] as Waiting;
    this.ports.watcher.acknowledged(this, beginningOf(history, last.record), this.#waitedFor);
    for (const { acknowledge } of released) acknowledge();
  }

  /** Starts streaming to a standby, from the end of the standby's own history. */
  attach(standby: Server): Stream | undefined {
    const { history } = this;
    if (!this.isWritable || !this.process.gate.isOpen || history === undefined || standby.history === undefined)
      return undefined;
    if (!this.standbys.includes(standby.name) || !includes(history, standby.history)) return undefined;
    for (const stale of this.#streams.filter((each) => each.standby === standby)) stale.break();
    const stream = new Stream(this, standby, standby.flushed);
    this.#streams.push(stream);
    standby.upstream = stream;
    return stream;
  }

  detach(stream: Stream): void {
    const index = this.#streams.indexOf(stream);
    if (index >= 0) this.#streams.splice(index, 1);
  }

  lose(stream: Stream): void {
    if (this.upstream === stream) this.upstream = undefined;
  }

  receive(history: History): void {
    if (history.length > this.flushed) this.history = history;
  }

  #flush(): void {
    this.#flushing = true;
    this.after(this.ports.random.delay(FLUSH_MS), () => {
      this.#flushing = false;
      const { history } = this;
      if (history === undefined || !this.isWritable) return;
      const upTo = this.#written;
      this.history = { timeline: history.timeline, length: upTo };
      for (const stream of this.#streams) stream.pump();
      this.release();
    });
  }
}
