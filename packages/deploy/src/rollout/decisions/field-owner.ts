import type { Manifest } from "@holdfast/fleet/cluster-objects";
import type { PathStep } from "./field-changes.ts";

/** The manager that last set a field, as recorded by the API server. */
export interface FieldOwner {
  /** For example `kubectl-edit`. */
  readonly manager: string;
  /** ISO 8601. */
  readonly at?: string;
}

/** https://kubernetes.io/docs/reference/using-api/server-side-apply/#field-management */
interface ManagedFields {
  readonly manager?: string;
  readonly time?: string;
  readonly subresource?: string;
  readonly fieldsV1?: FieldSet;
}

/**
 * `f:<key>` is the key of a map, `k:<json>` a list item identified by its keys, and `v:<json>` one identified by its value. An empty set owns everything
 * below it.
 */
interface FieldSet {
  readonly [step: string]: FieldSet;
}

/** Returns the manager other than `self` that owns the field of a live object, or undefined. */
export function otherOwner(live: Manifest, path: readonly PathStep[], self: string): FieldOwner | undefined {
  const entries = (live.metadata["managedFields"] ?? []) as readonly ManagedFields[];
  const owner = entries.find(
    ({ manager, subresource, fieldsV1 }) =>
      manager !== undefined && manager !== self && subresource !== "status" && fieldsV1 && owns(fieldsV1, path),
  );
  return owner?.manager === undefined
    ? undefined
    : { manager: owner.manager, ...(owner.time !== undefined && { at: owner.time }) };
}

function owns(fields: FieldSet, [step, ...rest]: readonly PathStep[]): boolean {
  if (step === undefined) return true;
  const below = typeof step === "string" ? fields[`f:${step}`] : itemIn(fields, step.item);
  if (below === undefined) return false;
  return Object.keys(below).length === 0 || owns(below, rest);
}

function itemIn(fields: FieldSet, item: unknown): FieldSet | undefined {
  const found = Object.entries(fields).find(([step]) => {
    if (step.startsWith("v:")) return step.slice(2) === JSON.stringify(item);
    if (!step.startsWith("k:")) return false;
    const keys = Object.entries(JSON.parse(step.slice(2)) as Readonly<Record<string, unknown>>);
    return keys.every(([key, value]) => (item as Readonly<Record<string, unknown>>)[key] === value);
  });
  return found?.[1];
}
