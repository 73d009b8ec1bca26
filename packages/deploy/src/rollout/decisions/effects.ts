import type { ObjectChange } from "./object-change.ts";

/** Effect of a site's changes that users or operators may notice. */
export type Effect =
  | { readonly kind: "restart"; readonly workload: string }
  /** The primary's database restarts, so another site takes over. */
  | { readonly kind: "switchover"; readonly store: string };

/** `primaryOf`: the stores whose primary is at the site. A StatefulSet has the same name as its store. */
export function effectsOf(changes: readonly ObjectChange[], primaryOf: readonly string[]): readonly Effect[] {
  return changes
    .filter(({ restarts }) => restarts)
    .map(({ reference: { kind, name } }) =>
      kind === "StatefulSet" && primaryOf.includes(name)
        ? { kind: "switchover", store: name }
        : { kind: "restart", workload: name },
    );
}
