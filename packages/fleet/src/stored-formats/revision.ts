import type { ParsedFleet } from "../spec/index.ts";
import { canonicalJson } from "../base/index.ts";

/** `revision.json`, the record of a successful rollout at a site: its manifests were applied, and the site became healthy. */
export interface Revision {
  /** Number of the rollout, counted for the whole fleet. All sites that a rollout changed have the same number. */
  readonly number: number;
  /** ISO 8601. */
  readonly at: string;
  /** User who applied it, for example `alice@laptop`. */
  readonly by: string;
  /** The version of holdfast that rendered it. */
  readonly version: string;
  /** Digest of the manifests. */
  readonly digest: string;
  /** Digest of the fleet file: see `revisionSource`. Equal for all revisions of the same file. Absent for a lab's first revision. */
  readonly source?: string;
  /** For example `rollback to revision 3`. */
  readonly note?: string;
}

/** The user's input to a rollout. Both parts have public formats, so the same input has the same digest in later versions of holdfast. */
interface RevisionSource {
  /** The fleet file's data as written, without defaults. */
  readonly file: unknown;
  /** For each package in the order of the file: its Kubernetes objects, by site. */
  readonly packages: readonly unknown[];
}

/** Returns the text that identifies a revision's fleet file. Comments, layout, the order of keys and the file's name don't affect it. */
export function revisionSource({ fleet, document }: ParsedFleet): string {
  const packages = fleet.application.packages.map(({ objects = {} }) => objects);
  return canonicalJson({ file: document.data, packages } satisfies RevisionSource);
}
