import type { Fleet, SiteName } from "@holdfast/fleet";

export interface RenderedFile {
  /** Path with forward slashes, relative to the family's folder. The registry adds that folder as a prefix. */
  readonly path: string;
  readonly content: string;
  /** Whether to set the executable bit. */
  readonly executable?: boolean;
}

/**
 * The files of one site (under `<site>/`) or of the whole fleet. Fleet-wide paths, such as `_charts/` and `README.md`,
 * can't collide with site names, so each group can be rendered and cleaned up independently.
 */
export interface RenderedGroup {
  /** A site or the witness. Undefined for fleet-wide files. */
  readonly site?: SiteName;
  readonly files: readonly RenderedFile[];
}

/**
 * Renders artifacts of one kind, or no groups if the fleet doesn't need them. The output must be deterministic: it
 * can't depend on the clock, the environment or hash order.
 */
export interface RenderFamily {
  /** Name of the family's output folder. */
  readonly id: string;
  /** One-line description of the folder's content. */
  readonly what: string;
  /** Yields the fleet-wide files and those of the given sites, one group at a time to limit memory use. */
  render(fleet: Fleet, sites: ReadonlySet<SiteName>): Iterable<RenderedGroup>;
}
