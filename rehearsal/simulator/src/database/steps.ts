import type { DesiredDatabase } from "@holdfast/controller/ports";
import { CatchUpDetector } from "@holdfast/postgres-agent/newest-writes";
import type { NewestWrites } from "@holdfast/postgres-agent/newest-writes";
import type { Observed, Step } from "@holdfast/postgres-agent/plan";
import type { AgentRules } from "./agent-rules.ts";
import { includes, isSameDatabase, promoted } from "./history.ts";
import type { Server } from "./server.ts";

/** Typical duration of each step. The actual duration varies. */
const STEP_MS = {
  initialize: 120,
  start: 90,
  recover: 200,
  stop: 40,
  configure: 12,
  promote: 60,
  examine: 15,
  clone: 500,
  prepare: 8,
};

/** A step in progress. */
interface Running {
  readonly ms: number;
  /** Called when the step ends. Returns the reason of a failure, or undefined. */
  readonly end: () => string | undefined;
}

export interface AgentPorts {
  /** Returns the server at a host, if there is one. */
  readonly serverAt: (host: string) => Server | undefined;
  readonly note: (text: string) => void;
  readonly rules?: AgentRules;
}

/** Observes a simulated server for the agent's planning, and performs the planned steps on it. */
export class Steps {
  readonly server: Server;
  readonly #ports: Required<AgentPorts>;
  readonly #catchUp = new CatchUpDetector();
  /** Stored on disk. */
  #newestWrites: NewestWrites = "received";
  #settingsWritten = 0;
  #prepared = false;
  desired: DesiredDatabase | undefined;
  verdict: Observed["upstream"]["kind"] = "unknown";
  cloning = false;
  /** When the standby last streamed or examined its upstream. */
  streamedMs = 0;

  constructor(server: Server, ports: Required<AgentPorts>) {
    this.server = server;
    this.#ports = ports;
  }

  observe(): Observed {
    const { server } = this;
    return {
      hasData: server.history !== undefined,
      server: server.state,
      inRecovery: server.inRecovery,
      settingsInEffect:
        server.syncStandbys.join() === this.#ports.rules.awaitedBy(this.desired).join() &&
        server.admitsApplication === this.#admitsApplication() &&
        !this.#followsAnother(),
      prepared: this.#prepared,
      receiving: server.upstream !== undefined,
      // Sessions and restores aren't simulated.
      hasForbiddenSessions: false,
      replaceable: false,
      upstream: { kind: this.verdict, reason: "the local data can't follow the upstream" },
    };
  }

