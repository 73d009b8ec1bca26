import type { DesiredDatabase } from "../contract.ts";

/**
 * Fencing rules: which requests the agent accepts, and which role a database has without a valid lease. The agent, the simulator and the model in failover/src/lease
 * all run these functions, so that the tested rules are the ones in production.
 */

/** State that the agent keeps across restarts, to refuse stale requests. */
export interface FencingState {
  /** Highest term seen; -1 if none. */
  readonly term: number;
  /** Highest revision seen in that term. */
  readonly revision: number;
  /** Latest term in which this server was a standby. */
  readonly followedTerm: number;
}

/** Current time on the agent's monotonic clock. */
export interface AgentClock {
  readonly id: string;
  readonly nowMs: number;
}

/**
 * Maximum step between two terms. Each election raises the term by one. A forged, very high term would make the agent refuse every later request. Even a
 * site that was disconnected for years misses fewer elections than this.
 */
export const TERM_STEP_MAX = 10_000;

/** Returns why a request must be refused, or undefined if it is valid. */
export function reasonToRefuse(request: DesiredDatabase, memory: FencingState, clock: AgentClock): string | undefined {
  const { role, term, revision = 0, writable } = request;
  if (term < memory.term) return `term ${term} is outdated: the latest is ${memory.term}`;
  if (term > Math.max(memory.term, 0) + TERM_STEP_MAX)
    return `term ${term} can't follow term ${memory.term}: check the register`;
  if (term === memory.term && revision < memory.revision)
    return `revision ${revision} of term ${term} is outdated: the latest is ${memory.revision}`;
  if (role !== "primary") return undefined;
  if (term <= memory.followedTerm)
    return `this server was a standby in term ${memory.followedTerm}, so it can become primary only in a later term`;
  if (writable === undefined) return undefined;
  if (writable.clock !== clock.id) return "the agent has restarted since the lease was issued";
  const lateMs = clock.nowMs - writable.untilMs;
  return lateMs < 0 ? undefined : `the lease expired ${Math.ceil(lateMs)} ms before the request arrived`;
}

/** Returns the fencing state after a request was accepted. */
export function nextFencingState({ role, term, revision = 0 }: DesiredDatabase, memory: FencingState): FencingState {
  return { term, revision, followedTerm: role === "standby" ? term : memory.followedTerm };
}

/** Returns the role without a valid lease, after a restart or an expiry. A primary becomes fenced, because another site may be primary by now. */
export function withoutLease<T extends Pick<DesiredDatabase, "role">>(request: T): T {
  return request.role === "primary" ? { ...request, role: "fenced" } : request;
}
