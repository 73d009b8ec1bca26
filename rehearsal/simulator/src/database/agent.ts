import type { ReplicaState, DatabaseState, DesiredDatabase } from "@holdfast/controller/ports";
import { withoutLease } from "@holdfast/postgres-agent/fencing-rules";
import { backOff, describeStep, sameTask } from "@holdfast/postgres-agent/plan";
import type { MachineClock } from "../time/site-clock.ts";
import type { Scheduled } from "../time/scheduler.ts";
import { agentRules } from "./agent-rules.ts";
import type { AgentRules } from "./agent-rules.ts";
import { positionText, recordsBytes } from "./history.ts";
import type { Server } from "./server.ts";
import { Steps } from "./steps.ts";
import type { AgentPorts } from "./steps.ts";

/** Delay until a started server reports its WAL position. */
const POSITION_KNOWN_MS = 25;
const RECONNECT_MS = 100;
const NOT_STREAMING_MS = 5_000;
const LEASE_EXPIRED = "the lease expired because the controller didn't renew it";

/** State that survives restarts of the agent. */
interface Memory {
  term: number;
  revision: number;
  followedTerm: number;
  desired: DesiredDatabase | undefined;
}

/** Simulates the postgres-agent: accepts or refuses a desired state, keeps its lease, and performs the steps that the real agent plans. */
export class SimulatedAgent {
  readonly server: Server;
  readonly #clock: MachineClock;
  readonly #ports: AgentPorts;
  readonly #rules: AgentRules;
  readonly #memory: Memory = { term: -1, revision: 0, followedTerm: -1, desired: undefined };
  #clockId = "";
  #starts = 0;
  readonly #steps: Steps;
  #untilMs: number | undefined;
  #timer: Scheduled | undefined;
  #reason = "";
  #step: Scheduled | undefined;
  #failures = 0;
  #connecting = false;
  isAlive = false;

  constructor(server: Server, clock: MachineClock, ports: AgentPorts) {
    this.server = server;
    this.#clock = clock;
    this.#ports = ports;
    this.#rules = ports.rules ?? agentRules;
    this.#steps = new Steps(server, { ...ports, rules: this.#rules });
  }

  /** Expiry of the lease on the agent's clock. */
  get writableUntilMs(): number | undefined {
    return this.#untilMs;
  }

  get nowMs(): number {
    return this.#clock.nowMs;
  }

  get term(): number {
    return this.#memory.term;
  }

  /** Starts a new agent process. A primary starts fenced, and times on the old process's clock are invalid. */
  start(): void {
    this.isAlive = true;
    this.#starts += 1;
    this.#clockId = `${this.server.name}-${this.#starts}`;
    const { desired } = this.#memory;
    this.#steps.desired = desired && this.#rules.resume(desired);
    this.#steps.verdict = "unknown";
    this.#failures = 0;
    this.#reason = "";
    this.#startNextStep();
  }

  /** Kills the container with the agent and its server. `withReset`: other servers notice immediately, because their connections are reset. */
  kill(withReset: boolean): void {
    this.isAlive = false;
    this.#step?.cancel();
    this.#step = this.#timer = this.#untilMs = undefined;
    this.#steps.cloning = this.#connecting = false;
    this.server.end(withReset);
  }

  /** Crashes only the server. The agent restarts it. */
  crash(reason: string): void {
    if (this.server.state === "stopped") return;
    this.#ports.note(`the database crashes: ${reason}`);
    this.#cancel();
    this.server.end(true);
    this.#startNextStep();
  }

  state(): DatabaseState {
    this.#checkLease();
    const { server } = this;
    const { history } = server;
    const { term, revision } = this.#memory;
    const nowMs = this.#clock.nowMs;
    const running = server.state === "running" && !this.#steps.cloning;
    const known = running && server.ports.scheduler.nowMs - server.answersSinceMs > POSITION_KNOWN_MS;
    const position = known && history ? positionText(history.length) : undefined;
    return {
      role: this.#role(),
      term,
      revision,
      settledRevision: server.isTakenByAll ? revision : -1,
      clock: { id: this.#clockId, nowMs },
      freeBytes: server.diskFull ? 0 : 8e9,
      reason: this.#reason,
      ...(running && history && { systemIdentifier: "7000000000000000001", timeline: history.timeline.number }),
      ...(position !== undefined && { position, replayPosition: position }),
      ...(running && server.inRecovery && { streaming: server.upstream !== undefined }),
      syncStandbys: running && !server.inRecovery ? server.syncStandbys : [],
      replicas: running && !server.inRecovery ? this.#replicas() : [],
      ...(this.#steps.cloning && { clone: { receivedBytes: 1 } }),
    };
  }

  /** Accepts a desired state, or returns why it is refused. */
  setDesired(desired: DesiredDatabase): string | undefined {
    const clock = { id: this.#clockId, nowMs: this.#clock.nowMs };
    const refused = this.#rules.refuse(desired, this.#memory, clock);
    if (refused !== undefined) return refused;
    const { writable, ...kept } = desired;
    // If the disk is full, the agent can't store the state. It fences anyway, but doesn't confirm it.
    if (this.server.diskFull) {
      if (desired.role !== "primary") this.#applyDesired(desired);
      return "no space left on device";
    }
    const memory = this.#memory;
    Object.assign(memory, this.#rules.remember(kept, memory), { desired: kept });
    this.#applyDesired(desired);
    this.#setLease(writable?.untilMs);
    return undefined;
  }

  #applyDesired(desired: DesiredDatabase): void {
    const before = this.#steps.desired;
    this.#steps.desired = desired;
    const host = desired.upstream?.host;
    if (!sameTask(desired, before)) {
      const { role, term, revision } = desired;
      this.#ports.note(
        `told to be ${role} in term ${term}.${revision ?? 0}${host === undefined ? "" : `, following ${host}`}`,
      );
      this.#cancel();
      this.#steps.verdict = "unknown";
      this.#failures = 0;
    }
    this.server.standbys = desired.role === "primary" ? desired.standbys : [];
    this.#startNextStep();
  }

  #setLease(untilMs: number | undefined): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#untilMs = untilMs;
    if (untilMs === undefined) return;
    const { scheduler } = this.server.ports;
    const { gate } = this.server.process;
    const leftMs = this.#clock.trueMs(Math.max(0, untilMs - this.#clock.nowMs));
    this.#timer = scheduler.after(leftMs + 0.01, () =>
      gate.pass(() => {
        this.#timer = undefined;
        this.#checkLease();
      }),
    );
  }

