import { includes } from "../database/history.ts";
import type { History } from "../database/history.ts";

/**
 * All acknowledged writes, stored as the latest acknowledged point of each timeline. An acknowledged write includes all earlier ones on its timeline. A run
 * has only a few timelines, so this stays small regardless of the number of writes.
 */
export class AcknowledgedWrites {
  #points: readonly History[] = [];

  /** Immutable list of points that a read which starts now must include. */
  get points(): readonly History[] {
    return this.#points;
  }

  add(upTo: History): void {
    const rest = this.#points.filter((point) => point.timeline !== upTo.timeline || point.length > upTo.length);
    this.#points = [...rest, upTo];
  }

  /** Removes and returns the points that `history` lacks. */
  removeMissingFrom(history: History): readonly History[] {
    const missing = this.#points.filter((point) => !includes(history, point));
    this.#points = this.#points.filter((point) => !missing.includes(point));
    return missing;
  }

  /** Returns an acknowledged write that is neither before nor after `upTo`. It proves that two databases diverged (split brain). */
  divergingFrom(upTo: History): History | undefined {
    return this.#points.find((point) => !includes(upTo, point) && !includes(point, upTo));
  }
}

/** Returns one of the points that `history` lacks, or undefined. */
export function missingFrom(history: History | undefined, points: readonly History[]): History | undefined {
  return points.find((point) => history === undefined || !includes(history, point));
}

export function describePoint({ timeline, length }: History): string {
  return `record ${length} of timeline ${timeline.number}`;
}
