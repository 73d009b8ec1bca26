import type { Progress } from "../replication/base-backup/receive.ts";
import type { DatabaseState, DesiredDatabase } from "../contract.ts";
import { formatLsn } from "../replication/lsn.ts";
import type { Snapshot } from "../server/observe.ts";
import { parseSyncStandbys } from "../server/settings.ts";

/** Everything that the agent's reported state is derived from. */
export interface StateSources {
  readonly term: number;
  readonly revision: number;
  readonly settledRevision: number;
  readonly clock: DatabaseState["clock"];
  readonly freeBytes: number | undefined;
  readonly desiredRole: DesiredDatabase["role"] | undefined;
  readonly reason: string;
  readonly cloning: Progress | undefined;
  readonly setAside: readonly string[];
  readonly isAlive: boolean;
  /** Current state of the server. Undefined if it doesn't respond. */
  readonly snapshot: Snapshot | undefined;
  /** True if a promotion has started but the server is still in recovery. */
  readonly promoting: boolean;
  /** The last known state since the server was started. */
  readonly last: Snapshot | undefined;
  /** True if the snapshot shows the settings for the desired state. */
  settingsInEffect(snapshot: Snapshot): boolean;
}

export function reportState(known: StateSources): DatabaseState {
  const { term, revision, settledRevision, clock, freeBytes, reason, cloning, setAside, snapshot, last } = known;
  const agentFields = {
    term,
    revision,
    settledRevision,
    clock,
    ...(freeBytes === undefined ? {} : { freeBytes }),
    ...(setAside.length === 0 ? {} : { setAside }),
  };
  const withoutServer = { ...agentFields, syncStandbys: [], replicas: [] };
  if (cloning !== undefined) return { ...withoutServer, role: "cloning", reason, clone: cloning };
  if (snapshot === undefined) {
    // A server that doesn't respond may still be writable, so report its last known role.
    const role = !known.isAlive ? "stopped" : last === undefined ? "starting" : reportRole(known, last);
    return { ...withoutServer, role, reason: reason || "the server doesn't respond" };
  }
  const { position, replayPosition, inRecovery } = snapshot;
  return {
    ...agentFields,
    role: reportRole(known, snapshot),
    reason,
    systemIdentifier: snapshot.systemIdentifier,
    timeline: snapshot.timeline,
    ...(position === undefined ? {} : { position: formatLsn(position) }),
    ...(replayPosition === undefined ? {} : { replayPosition: formatLsn(replayPosition) }),
    ...(inRecovery ? { streaming: snapshot.streaming } : {}),
    syncStandbys: inRecovery ? [] : parseSyncStandbys(snapshot.syncStandbyNames),
    replicas: snapshot.replicas,
    ...(snapshot.transactions.length > 0 && { transactions: snapshot.transactions }),
  };
}

/** Returns the actual role of the server, not the desired one. */
export function reportRole(known: StateSources, snapshot: Snapshot): DatabaseState["role"] {
  if (!snapshot.inRecovery) return "primary";
  if (known.promoting) return "starting";
  if (snapshot.receiving || known.desiredRole === "standby") return "standby";
  // "fenced" guarantees that the server receives no more WAL. So report it only once its settings are in effect.
  return known.settingsInEffect(snapshot) ? "fenced" : "standby";
}
