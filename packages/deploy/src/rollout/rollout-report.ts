import { describeReference } from "@holdfast/fleet/cluster-objects";
import type { ObjectReference } from "@holdfast/fleet/cluster-objects";

export interface RolloutProgress {
  /** `waiting` is reported when an object isn't ready, `still-waiting` repeatedly for objects that take long. */
  readonly kind: "applied" | "waiting" | "still-waiting" | "ready" | "failed" | "pruned";
  /** The affected object. Absent if there are several. */
  readonly reference?: ObjectReference;
  /** One line for display. */
  readonly text: string;
}

export interface RolloutFailure {
  readonly reference: ObjectReference;
  readonly stage: "apply" | "become-ready" | "prune";
  readonly reason: string;
}

/** Contains the failures of all objects, not only the first one. */
export class RolloutError extends Error {
  readonly failures: readonly RolloutFailure[];
  constructor(failures: readonly RolloutFailure[]) {
    const lines = failures.map(({ reference, reason }) => `${describeReference(reference)}: ${reason}`);
    super(lines.join("\n"));
    this.name = "RolloutError";
    this.failures = failures;
  }
}
