import type { DatabaseState, DesiredDatabase } from "@holdfast/postgres-agent/contract";

export type { DatabaseState, DesiredDatabase, ReplicaState } from "@holdfast/postgres-agent/contract";

/** The database server of one store at the controller's own site. In production this is a client of the postgres-agent. */
export interface DatabaseControl {
  /** Rejects when the agent can't be reached. */
  state(signal: AbortSignal): Promise<DatabaseState>;
  setDesired(desired: DesiredDatabase, signal: AbortSignal): Promise<DatabaseState>;
}
