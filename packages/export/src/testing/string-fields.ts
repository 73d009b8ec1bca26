import { fleetJsonSchema } from "@holdfast/fleet";

interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly pattern?: string;
  readonly enum?: readonly unknown[];
  readonly const?: unknown;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | boolean;
  readonly items?: Schema;
  readonly anyOf?: readonly Schema[];
  readonly oneOf?: readonly Schema[];
  readonly allOf?: readonly Schema[];
  readonly $defs?: Readonly<Record<string, Schema>>;
}

/**
 * Maps each string field of the fleet file, such as `sites[].platform.subscription`, to the patterns that it must
 * match. `{}` stands for user-defined keys.
 */
export function stringFields(): ReadonlyMap<string, readonly RegExp[]> {
  const root = fleetJsonSchema() as Schema;
  const found = new Map<string, readonly RegExp[]>();
  /** `inside` lists the definitions being visited, to prevent infinite recursion. */
  const visit = (schema: Schema, path: string, inside: readonly string[] = []): void => {
    if (schema.$ref !== undefined) {
      if (inside.includes(schema.$ref)) return;
      inside = [...inside, schema.$ref];
    }
    const target = schema.$ref === undefined ? schema : root.$defs?.[schema.$ref.replace("#/$defs/", "")];
    if (target === undefined || target.const !== undefined || target.enum !== undefined) return;
    if (target.type === "string") {
      const patterns = [target, ...(target.allOf ?? [])].flatMap(({ pattern }) => pattern ?? []);
      found.set(path, [...(found.get(path) ?? []), ...patterns.map((pattern) => new RegExp(pattern))]);
    }
    for (const [key, member] of Object.entries(target.properties ?? {}))
      visit(member, path === "" ? key : `${path}.${key}`, inside);
    if (typeof target.additionalProperties === "object") visit(target.additionalProperties, `${path}.{}`, inside);
    if (target.items !== undefined) visit(target.items, `${path}[]`, inside);
    for (const each of [...(target.anyOf ?? []), ...(target.oneOf ?? [])]) visit(each, path, inside);
  };
  visit(root, "");
  return found;
}

/** A string in a fleet file, with its field name from `stringFields`. */
export interface Leaf {
  readonly field: string;
  readonly path: readonly (string | number)[];
  readonly value: string;
}

/** Returns the strings in the data, except enum values. */
export function leavesOf(data: unknown, fields: ReadonlyMap<string, unknown>): readonly Leaf[] {
  const names = [...fields.keys()];
  const isAbove = (place: string) =>
    names.some((name) => name === place || name.startsWith(`${place}.`) || name.startsWith(`${place}[`));
  const visit = (value: unknown, field: string, path: Leaf["path"]): readonly Leaf[] => {
    if (typeof value === "string") return fields.has(field) ? [{ field, path, value }] : [];
    if (Array.isArray(value)) return value.flatMap((item, index) => visit(item, `${field}[]`, [...path, index]));
    if (typeof value !== "object" || value === null) return [];
    return Object.entries(value).flatMap(([key, member]) => {
      const named = field === "" ? key : `${field}.${key}`;
      return visit(member, isAbove(named) ? named : `${field}.{}`, [...path, key]);
    });
  };
  return visit(data, "", []);
}

/** Returns a copy of the data with the value at the path replaced. */
export function withValue(data: unknown, [key, ...rest]: Leaf["path"], value: string): unknown {
  if (key === undefined) return value;
  if (Array.isArray(data))
    return data.map((item, index) => (index === key ? withValue(item, rest, value) : item) as unknown);
  const members = data as Readonly<Record<string, unknown>>;
  return { ...members, [key]: withValue(members[key], rest, value) };
}
