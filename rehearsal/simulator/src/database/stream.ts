import type { Scheduler } from "../time/scheduler.ts";
import type { SeededRandom } from "../time/seeded-random.ts";
import type { Network } from "../world/network.ts";
import type { Process } from "../world/process.ts";
import { beginningOf } from "./history.ts";
import type { History } from "./history.ts";

/** `wal_sender_timeout` and `wal_receiver_timeout` as configured by the agent. */
const SILENCE_MS = 5_000;
const BEAT_MS = 1_000;
const TCP_AGAIN_MS = 100;
const FLUSH_MS = 0.8;

/** Server at either end of a stream (server.ts). */
export interface StreamEnd {
  readonly name: string;
  readonly ports: { readonly scheduler: Scheduler; readonly network: Network; readonly random: SeededRandom };
  readonly process: Process;
  readonly history: History | undefined;
  /** Number of records on its disk. */
  readonly flushed: number;
  after(ms: number, act: () => void): void;
  receive(history: History): void;
  /** Called when the standby has flushed more records. */
  release(): void;
  detach(stream: Stream): void;
  lose(stream: Stream): void;
}

/** Replication from a primary to a standby. Records arrive in order, but the network may fail in either direction at any time. */
export class Stream {
  readonly primary: StreamEnd;
  readonly standby: StreamEnd;
  /** Number of records that the standby has confirmed as flushed. */
  confirmed = 0;
  #sent: number;
  #arrivesMs = 0;
  #sending = false;
  #answering = false;
  /** When each end last received a message from the other. */
  #lastMessageMs: number;
  #receivedMs: number;
  #isBroken = false;
  #hangs = false;

  constructor(primary: StreamEnd, standby: StreamEnd, from: number) {
    this.primary = primary;
    this.standby = standby;
    this.#sent = from;
    this.#lastMessageMs = this.#receivedMs = this.#nowMs;
    this.#beat();
    this.#answer();
    this.pump();
  }

  /** When the primary last received a message from the standby. */
  get lastMessageMs(): number {
    return this.#lastMessageMs;
  }

  get isBroken(): boolean {
    return this.#isBroken;
  }

  get #nowMs(): number {
    return this.primary.ports.scheduler.nowMs;
  }

  /** Sends all records that the primary has flushed. */
  pump(): void {
    if (this.#isBroken || this.#hangs || this.#sending || this.primary.flushed <= this.#sent) return;
    const { network, scheduler } = this.primary.ports;
    const delayMs = network.delayMs(this.primary.name, this.standby.name);
    if (delayMs === undefined) {
      this.#sending = true;
      scheduler.after(TCP_AGAIN_MS, () => {
        this.#sending = false;
        this.pump();
      });
      return;
    }
    const upTo = this.primary.flushed;
    const { history } = this.primary;
    this.#sent = upTo;
    this.#arrivesMs = Math.max(this.#nowMs + delayMs, this.#arrivesMs);
    scheduler.after(this.#arrivesMs - this.#nowMs, () => {
      this.standby.process.gate.pass(() => {
        if (this.#isBroken || this.#hangs || history === undefined) return;
        this.standby.after(this.standby.ports.random.delay(FLUSH_MS), () => {
          if (this.#isBroken || this.#hangs) return;
          this.standby.receive(beginningOf(history, upTo));
          this.#answer();
        });
      });
    });
  }

  /** One end disappears without closing the connection. The other end notices after a timeout. */
  hang(): void {
    this.#hangs = true;
  }

  /** Closes the connection. Both ends notice immediately, and messages in transit are dropped. */
  break(): void {
    if (this.#isBroken) return;
    this.#isBroken = true;
    this.primary.detach(this);
    this.standby.lose(this);
  }

  /** The standby reports what it has flushed. */
  #answer(): void {
    if (this.#isBroken || this.#hangs || this.#answering) return;
    const { network, scheduler } = this.primary.ports;
    const delayMs = network.delayMs(this.standby.name, this.primary.name);
    this.#answering = true;
    const { flushed } = this.standby;
    scheduler.after(delayMs ?? TCP_AGAIN_MS, () => {
      this.#answering = false;
      if (delayMs === undefined) this.standby.process.gate.pass(() => this.#answer());
      else this.primary.process.gate.pass(() => this.#onAcknowledged(flushed));
      // The standby flushed more while this message was in transit, so send another.
      if (delayMs !== undefined && this.standby.flushed > flushed) this.#answer();
    });
  }

  #onAcknowledged(flushed: number): void {
    if (this.#isBroken || this.#hangs) return;
    this.#lastMessageMs = this.#nowMs;
    if (flushed <= this.confirmed) return;
    this.confirmed = flushed;
    this.primary.release();
  }

  /** Sends heartbeats, and breaks the stream after a timeout. */
  #beat(): void {
    this.primary.ports.scheduler.after(BEAT_MS, () => {
      if (this.#isBroken) return;
      const { primary, standby } = this;
      const alive = !this.#hangs && primary.process.gate.isOpen;
      if (alive && primary.ports.network.passes(primary.name, standby.name)) this.#receivedMs = this.#nowMs;
      if (this.#nowMs - Math.min(this.#lastMessageMs, this.#receivedMs) > SILENCE_MS) {
        this.break();
        return;
      }
      this.standby.process.gate.pass(() => this.#answer());
      this.#beat();
    });
  }
}
