import type { Json, JsonObject } from "../json.ts";
import { isList, isObject } from "../json.ts";
import { anyShape } from "../types/shape.ts";
import type { ListShape, Shape } from "../types/shape.ts";
import { itemElement } from "./field-set.ts";

/**
 * How a value is merged: atomically, or as separately owned parts. For untyped values (`any`), objects merge by field
 * and lists are atomic.
 */
export type Structure =
  | { readonly kind: "leaf" }
  | { readonly kind: "fields"; readonly shapeOf: (name: string) => Shape; readonly declares: (name: string) => boolean }
  | { readonly kind: "items"; readonly list: ListShape };

const leaf: Structure = { kind: "leaf" };
const untyped: Structure = { kind: "fields", shapeOf: () => anyShape, declares: () => false };

/** `values` are the old and new values. They determine the structure if there is no type. */
export function structureOf(shape: Shape, ...values: readonly (Json | undefined)[]): Structure {
  switch (shape.kind) {
    case "struct":
      if (shape.atomic) return leaf;
      return {
        kind: "fields",
        shapeOf: (name) => shape.fields.get(name)?.shape ?? anyShape,
        declares: (name) => shape.fields.has(name),
      };
    case "map":
      return shape.atomic ? leaf : { kind: "fields", shapeOf: () => shape.values, declares: () => false };
    case "list":
      return shape.merge === "atomic" ? leaf : { kind: "items", list: shape };
    case "any":
      return values.every((value) => value === undefined || isObject(value)) ? untyped : leaf;
    default:
      return leaf;
  }
}

/** Returns a value's fields, or none for null. */
export function fieldsOf(value: Json | undefined): JsonObject {
  return isObject(value) ? value : {};
}

/** Returns a list's items by path element, in order. For duplicate keys, the first item wins. */
export function itemsOf(list: ListShape, value: Json | undefined): ReadonlyMap<string, Json> {
  const items = new Map<string, Json>();
  if (!isList(value)) return items;
  for (const item of value) {
    const element = itemElement(list, item);
    if (!items.has(element)) items.set(element, item);
  }
  return items;
}