  #checkLease(): void {
    if (this.#untilMs === undefined || !this.isAlive) return;
    if (this.#clock.nowMs < this.#untilMs) {
      if (this.#timer === undefined) this.#setLease(this.#untilMs);
      return;
    }
    this.#untilMs = undefined;
    if (this.#steps.desired?.role !== "primary") return;
    this.#ports.note("fences itself because the lease expired");
    this.#steps.desired = withoutLease(this.#steps.desired);
    this.#cancel();
    this.#startNextStep();
    this.#reason = LEASE_EXPIRED;
  }

  #cancel(): void {
    this.#step?.cancel();
    this.#step = undefined;
    this.#steps.cancel();
  }

  /** Starts the next step, unless one is in progress. */
  #startNextStep(): void {
    if (this.#step !== undefined || !this.isAlive) return;
    const planned = this.#rules.plan(this.#steps.desired, this.#steps.observe());
    this.#reason = planned.kind === "wait" ? planned.reason : describeStep(planned);
    if (planned.kind === "wait") return;
    if (planned.kind === "settled") {
      this.#steps.watchCopies();
      this.#failures = 0;
      this.#stayConnected();
      return;
    }
    const step = this.#steps.begin(planned);
    this.#wait(this.server.ports.random.delay(step.ms), () => {
      const failure = step.end();
      if (failure === undefined) {
        this.#failures = 0;
        this.#startNextStep();
        return;
      }
      this.#reason = failure;
      this.#failures += 1;
      this.#wait(backOff(this.#failures), () => this.#startNextStep());
    });
  }

  #wait(ms: number, act: () => void): void {
    const { gate } = this.server.process;
    let cancelled = false;
    const callback = (): void => {
      if (cancelled) return;
      this.#step = undefined;
      act();
    };
    const event = this.server.ports.scheduler.after(ms, () => gate.pass(callback));
    this.#step = {
      cancel: () => {
        cancelled = true;
        event.cancel();
      },
    };
  }

  /** Reconnects a standby to its upstream. After repeated failures, the agent examines the upstream again. */
  #stayConnected(): void {
    if (this.#connecting || this.#steps.desired?.role !== "standby") return;
    this.#connecting = true;
    const { server } = this;
    const { scheduler, random } = server.ports;
    const run = this.#starts;
    scheduler.after(server.upstream ? NOT_STREAMING_MS / 10 : random.delay(RECONNECT_MS / 4), () =>
      server.process.gate.pass(() => {
        if (run !== this.#starts || !this.isAlive) return;
        this.#connecting = false;
        if (this.#steps.desired?.role !== "standby" || this.#step !== undefined || server.state !== "running") return;
        if (server.upstream === undefined) this.#steps.reach()?.attach(server);
        if (server.upstream !== undefined) this.#steps.streamedMs = scheduler.nowMs;
        else if (scheduler.nowMs - this.#steps.streamedMs > NOT_STREAMING_MS) this.#steps.verdict = "unknown";
        this.#startNextStep();
      }),
    );
  }

  #role(): DatabaseState["role"] {
    const { server } = this;
    if (this.#steps.cloning) return "cloning";
    if (server.state === "stopped") return "stopped";
    if (server.state === "starting" || server.promoting) return "starting";
    if (!server.inRecovery) return "primary";
    return server.upstream !== undefined || this.#steps.desired?.role === "standby" ? "standby" : "fenced";
  }

  #replicas(): readonly ReplicaState[] {
    const { server } = this;
    return server.streams.map((stream): ReplicaState => {
      const { name } = stream.standby;
      const position = positionText(stream.confirmed);
      return {
        name,
        state: "streaming",
        syncState: server.syncStandbys.includes(name) ? "sync" : "async",
        flushPosition: position,
        replayPosition: position,
        lagBytes: recordsBytes(server.flushed - stream.confirmed),
        replyTime: String(stream.lastMessageMs),
      };
    });
  }
}
