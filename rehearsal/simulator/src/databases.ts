import type {
  AgentAddress,
  DatabaseConnector,
  DatabaseControl,
  ReplicaState,
  DatabaseState,
  DesiredDatabase,
} from "@holdfast/controller/ports";
import type { Clock } from "@holdfast/fleet/base";
import { reasonToRefuse, nextFencingState, withoutLease } from "@holdfast/postgres-agent/fencing-rules";
import type { FencingState } from "@holdfast/postgres-agent/fencing-rules";

const NEVER: DesiredDatabase = { role: "fenced", term: -1, revision: 0, syncStandbys: [], standbys: [] };

/** Simulates an agent with its server. It changes roles immediately, and refuses stale requests and fences itself like the real one. */
export class SimulatedDatabase implements DatabaseControl {
  readonly token: string;
  /** All accepted requests, oldest first. */
  readonly requests: DesiredDatabase[] = [];
  /** If false, all requests fail. */
  answering = true;
  position = "0/10";
  freeBytes = 1e9;
  /** Content of `pg_stat_replication` while the server is primary. */
  replicas: () => readonly ReplicaState[] = () => [];
  readonly #clock: Clock;
  #starts = 1;
  #desired = NEVER;
  #memory: FencingState = { term: -1, revision: 0, followedTerm: -1 };

  constructor(token: string, clock: Clock) {
    this.token = token;
    this.#clock = clock;
  }

  get role(): DesiredDatabase["role"] {
    const { role, writable } = this.#desired;
    return role === "primary" && !this.#runs(writable) ? "fenced" : role;
  }

  /** Host of the upstream, for a standby. */
  get upstream(): string | undefined {
    return this.#desired.upstream?.host;
  }

  state(): Promise<DatabaseState> {
    if (!this.answering) return Promise.reject(new Error("no response"));
    const { role, position, freeBytes } = this;
    const { term, revision = 0, syncStandbys } = this.#desired;
    return Promise.resolve({
      role,
      term,
      revision,
      settledRevision: revision,
      clock: { id: this.#clockId, nowMs: this.#clock.now() },
      freeBytes,
      position,
      reason: "",
      syncStandbys: role === "primary" ? syncStandbys : [],
      replicas: role === "primary" ? this.replicas() : [],
      streaming: role === "standby",
    });
  }

  setDesired(desired: DesiredDatabase): Promise<DatabaseState> {
    if (!this.answering) return this.state();
    const refused = reasonToRefuse(desired, this.#memory, { id: this.#clockId, nowMs: this.#clock.now() });
    if (refused !== undefined) return Promise.reject(new Error(`refused with 409: ${refused}`));
    this.requests.push(desired);
    this.#memory = nextFencingState(desired, this.#memory);
    this.#desired = desired;
    return this.state();
  }

  /** Simulates a restart of the agent: a primary starts fenced and waits for a new request. */
  restart(): void {
    this.#starts += 1;
    this.#desired = withoutLease(this.#desired);
  }

  get #clockId(): string {
    return `start ${this.#starts}`;
  }

  /** True if the lease is valid on the clock of this agent process. */
  #runs(writable: DesiredDatabase["writable"]): boolean {
    return !writable || (writable.clock === this.#clockId && this.#clock.now() < writable.untilMs);
  }
}

/** Simulated agents by host. Requests with an unknown host or a wrong token fail. */
export class SimulatedDatabases implements DatabaseConnector {
  readonly byHost = new Map<string, SimulatedDatabase>();

  connect({ host, token }: AgentAddress): DatabaseControl {
    const at = (): DatabaseControl => {
      const found = this.byHost.get(host);
      if (!found) throw new Error(`connection refused by ${host}`);
      if (found.token !== token) throw Object.assign(new Error("refused with 401"), { code: "unauthorized" });
      return found;
    };
    return {
      state: async (signal) => at().state(signal),
      setDesired: async (desired, signal) => at().setDesired(desired, signal),
    };
  }
}
