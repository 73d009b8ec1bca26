/** Format of the type table: each field's type and merge strategy. `scripts/distil-schemas.ts` generates it from Kubernetes' OpenAPI v3 documents. */

/** The type of a value. A name with a dot ("core.v1.Container") is a structure of the table. */
export type ValueName =
  | "string"
  | "int32"
  | "int64"
  | "double"
  | "boolean"
  | "time" // RFC 3339
  | "bytes" // base64
  | "quantity" // 500m, 2Gi
  | "intOrString"
  | "any" // not validated
  | `${string}.${string}`;

export interface FieldRow {
  /** Type of a single value. */
  readonly is?: ValueName;
  /** Item type of a list. */
  readonly list?: ValueName;
  /** Value type of a map with string keys. */
  readonly map?: ValueName;
  /** A map whose values are lists. */
  readonly mapOfLists?: ValueName;
  /** Fields that identify a list item. Without `keys` or `set`, the list is atomic. */
  readonly keys?: readonly string[];
  readonly set?: true;
  /** The map is replaced instead of merged. */
  readonly atomic?: true;
  readonly required?: true;
  /** Kubernetes always writes this optional field, as null if it is unset. */
  readonly written?: true;
  readonly default?: unknown;
  readonly enum?: readonly string[];
  /** Strategic merge patch: the item's key to merge by ("" for a list of scalars), and whether unnamed fields are dropped. */
  readonly mergeKey?: string;
  readonly retainKeys?: true;
}

export interface StructRow {
  readonly fields: Readonly<Record<string, ValueName | FieldRow>>;
  readonly atomic?: true;
}

/** One served resource. `struct` names its structure. */
export interface ResourceRow {
  readonly group: string;
  readonly version: string;
  readonly resource: string;
  readonly singular: string;
  readonly kind: string;
  readonly namespaced: boolean;
  readonly struct: string;
  readonly verbs: readonly string[];
  readonly shortNames?: readonly string[];
  readonly categories?: readonly string[];
  readonly subresources?: readonly string[];
}
