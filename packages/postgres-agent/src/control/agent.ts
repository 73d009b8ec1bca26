import { setTimeout as sleep } from "node:timers/promises";
import type { AgentConfig } from "../config/config.ts";
import type { DatabaseState, DesiredDatabase, WritableUntil } from "../contract.ts";
import { Database } from "../server/database.ts";
import { reasonToRefuse, nextFencingState, withoutLease, type FencingState } from "../rules/fencing-rules.ts";
import { Lease, LEASE_EXPIRED } from "./lease.ts";
import { messageOf, type Log } from "../log.ts";
import { MemoryFile } from "./memory.ts";
import type { Snapshot } from "../server/observe.ts";
import type { OwnEndpoints } from "./own-endpoints.ts";
import { BACK_OFF_MS, backOff, describeStep, plan, sameTask, type Step } from "../rules/plan.ts";
import { reportRole, reportState, type StateSources } from "./report.ts";
import type { RunAs } from "../server/run-as.ts";
import { describeCertificate } from "../config/tls.ts";
import { Watchdog } from "./watchdog.ts";

const POLL_MS = { settled: 2_000, renewing: 250, catchingUp: 100, waiting: 25 };
const SHUTDOWN_WITHIN_MS = 6_000;
const ANSWER_WITHIN_MS = 500;
const UNSETTLED_FRESH_MS = 10;

/** Accepts desired states, keeps their lease, and runs the loop: observe, plan one step (plan.ts), perform it (database.ts). */
export class Agent {
  readonly #config: AgentConfig;
  readonly #log: Log;
  readonly #database: Database;
  readonly #endpoints: OwnEndpoints;
  readonly #lease = new Lease(() => this.#onLeaseExpired());
  readonly #watchdog = new Watchdog();
  readonly #memory: MemoryFile;
  /** Fencing state of the latest request, even if it couldn't be written to disk. */
  #fencing: FencingState;
  /** Desired state from the latest request or from disk. Undefined: no server should run. */
  #desired: DesiredDatabase | undefined;
  /** True if the server is fenced because its lease expired, although the last requested role is primary. */
  #isLeaseExpired = false;
  /** True from a request to be primary until one to be a standby. */
  #wasPrimary = false;

  #reason = "";
  #reasonLogged = "";
  /** Number of failures since the server was last in the desired state. */
  #failures = 0;
  #settledRevision = -1;
  readonly #refreshSecrets: () => boolean;
  #startNotBefore = 0;
  #action = new AbortController();
  #acting = false;
  #wake: () => void = () => undefined;
  #closing = false;
  #hasLeft = false;
  readonly #ended = new AbortController();
  #loop: Promise<void> = Promise.resolve();

