import type { DesiredDatabase } from "../contract.ts";

/** Observed state of the agent's server that the next step depends on. */
export interface Observed {
  readonly hasData: boolean;
  /** "starting": the process runs but doesn't respond to queries. */
  readonly server: "stopped" | "starting" | "running";
  /** True if the server is in recovery, so that no client can write. For a stopped server: true if it would start in recovery. */
  readonly inRecovery: boolean;
  /** True if the running server uses the settings for the desired state. */
  readonly settingsInEffect: boolean;
  /** True if the database's roles, records and replication slots are as desired. */
  readonly prepared: boolean;
  /** True if a WAL receiver runs. */
  readonly receiving: boolean;
  /** True if the application has sessions although it may not log in. */
  readonly hasForbiddenSessions: boolean;
  /** True if restored data is available to replace lost data (replacement.ts). */
  readonly replaceable: boolean;
  /** True if an in-place restore of this primary is pending. */
  readonly restoresInPlace?: boolean;
  /** Whether this server can follow the desired upstream (lineage.ts). */
  readonly upstream: { readonly kind: "unknown" | "follow" | "clone" | "refuse"; readonly reason: string };
}

export type Step =
  | { readonly kind: "settled" }
  /** Nothing to do now. Observe again soon. */
  | { readonly kind: "wait"; readonly reason: string }
  | { readonly kind: "initialize" }
  | { readonly kind: "clone"; readonly reason: string }
  | { readonly kind: "enter-recovery" }
  | { readonly kind: "start" }
  | { readonly kind: "stop"; readonly reason: string }
  | { readonly kind: "configure" }
  | { readonly kind: "end-sessions" }
  | { readonly kind: "examine-upstream" }
  | { readonly kind: "promote" }
  | { readonly kind: "prepare" };

/** Returns the next step towards the desired state. It is called again after each step, so a crash at any point is safe. */
export function plan(desired: DesiredDatabase | undefined, observed: Observed): Step {
  if (desired === undefined) return { kind: "wait", reason: "waiting for the controller to send the desired state" };
  switch (desired.role) {
    case "primary":
      return planPrimary(desired, observed);
    case "fenced":
      return planReadOnly(observed, () => planFenced(observed)) ?? planLost(observed, "the server has no data");
    case "standby":
      return (
        planReadOnly(observed, () => planFollowing(observed)) ?? { kind: "clone", reason: "the server has no data" }
      );
  }
}

function planPrimary(desired: DesiredDatabase, observed: Observed): Step {
  if (observed.restoresInPlace === true)
    return { kind: observed.server === "stopped" ? "clone" : "stop", reason: "restored data replaces its data" };
  if (!observed.hasData) {
    if (observed.server !== "stopped") return { kind: "stop", reason: "its data is gone" };
    if (desired.initialize ?? desired.term <= 1) return { kind: "initialize" };
    return planLost(observed, `the data folder is empty in term ${desired.term}: data was lost at this site`);
  }
  if (observed.server === "stopped") return { kind: "start" };
  if (observed.server === "starting") return waitForAnswer;
  // Configure before promoting, so that the very first commit waits for the standbys.
  if (!observed.settingsInEffect) return { kind: "configure" };
  if (observed.inRecovery) return { kind: "promote" };
  if (!observed.prepared) return { kind: "prepare" };
  return { kind: "settled" };
}

function planLost({ replaceable }: Observed, reason: string): Step {
  return replaceable ? { kind: "clone", reason: "restored data replaces the lost data" } : { kind: "wait", reason };
}

/**
 * Common steps of a standby and a fenced server: both are in recovery. A writable server is stopped before any other step, even if it doesn't respond. This
 * is how fencing works. `default_transaction_read_only` wouldn't be enough, because a session can turn it off.
 */
function planReadOnly(observed: Observed, andThen: () => Step): Step | undefined {
  const isAlive = observed.server !== "stopped";
  if (isAlive && !observed.inRecovery) return { kind: "stop", reason: "it must not accept writes" };
  if (!observed.hasData) return isAlive ? { kind: "stop", reason: "its data is gone" } : undefined;
  if (observed.server === "stopped" && !observed.inRecovery) return { kind: "enter-recovery" };
  return andThen();
}

function planFenced(observed: Observed): Step {
  if (observed.server === "stopped") return { kind: "start" };
  if (observed.server === "starting") return waitForAnswer;
  if (!observed.settingsInEffect) return { kind: "configure" };
  // End sessions only after the new settings are in effect, so that clients can't reconnect.
  if (observed.hasForbiddenSessions) return { kind: "end-sessions" };
  if (observed.receiving) return { kind: "wait", reason: "the server is still receiving WAL" };
  return { kind: "settled" };
}

function planFollowing(observed: Observed): Step {
  const { upstream } = observed;
  if (upstream.kind === "clone") {
    if (observed.server !== "stopped") return { kind: "stop", reason: upstream.reason };
    return { kind: "clone", reason: upstream.reason };
  }
  if (observed.server === "stopped") return { kind: "start" };
  if (observed.server === "starting") return waitForAnswer;
  // Until the upstream is known to be compatible, these settings don't follow any server.
  if (!observed.settingsInEffect) return { kind: "configure" };
  if (observed.hasForbiddenSessions) return { kind: "end-sessions" };
  if (upstream.kind !== "follow") return { kind: "examine-upstream" };
  if (!observed.prepared) return { kind: "prepare" };
  return { kind: "settled" };
}

const waitForAnswer: Step = { kind: "wait", reason: "the server doesn't respond yet" };

/** Describes a step. It is reported as the reason while the server isn't in the desired state. */
export function describeStep(step: Step): string {
  switch (step.kind) {
    case "initialize":
      return "creating a new database";
    case "clone":
      return `cloning the upstream, because ${step.reason}`;
    case "stop":
      return `stopping the server, because ${step.reason}`;
    case "enter-recovery":
    case "start":
      return "starting the server";
    case "configure":
      return "changing the server's settings";
    case "end-sessions":
      return "ending the application's sessions";
    case "examine-upstream":
      return "examining the upstream";
    case "promote":
      return "promoting the server";
    case "prepare":
      return "preparing the database";
    default:
      return "";
  }
}

/**
 * Returns the standbys that commits wait for. A fenced primary keeps its list, so that its first commit waits if it becomes writable again. A standby has
 * no list: after a promotion it would wait for a site that may be down.
 */
export function awaitedBy(desired: DesiredDatabase | undefined): readonly string[] {
  return desired === undefined || desired.role === "standby" ? [] : desired.syncStandbys;
}

/**
 * True if the application may log in. `servesReads`: true if the server is known to follow the primary. A new primary has received every
 * acknowledged write, but a read could miss one while the server is still replaying WAL.
 */
export function admitsApplication(
  desired: DesiredDatabase | undefined,
  { servesReads, isReplaying }: { readonly servesReads: boolean; readonly isReplaying: boolean },
): boolean {
  return desired?.role === "primary" ? !isReplaying : desired?.role === "standby" && servesReads;
}

/** True if an action that was started for `b` is still valid for `a`. */
export function sameTask(a: DesiredDatabase, b: DesiredDatabase | undefined): boolean {
  return (
    a.role === b?.role &&
    a.term === b.term &&
    a.upstream?.host === b.upstream?.host &&
    a.upstream?.port === b.upstream?.port
  );
}

export const BACK_OFF_MS = { first: 100, last: 2_000 };

export function backOff(failures: number): number {
  return failures === 0 ? 0 : Math.min(BACK_OFF_MS.last, BACK_OFF_MS.first * 2 ** Math.min(failures - 1, 10));
}
