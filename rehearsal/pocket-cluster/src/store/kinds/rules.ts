import type { KubeObject } from "../contract.ts";
import type { FieldProblem } from "../errors.ts";
import type { Draft, JsonObject } from "../json.ts";

/** Context for the rules of a kind. */
export interface RuleContext {
  readonly now: () => number;
  readonly random: () => number;
  /** Looks up another object. `collection` is, for example, "/services". */
  readonly find: (collection: string, namespace: string, name: string) => KubeObject | undefined;
  readonly all: (collection: string, namespace?: string) => Iterable<KubeObject>;
  /** First three bytes of the cluster IPs. */
  readonly servicePrefix: string | undefined;
}

/** Result of a DELETE. */
export type Deletion =
  | { readonly kind: "gone" }
  /** The object is marked, and stays until its finalizers and grace period are done. */
  | { readonly kind: "held"; readonly draft: Draft }
  /** The object was already terminating. */
  | { readonly kind: "unchanged" };

/** Behaviour of one kind: defaults, server-set fields and validation. */
export interface KindRules {
  /** Applies defaults. Runs on every write, before field ownership is computed. */
  readonly defaults?: (draft: Draft) => void;
  /** Fields that admission sets on a new object. They have no owner. */
  readonly admit?: (draft: Draft, context: RuleContext) => void;
  /** Sets admission fields on an update. */
  readonly admitUpdate?: (draft: Draft, old: KubeObject, context: RuleContext) => void;
  /** The status that a new object starts with. */
  readonly initialStatus?: (draft: Draft) => Draft | undefined;
  /** Sets fields that depend on the new object's UID. */
  readonly complete?: (draft: Draft) => void;
  readonly nameProblem?: (name: string) => string | undefined;
  readonly validate?: (object: KubeObject, old?: KubeObject) => readonly FieldProblem[];
  readonly validateUpdate?: (object: KubeObject, old: KubeObject) => readonly FieldProblem[];
  readonly validateStatus?: (object: KubeObject) => readonly FieldProblem[];
  /** Returns warnings for a valid object. */
  readonly warnings?: (object: KubeObject) => readonly string[];
  /** Returns true if an update must increment metadata.generation. Omitted for kinds without a generation. */
  readonly generation?: (draft: JsonObject, old: JsonObject) => boolean;
  /** Whether a PUT creates the object if it doesn't exist. */
  readonly createOnUpdate?: boolean;
  /** Whether a PUT requires a resourceVersion. */
  readonly conditionalUpdate?: boolean;
  /** Overrides the default deletion. */
  readonly planDeletion?: (live: KubeObject, now: number) => Deletion | undefined;
  /** True if an object without metadata finalizers can be removed. Some kinds have finalizers in other fields. */
  readonly canRemove?: (object: KubeObject) => boolean;
  /** Returns the grace period. `asked` is the value from the request. */
  readonly graceSeconds?: (live: KubeObject, asked: number | undefined) => number;
  /** Whether deletion orphans the dependents if no propagation policy is given. */
  readonly orphansByDefault?: boolean;
  /** Status updates can't change labels. */
  readonly statusKeepsLabels?: boolean;
}