  begin(step: Exclude<Step, { kind: "settled" | "wait" }>): Running {
    const { server } = this;
    switch (step.kind) {
      case "initialize":
        return after(STEP_MS.initialize, () => server.initialize());
      case "enter-recovery":
        server.inRecovery = true;
        return after(0);
      case "start":
        this.#prepared = false;
        server.state = "starting";
        return { ms: server.inRecovery ? STEP_MS.start : STEP_MS.recover, end: () => this.#start() };
      case "stop":
        // Sessions end first, so the server serves no client from the beginning of this step.
        this.#ports.note(`the database is stopped: ${step.reason}`);
        server.end(true);
        return after(STEP_MS.stop);
      case "configure":
        return after(STEP_MS.configure, () => this.#configure());
      case "end-sessions":
        return after(0);
      case "clone":
        this.cloning = true;
        return { ms: STEP_MS.clone, end: () => this.#clone() };
      case "examine-upstream":
        return { ms: STEP_MS.examine, end: () => this.#examine() };
      case "promote":
        this.#recordNewestWrites();
        server.upstream?.break();
        server.promoting = true;
        return after(STEP_MS.promote, () => server.promote());
      case "prepare":
        return after(STEP_MS.prepare, () => (this.#prepared = true));
    }
  }

  /** Interrupts the running step. */
  cancel(): void {
    this.cloning = false;
    const { server } = this;
    if (server.state === "starting") server.state = "stopped";
    // A promotion that has started may still succeed. It then writes a record that no other server has.
    if (server.promoting && server.history && server.ports.random.chance(0.5)) {
      server.history = promoted(server.history);
      server.inRecovery = false;
    }
    server.promoting = false;
  }

  /** Detects when the standbys that commits wait for have caught up. */
  watchCopies(): void {
    const { syncStandbys, streams, flushed, isWritable, isTakenByAll } = this.server;
    if (!isWritable || !isTakenByAll || syncStandbys.length === 0 || this.#newestWrites === syncStandbys) return;
    const confirmed = syncStandbys.map((name) => streams.find(({ standby }) => standby.name === name)?.confirmed ?? 0);
    const positions = { position: BigInt(flushed), onStandby: BigInt(Math.min(...confirmed)) };
    if (this.#catchUp.observe(String(this.#settingsWritten), positions)) this.#newestWrites = syncStandbys;
  }

  /** Returns the upstream if it is a primary and reachable in both directions. */
  reach(): Server | undefined {
    const upstream = this.#upstream();
    const { network } = this.server.ports;
    if (!upstream?.isWritable || !upstream.process.gate.isOpen) return undefined;
    const { name } = this.server;
    return network.passes(name, upstream.name) && network.passes(upstream.name, name) ? upstream : undefined;
  }

  #upstream(): Server | undefined {
    const host = this.desired?.upstream?.host;
    return host === undefined ? undefined : this.#ports.serverAt(host);
  }

  #followsAnother(): boolean {
    const { upstream } = this.server;
    return upstream !== undefined && (this.verdict !== "follow" || upstream.primary !== this.#upstream());
  }

  #admitsApplication(): boolean {
    return this.#ports.rules.admitsApplication(this.desired, {
      servesReads: this.#newestWrites === "received",
      // The worst case: replay lasts until the promotion ends.
      isReplaying: this.server.inRecovery,
    });
  }

  #recordNewestWrites(): void {
    if (this.desired?.role === "primary")
      this.#newestWrites = this.#ports.rules.newestWritesAsPrimary(this.#newestWrites, this.desired.syncStandbys);
  }

  #configure(): void {
    const { server } = this;
    this.#recordNewestWrites();
    this.#settingsWritten += 1;
    const awaited = this.#ports.rules.awaitedBy(this.desired);
    if (server.syncStandbys.join() !== awaited.join()) server.setSyncStandbys(awaited);
    server.admitsApplication = this.#admitsApplication();
    if (this.#followsAnother()) server.upstream?.break();
  }

  #start(): string | undefined {
    const { server } = this;
    server.state = "stopped";
    if (server.diskFull) return "starting the server: no space left on device";
    this.#configure();
    server.run();
    return undefined;
  }

  #clone(): string | undefined {
    const { server } = this;
    this.cloning = false;
    const upstream = this.reach();
    if (upstream?.history === undefined || server.diskFull) return "cloning the upstream: host unreachable";
    this.#ports.note(`cloned ${upstream.name}`);
    // A simulated disk never returns to an older state.
    const keepsOld = this.#ports.rules.mustSetAside(this.#newestWrites, { site: upstream.name, hasReplayed: true });
    server.replaceBy(upstream.history, keepsOld);
    this.#recordReceivedAll();
    this.verdict = "unknown";
    return undefined;
  }

  #examine(): string | undefined {
    const own = this.server.history;
    const upstream = this.reach();
    if (own === undefined || upstream?.history === undefined) return "examining the upstream: it cannot be reached";
    if (!isSameDatabase(own, upstream.history)) return "the upstream holds another database";
    this.verdict = includes(upstream.history, own) ? "follow" : "clone";
    this.streamedMs = this.server.ports.scheduler.nowMs;
    if (this.verdict === "follow") this.#recordReceivedAll();
    return undefined;
  }

  #recordReceivedAll(): void {
    this.#newestWrites = "received";
    this.server.wasPrimary = false;
  }
}

function after(ms: number, act?: () => void): Running {
  const end = (): undefined => {
    act?.();
  };
  return { ms, end };
}
