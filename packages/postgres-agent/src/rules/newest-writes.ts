/** Rules for when the agent may delete its data. The agent and the simulator both run them. */

/**
 * The other sites that have all acknowledged local writes. The list is empty after a commit without a standby. `received` means that this server hasn't been
 * primary since it last followed one.
 */
export type NewestWrites = "received" | readonly string[];

/** Returns the sites that still have all writes once the primary uses this list of standbys. Store it before the list takes effect. */
export function newestWritesAsPrimary(before: NewestWrites, syncStandbys: readonly string[]): readonly string[] {
  // A standby that is new in the list counts only after it has caught up (CatchUpDetector).
  return before === "received" ? [] : before.filter((site) => syncStandbys.includes(site));
}

/**
 * True if data that has diverged from the upstream must be set aside. It may be deleted only if commits waited for the upstream's own site: after a forced
 * failover, the standby that had them may be gone. `hasReplayed` is false if that site lacks WAL that it had before, for example after a restore.
 */
export function mustSetAside(
  newestWrites: NewestWrites,
  upstream: { readonly site: string; readonly hasReplayed: boolean },
): boolean {
  return newestWrites === "received" || !newestWrites.includes(upstream.site) || !upstream.hasReplayed;
}

interface Positions {
  readonly position: bigint;
  /** Earliest position of the standbys that commits wait for. Undefined if one of them doesn't stream. */
  readonly onStandby: bigint | undefined;
}

/**
 * Detects when a standby has everything that the primary wrote without one. That is the case when commits wait for the standby, and it has flushed a
 * position that the primary had after they started to wait.
 */
export class CatchUpDetector {
  #waiting = "";
  #mark: bigint | undefined;

  /** `waiting` identifies the period in which every commit has waited for a standby. */
  observe(waiting: string, { position, onStandby }: Positions): boolean {
    if (this.#waiting !== waiting) {
      this.#waiting = waiting;
      this.#mark = undefined;
      return false;
    }
    this.#mark ??= position;
    return onStandby !== undefined && onStandby >= this.#mark;
  }
}
