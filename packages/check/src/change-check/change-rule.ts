import type { Fleet } from "@holdfast/fleet";
import type { Finding, RuleText } from "../design-rules/index.ts";

/** A running fleet, and the next version of its file. */
export interface FleetChange {
  readonly before: Fleet;
  readonly after: Fleet;
}

/**
 * A rule about the change from one fleet file to the next. Both files may be valid even if the change requires a
 * rebuild. An error means that the change can't be made in place. A warning means that it can, but at a cost that the
 * file doesn't show. IDs begin with `change-`; files in `rules/` are grouped by topic.
 */
export interface ChangeRule extends RuleText {
  check(change: FleetChange): Iterable<ChangeViolation>;
}

export type Path = readonly (string | number)[];

export interface ChangeViolation {
  /** Path in the new file. Removed items are shown where they would be. */
  readonly path: Path;
  /** Path in the old file. */
  readonly before: Path;
  readonly message: string;
  /** What to do instead. */
  readonly hint: string;
  /** Overrides the rule's severity. */
  readonly severity?: Finding["severity"];
}