  /** `refreshSecrets` reads the mounted Secrets into `config` again and returns true if they changed. */
  constructor(config: AgentConfig, runAs: RunAs, log: Log, refreshSecrets: () => boolean, endpoints: OwnEndpoints) {
    this.#refreshSecrets = refreshSecrets;
    this.#endpoints = endpoints;
    this.#config = config;
    this.#log = log;
    this.#memory = new MemoryFile(config.dataFolder);
    this.#database = new Database(config, runAs, log, this.#memory, {
      desired: () => this.#desired,
      wake: () => this.#wake(),
      checkLease: () => this.#lease.check(),
      isWithdrawn: () => endpoints.isWithdrawn,
    });
    this.#fencing = this.#memory.current;
    const { desired } = this.#memory.current;
    this.#desired = desired && withoutLease(desired);
  }

  async start(): Promise<void> {
    // Another site may have become primary while this agent was down, and the service may still point to this server.
    await this.#endpoints.withdraw();
    await this.#database.open(this.#ended.signal);
    this.#loop = this.#run();
  }

  /** Accepts a desired state and stores it on disk before acting on it. Returns a reason if it is refused. */
  setDesired(request: DesiredDatabase): string | undefined {
    this.#lease.check();
    const { writable, ...desired } = request;
    const lease = desired.role === "primary" ? writable : undefined;
    const refused = reasonToRefuse(request, this.#fencing, { id: this.#lease.clock, nowMs: this.#lease.nowMs });
    if (refused !== undefined) return refused;
    // For other roles the last expiry stays in effect, because the server is writable until it has stopped.
    if (desired.role === "primary") this.#watchdog.setExpiry(lease?.untilMs);
    if (same(desired, this.#desired) && same(desired, this.#memory.current.desired)) {
      // Only a renewal of the lease. This happens several times a second.
      this.#lease.set(lease);
      return undefined;
    }
    this.#fencing = nextFencingState(desired, this.#fencing);
    try {
      this.#memory.save({ desired, ...this.#fencing });
    } catch (error) {
      // If the disk is full, fence anyway, but don't confirm it: the reported state keeps the old term.
      if (desired.role !== "primary") this.#apply(desired, undefined);
      throw error;
    }
    this.#apply(desired, lease);
    return undefined;
  }

  #apply(desired: DesiredDatabase, lease: WritableUntil | undefined): void {
    const { role, term, revision, syncStandbys, upstream } = desired;
    this.#log.info(
      { role, term, revision, syncStandbys, ...(upstream ? { upstream } : {}) },
      "received a new desired state",
    );
    if (role === "primary") this.#endpoints.allow();
    // Check again even after an expiry, because the controller's lease lasts a moment longer, and it may have restored the endpoints.
    if (role === "standby" && this.#wasPrimary) void this.#endpoints.withdraw().then(() => this.#wake());
    if (role !== "fenced") this.#wasPrimary = role === "primary";
    this.#isLeaseExpired = false;
    this.#reason = "applying a new desired state";
    this.#replaceDesired(desired);
    // Must come last: if the lease expired while the state was written to disk, this fences the server before any other step.
    this.#lease.set(lease);
  }

  /** Fences the server. Another site may be primary by now, so end the client sessions first. */
  #onLeaseExpired(): void {
    const desired = this.#desired;
    if (desired?.role !== "primary") return;
    if (this.#database.view.mayBeWritable) this.#database.server.beginStop();
    void this.#endpoints.withdraw();
    this.#isLeaseExpired = true;
    this.#replaceDesired(withoutLease(desired));
    this.#log.error({ term: desired.term, revision: desired.revision }, `${LEASE_EXPIRED}: fencing the server`);
  }

  #replaceDesired(desired: DesiredDatabase): void {
    if (!sameTask(desired, this.#desired)) {
      this.#database.follower.reset();
      this.#database.inPlace.end();
      this.#action.abort(new Error("the desired state changed"));
      // Fencing must not wait for a running statement, so close the session. Otherwise keep it: a standby that becomes primary would lose 0.1 s
      // twice to open a new one.
      if (this.#acting || this.#database.view.mayBeWritable) this.#database.view.disconnect();
    }
    this.#desired = desired;
    this.#wake();
  }

  async state(): Promise<DatabaseState> {
    this.#lease.check();
    // During a role change the controller polls often and waits for the result, so a cached answer would delay it by up to 0.1 s.
    const maxAgeMs = this.#reason === "" ? undefined : UNSETTLED_FRESH_MS;
    const [snapshot, space] = await Promise.all([
      withTimeout(this.#database.view.read(maxAgeMs)),
      withTimeout(this.#database.volume.measure()),
    ]);
    this.#lease.check();
    return {
      ...reportState(this.#stateSources(snapshot, space?.freeBytes)),
      ...(this.#hasLeft && { leaving: true }),
      ...(this.#database.inPlace.isRunning && { restoring: true }),
      ...(this.#database.acceptedRotation === undefined ? {} : { rotation: this.#database.acceptedRotation }),
      ...(snapshot !== undefined && this.#database.hasSettings(snapshot)
        ? { certificate: describeCertificate(this.#config.tls) }
        : {}),
    };
  }

  /** True if the server responds to queries in the desired role. */
  async ready(): Promise<boolean> {
    this.#lease.check();
    const snapshot = await withTimeout(this.#database.view.read());
    this.#lease.check();
    if (snapshot === undefined || this.#reason !== "" || !this.#database.admitsApplication) return false;
    if (!this.#database.hasSettings(snapshot)) return false;
    return reportRole(this.#stateSources(snapshot), snapshot) === this.#desired?.role;
  }

  #stateSources(snapshot: Snapshot | undefined, freeBytes?: number): StateSources {
    const { lastError } = this.#database.server;
    const reasons = [
      this.#isLeaseExpired ? LEASE_EXPIRED : "",
      this.#reason,
      lastError && `the server exited unexpectedly: ${lastError}`,
      this.#database.parameters.refused &&
        `the parameters from the fleet file are not in effect: ${this.#database.parameters.refused}`,
    ];
    return {
      term: this.#memory.current.term,
      revision: this.#memory.current.revision,
      settledRevision: this.#settledRevision,
      clock: { id: this.#lease.clock, nowMs: this.#lease.nowMs },
      freeBytes,
      desiredRole: this.#desired?.role,
      reason: reasons.filter(Boolean).join("; "),
      cloning: this.#database.follower.rebuild.progress,
      setAside: this.#database.volumeWatch.setAside,
      isAlive: this.#database.server.isAlive,
      snapshot,
      promoting: this.#database.view.promoting,
      last: this.#database.view.last,
      settingsInEffect: (seen) => this.#database.hasSettings(seen),
    };
  }

  /** True if a standby can take over. Also true during a switchover, when this server is the primary but fenced. */
  get canHandOver(): boolean {
    return (this.#desired?.syncStandbys.length ?? 0) > 0;
  }

  /** Stops the loop and shuts the server down gracefully, with a timeout. */
  async close(): Promise<void> {
    this.#closing = true;
    this.#ended.abort();
    this.#action.abort(new Error("the agent is shutting down"));
    this.#wake();
    await this.#loop;
    this.#database.view.disconnect();
    await this.#database.server.stop(SHUTDOWN_WITHIN_MS);
    this.#hasLeft = true;
  }

  async #run(): Promise<void> {
    while (!this.#closing) {
      const woken = new Promise<void>((resolve) => (this.#wake = resolve));
      const waitMs = await this.#reconcile(woken).catch((error: unknown) => {
        // For example, the disk is full. Don't exit, because that would also stop a working server.
        this.#logFailure(messageOf(error));
        return BACK_OFF_MS.last;
      });
      if (waitMs > 0 && !this.#isClosing()) await Promise.race([woken, sleep(waitMs, undefined, { ref: false })]);
    }
  }

  /** Observes the server and executes one step. Returns the time until the next call, unless an event wakes the loop earlier. */
  async #reconcile(woken: Promise<void>): Promise<number> {
    if (this.#refreshSecrets()) this.#database.useSecrets();
    const desired = this.#desired;
    const { view, server } = this.#database;
    this.#watchdog.guard(desired?.role === "primary" || view.mayBeWritable ? server.pid : undefined);
    const observed = await this.#database.observe(woken);
    this.#lease.check();
    // The desired state changed in the meantime, so the observation may be stale.
    if (desired !== this.#desired) return 0;
    const step = plan(desired, observed);
    if (step.kind === "settled" && desired !== undefined && this.#database.doCommitsWait(desired)) {
      this.#settledRevision = desired.revision ?? 0;
      if (desired.role === "primary") void this.#database.checkForRestore();
      if (!this.#database.watchCopies(desired)) return Math.min(POLL_MS.catchingUp, await this.#execute(step));
    }
    return await this.#execute(step);
  }

  /** Logs a repeated failure only once. */
  #logFailure(reason: string): void {
    if (reason !== this.#reasonLogged) this.#log.warn({ reason }, "a step failed, retrying");
    this.#reasonLogged = reason;
  }

  async #execute(step: Step): Promise<number> {
    if (step.kind === "settled") {
      this.#failures = 0;
      this.#reason = "";
      this.#database.server.clearLastError();
      return (await this.#database.acceptsSecrets()) ? POLL_MS.settled : POLL_MS.renewing;
    }
    if (step.kind === "clone" && this.#database.follower.rebuild.waitMs > 0)
      return this.#database.follower.rebuild.waitMs;
    if (step.kind === "wait") {
      this.#reason = step.reason;
      return this.#database.server.isAlive ? POLL_MS.waiting : POLL_MS.settled;
    }
    if (step.kind === "start") {
      // Back off if the server exits right after each start.
      const tooSoonMs = this.#startNotBefore - performance.now();
      if (tooSoonMs > 0) return tooSoonMs;
      this.#startNotBefore = performance.now() + backOff(this.#failures);
      this.#failures += 1;
    }
    const action = new AbortController();
    this.#action = action;
    this.#reason = describeStep(step);
    this.#acting = true;
    try {
      await this.#database.perform(step, action.signal);
      return 0;
    } catch (error) {
      if (action.signal.aborted) return 0;
      const failure = `${describeStep(step)}: ${messageOf(error)}`;
      this.#logFailure(failure);
      this.#reason = failure;
      this.#failures += 1;
      return backOff(this.#failures);
    } finally {
      this.#acting = false;
    }
  }

  /** Reads the field through a method, because TypeScript assumes that it doesn't change during an await. */
  #isClosing(): boolean {
    return this.#closing;
  }
}

/** Compares as JSON. Both values come from the same parser, so their keys have the same order. */
function same(a: DesiredDatabase, b: DesiredDatabase | undefined): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

/** Applies a timeout, so that the agent responds even if the server or the disk hangs. */
async function withTimeout<T>(answer: Promise<T>): Promise<T | undefined> {
  const late = new AbortController();
  const nothing = sleep(ANSWER_WITHIN_MS, undefined, { signal: late.signal, ref: false }).catch(() => undefined);
  return await Promise.race([answer, nothing]).finally(() => late.abort());
}
