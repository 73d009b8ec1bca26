import { timestamp } from "../objects/index.ts";
import type { Container, ContainerState, ContainerStatus, PodSpec } from "../objects/index.ts";
import type { ContainerHost, RestartBackoff } from "./container-host.ts";
import { ContainerLog } from "./container-log.ts";
import { ContainerProcess } from "./container-process.ts";
import type { ProcessExit, ProcessPlan } from "./container-process.ts";
import { EnvironmentError } from "./environment.ts";
import type { CommandRequest, RunningCommand } from "./run-command.ts";
import { RunningContainer } from "./running-container.ts";
import { VolumeError } from "./volumes.ts";

/** The backoff resets after a run of this multiple of the maximum backoff, as in the kubelet. */
const RECOVERED_AFTER = 2;

/** Runs one container according to its restart policy, and tracks its status. */
export class ContainerRunner {
  readonly spec: Container;
  readonly #host: ContainerHost;
  readonly #policy: PodSpec["restartPolicy"];
  readonly #rerunsAfterSiteRestart: boolean;
  readonly #graceMs: number;
  #state: ContainerState;
  #lastState: ContainerState;
  #restartCount: number;
  #containerID: string | undefined;
  #running: RunningContainer | undefined;
  #log: ContainerLog | undefined;
  /** Prevents further restarts, and aborts all waits. */
  readonly #ending = new AbortController();
  #onStarted: () => void = () => undefined;
  /** Resolves when the container has started (and passed its startup probe) for the first time. */
  readonly firstStarted: Promise<void>;

  constructor(
    spec: Container,
    host: ContainerHost,
    pod: PodSpec,
    role: "init" | "main",
    waitingReason: string,
    restored?: ContainerStatus,
  ) {
    this.spec = spec;
    this.#host = host;
    const policy = pod.restartPolicy ?? "Always";
    // An init container has to succeed once, unless it is a sidecar, which always runs.
    this.#policy = spec.restartPolicy ?? (role === "init" && policy === "Always" ? "OnFailure" : policy);
    this.#rerunsAfterSiteRestart = role === "init";
    this.#graceMs = (pod.terminationGracePeriodSeconds ?? 30) * 1000;
    this.#state = restored === undefined ? { waiting: { reason: waitingReason } } : endedWithSite(restored, host.now());
    this.#lastState = restored?.lastState ?? {};
    this.#restartCount = restored?.restartCount ?? 0;
    this.#containerID = restored?.containerID;
    this.firstStarted = new Promise((resolve) => {
      this.#onStarted = resolve;
    });
  }

