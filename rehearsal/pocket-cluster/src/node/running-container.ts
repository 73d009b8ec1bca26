import type { Container, Probe } from "../objects/index.ts";
import type { ContainerHost } from "./container-host.ts";
import type { ContainerProcess, ProcessPlan } from "./container-process.ts";
import { execute } from "./execute.ts";
import { performAction } from "./probe-action.ts";
import type { ActionTarget } from "./probe-action.ts";
import { startProbing } from "./prober.ts";
import { runCommand } from "./run-command.ts";
import type { CommandRequest, RunningCommand } from "./run-command.ts";

/** Minimum time between SIGTERM and SIGKILL after a preStop hook. */
const MIN_TERM_MS = 2000;

interface RunOptions {
  readonly spec: Container;
  readonly host: ContainerHost;
  readonly plan: ProcessPlan;
  /** The pod's termination grace period. */
  readonly graceMs: number;
  /** Called when the postStart hook and the startup probe have succeeded. */
  readonly onStarted: () => void;
}

/** Supervises one run of a container: its lifecycle hooks, probes and graceful termination. */
export class RunningContainer {
  readonly #process: ContainerProcess;
  readonly #spec: Container;
  readonly #host: ContainerHost;
  readonly #plan: ProcessPlan;
  readonly #graceMs: number;
  readonly #onStarted: () => void;
  #started: boolean;
  #ready: boolean;
  #exited = false;
  #killTimer: NodeJS.Timeout | undefined;
  #killAt = Infinity;
  #stopProbes: () => void = () => undefined;

  constructor(process: ContainerProcess, { spec, host, plan, graceMs, onStarted }: RunOptions) {
    this.#process = process;
    this.#spec = spec;
    this.#host = host;
    this.#plan = plan;
    this.#graceMs = graceMs;
    this.#onStarted = onStarted;
    this.#started = spec.startupProbe === undefined;
    this.#ready = this.#started && spec.readinessProbe === undefined;
  }

  get started(): boolean {
    return this.#started;
  }

  get ready(): boolean {
    return this.#ready;
  }

  get pid(): number | undefined {
    return this.#process.pid;
  }

  execute(request: CommandRequest): RunningCommand {
    return runCommand(this.#plan, request);
  }

  /** Stops the probes and the kill timer. Call it when the process has exited. */
  afterExit(): void {
    this.#exited = true;
    this.#stopProbes();
    clearTimeout(this.#killTimer);
  }

  /** Runs the postStart hook, then the startup probe, then the other probes. */
  async afterStart(): Promise<void> {
    const { lifecycle, startupProbe } = this.#spec;
    if (lifecycle?.postStart) {
      const outcome = await performAction(lifecycle.postStart, this.#target(), this.#graceMs);
      if (this.#hasExited()) return;
      if (!outcome.ok) {
        this.#host.record("Warning", "FailedPostStartHook", `PostStartHook failed: ${outcome.output}`);
        await this.terminate(this.#graceMs, "FailedPostStartHook");
        return;
      }
    }
    if (startupProbe === undefined) {
      this.#onStarted();
      this.#probeRunning();
      return;
    }
    this.#stopProbes = this.#probe("Startup", startupProbe, true, (healthy) => {
      if (!healthy) {
        this.#failProbe("startup", startupProbe);
        return;
      }
      this.#stopProbes();
      this.#started = true;
      this.#ready = this.#spec.readinessProbe === undefined;
      this.#host.changed();
      this.#onStarted();
      this.#probeRunning();
    });
  }

  /** Runs the preStop hook, sends SIGTERM, then sends SIGKILL after the grace period. */
  async terminate(graceMs: number, message: string): Promise<void> {
    if (this.#hasExited()) return;
    this.#stopProbes();
    this.#host.record("Normal", "Killing", message);
    const preStop = this.#spec.lifecycle?.preStop;
    const deadline = this.#host.now() + graceMs;
    this.killWithin(graceMs);
    if (preStop && graceMs > 0) {
      const outcome = await performAction(preStop, this.#target(), graceMs);
      if (!outcome.ok) this.#host.record("Warning", "FailedPreStopHook", `PreStopHook failed: ${outcome.output}`);
      if (this.#hasExited()) return;
      if (deadline - this.#host.now() < MIN_TERM_MS && this.#killAt >= deadline) {
        this.#killAt = Infinity;
        this.killWithin(MIN_TERM_MS);
      }
    }
    this.#process.signal("SIGTERM");
  }

  /** Schedules SIGKILL, unless it is already scheduled for an earlier time. */
  killWithin(ms: number): void {
    const at = this.#host.now() + ms;
    if (at >= this.#killAt) return;
    this.#killAt = at;
    clearTimeout(this.#killTimer);
    this.#killTimer = setTimeout(() => this.#process.signal("SIGKILL"), ms);
  }

  #probeRunning(): void {
    const { readinessProbe, livenessProbe } = this.#spec;
    const stops: (() => void)[] = [];
    if (readinessProbe) {
      stops.push(
        this.#probe("Readiness", readinessProbe, true, (healthy) => {
          this.#ready = healthy;
          this.#host.changed();
        }),
      );
    }
    if (livenessProbe) {
      stops.push(
        this.#probe("Liveness", livenessProbe, false, (healthy) => {
          if (!healthy) this.#failProbe("liveness", livenessProbe);
        }),
      );
    }
    this.#stopProbes = () => {
      for (const stop of stops) stop();
    };
  }

  #probe(kind: string, probe: Probe, eagerAtStart: boolean, onVerdict: (healthy: boolean) => void): () => void {
    return startProbing(probe, {
      eagerAtStart,
      perform: (timeoutMs) => performAction(probe, this.#target(), timeoutMs),
      onFailure: (output) => this.#host.record("Warning", "Unhealthy", `${kind} probe failed: ${output}`),
      onVerdict,
    });
  }

  #failProbe(kind: string, probe: Probe): void {
    const graceMs =
      probe.terminationGracePeriodSeconds === undefined ? this.#graceMs : probe.terminationGracePeriodSeconds * 1000;
    void this.terminate(graceMs, `Container ${this.#spec.name} failed ${kind} probe, will be restarted`);
  }

  #target(): ActionTarget {
    const plan = this.#plan;
    return {
      container: this.#spec,
      address: this.#host.address,
      execute: (command, timeoutMs) =>
        execute(command.map(plan.relocate), {
          folder: plan.workingFolder,
          environment: plan.environment,
          timeoutMs,
        }),
    };
  }

  #hasExited(): boolean {
    return this.#exited;
  }
}
