import type { Path } from "../document/index.ts";

/** Two parts of the file that contradict each other. */
export interface Contradiction {
  readonly path: Path;
  readonly part?: "key";
  readonly message: string;
  readonly hint?: string;
  /** The part of the file that `path` conflicts with. */
  readonly other?: { readonly path: Path; readonly message: string };
}