  get status(): ContainerStatus {
    const image = this.spec.image ?? "";
    return {
      name: this.spec.name,
      state: this.#state,
      lastState: this.#lastState,
      ready: this.#running?.ready ?? false,
      restartCount: this.#restartCount,
      image,
      imageID: this.#containerID === undefined ? "" : `pocket://${image}`,
      ...(this.#containerID !== undefined && { containerID: this.#containerID }),
      started: this.#running?.started ?? false,
    };
  }

  get log(): ContainerLog | undefined {
    return this.#log;
  }

  /** Process ID of the running program. */
  get pid(): number | undefined {
    return this.#running?.pid;
  }

  /** Runs the container and restarts it according to its policy. Resolves after the last run, and never rejects. */
  async run(): Promise<void> {
    let backoffMs = 0;
    const restored = this.#state.terminated;
    if (restored !== undefined) {
      if (!this.#rerunsAfterSiteRestart && !this.#restarts(restored.exitCode)) return;
      this.#restartCount += 1;
    }
    while (!this.#isEnding()) {
      const exit = await this.#runOnce();
      if (this.#isEnding() || exit === undefined) return;
      if (!this.#restarts(exit.exitCode)) return;
      if (exit.ranMs >= RECOVERED_AFTER * this.#host.restartBackoff.maxMs) backoffMs = 0;
      if (backoffMs > 0) await this.#backOff(backoffMs);
      backoffMs = nextBackoff(backoffMs, this.#host.restartBackoff);
      this.#restartCount += 1;
    }
  }

  /** Stops the container within `graceMs`. Later calls can only shorten that time. Await `run` for the result. */
  stop(graceMs: number): void {
    const first = !this.#isEnding();
    this.#ending.abort();
    if (this.#running === undefined) return;
    if (first) void this.#running.terminate(graceMs, `Stopping container ${this.spec.name}`);
    else this.#running.killWithin(graceMs);
  }

  /** Returns undefined if the container isn't running. */
  execute(request: CommandRequest): RunningCommand | undefined {
    return this.#running?.execute(request);
  }

  /** Runs the container once. Returns undefined if it was stopped before it started. */
  async #runOnce(): Promise<(ProcessExit & { readonly ranMs: number }) | undefined> {
    const plan = await this.#untilPlanned();
    if (plan === undefined) return undefined;
    const { name, image = "" } = this.spec;
    const startedMs = this.#host.now();
    this.#host.record("Normal", "Pulled", `Container image "${image}" already present on machine`);
    const log = await ContainerLog.start(this.#host.logFolder, this.#restartCount);
    this.#log = log;
    this.#containerID = containerID(this.#host.podName, name, this.#restartCount, startedMs);
    this.#host.record("Normal", "Created", `Created container: ${name}`);
    let process: ContainerProcess;
    try {
      process = await ContainerProcess.start(plan, log);
    } catch (error) {
      return { ...(await this.#couldNotStart(error as Error, log)), ranMs: 0 };
    }
    const running = new RunningContainer(process, {
      spec: this.spec,
      host: this.#host,
      plan,
      graceMs: this.#graceMs,
      onStarted: this.#onStarted,
    });
    this.#running = running;
    this.#setState({ running: { startedAt: timestamp(startedMs) } });
    this.#host.record("Normal", "Started", `Started container ${name}`);
    if (this.#isEnding()) void running.terminate(this.#graceMs, `Stopping container ${name}`);
    void running.afterStart();

    const exit = await process.exited;
    running.afterExit();
    this.#running = undefined;
    const finishedMs = this.#host.now();
    this.#setState({ terminated: this.#termination(exit, startedMs, finishedMs) });
    return { ...exit, ranMs: finishedMs - startedMs };
  }

  #termination(exit: ProcessExit, startedMs: number, finishedMs: number): NonNullable<ContainerState["terminated"]> {
    return {
      exitCode: exit.exitCode,
      ...(exit.signal !== undefined && { signal: exit.signal }),
      reason: exit.exitCode === 0 ? "Completed" : "Error",
      startedAt: timestamp(startedMs),
      finishedAt: timestamp(finishedMs),
      ...(this.#containerID !== undefined && { containerID: this.#containerID }),
    };
  }

  /** Waits until the image and all referenced objects are available. */
  async #untilPlanned(): Promise<ProcessPlan | undefined> {
    const image = this.spec.image ?? "";
    for (
      let backoffMs = this.#host.restartBackoff.firstMs;
      !this.#isEnding();
      backoffMs = nextBackoff(backoffMs, this.#host.restartBackoff)
    ) {
      try {
        const plan = await this.#host.plan();
        if (plan !== undefined) return this.#isEnding() ? undefined : plan;
        const message = `failed to pull image "${image}": it is not in this cluster's image catalogue; ${this.#host.imageHint}`;
        this.#host.record("Warning", "Failed", `Failed to pull image "${image}": ${message}`);
        this.#host.record("Warning", "Failed", "Error: ErrImagePull");
        this.#setState({ waiting: { reason: "ErrImagePull", message } });
        await this.#pause(Math.min(1000, backoffMs));
        this.#host.record("Normal", "BackOff", `Back-off pulling image "${image}"`);
        this.#host.record("Warning", "Failed", "Error: ImagePullBackOff");
        this.#setState({
          waiting: {
            reason: "ImagePullBackOff",
            message: `Back-off pulling image "${image}": ErrImagePull: ${message}`,
          },
        });
        await this.#pause(backoffMs);
      } catch (error) {
        if (!(error instanceof EnvironmentError || error instanceof VolumeError)) throw error;
        this.#host.record("Warning", "Failed", `Error: ${error.message}`);
        this.#setState({ waiting: { reason: "CreateContainerConfigError", message: error.message } });
        await this.#host.sourcesChanged(AbortSignal.any([this.#ending.signal, AbortSignal.timeout(backoffMs)]));
      }
    }
    return undefined;
  }

  async #couldNotStart(error: NodeJS.ErrnoException, log: ContainerLog): Promise<ProcessExit> {
    const program = this.spec.command?.[0] ?? this.spec.image ?? "";
    const message = `failed to start container "${this.spec.name}": exec: "${program}": ${error.code === "ENOENT" ? "executable file not found" : error.message}`;
    await log.end();
    this.#host.record("Warning", "Failed", `Error: ${message}`);
    const now = this.#host.now();
    const exit = { exitCode: 128 };
    this.#setState({ terminated: { ...this.#termination(exit, 0, now), reason: "StartError", message } });
    return exit;
  }

  #restarts(exitCode: number): boolean {
    return this.#policy === "Always" || (this.#policy === "OnFailure" && exitCode !== 0);
  }

  async #backOff(ms: number): Promise<void> {
    const pod = this.#host.podName;
    const rounded = ms >= 60_000 ? `${Math.floor(ms / 60_000)}m${(ms % 60_000) / 1000}s` : `${ms / 1000}s`;
    this.#host.record("Warning", "BackOff", `Back-off restarting failed container ${this.spec.name} in pod ${pod}`);
    this.#setState({
      waiting: {
        reason: "CrashLoopBackOff",
        message: `back-off ${rounded} restarting failed container=${this.spec.name} pod=${pod}`,
      },
    });
    await this.#pause(ms);
  }

  #isEnding(): boolean {
    return this.#ending.signal.aborted;
  }

  #setState(state: ContainerState): void {
    if (this.#state.terminated) this.#lastState = { terminated: this.#state.terminated };
    this.#state = state;
    this.#host.changed();
  }

  async #pause(ms: number): Promise<void> {
    const { signal } = this.#ending;
    if (signal.aborted) return;
    await new Promise<void>((resolve) => {
      const done = (): void => {
        clearTimeout(timer);
        signal.removeEventListener("abort", done);
        resolve();
      };
      const timer = setTimeout(done, ms);
      signal.addEventListener("abort", done, { once: true });
    });
  }
}

function nextBackoff(ms: number, { firstMs, maxMs }: RestartBackoff): number {
  return ms === 0 ? firstMs : Math.min(2 * ms, maxMs);
}

/** State of a container after the site went down: running programs have ended, with an unknown exit code. */
function endedWithSite(status: ContainerStatus, now: number): ContainerState {
  const { running, terminated } = status.state;
  if (terminated !== undefined || running === undefined) {
    const ended = terminated ?? status.lastState.terminated;
    return ended === undefined ? { waiting: { reason: "ContainerCreating" } } : { terminated: ended };
  }
  return {
    terminated: {
      exitCode: 255,
      reason: "Unknown",
      startedAt: running.startedAt,
      finishedAt: timestamp(now),
      ...(status.containerID !== undefined && { containerID: status.containerID }),
    },
  };
}

/** Returns a readable ID that is unique within the cluster. */
function containerID(podName: string, container: string, run: number, startedMs: number): string {
  return `pocket://${podName.replaceAll(/[^a-zA-Z0-9-]/g, ".")}.${container}.${run}.${startedMs.toString(36)}`;
}
