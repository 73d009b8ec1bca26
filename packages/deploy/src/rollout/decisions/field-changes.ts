/** One step of a path to a field: the key of a map, or an item of a list with a readable label. */
export type PathStep = string | { readonly item: unknown; readonly label: string };

export interface FieldChange {
  readonly path: readonly PathStep[];
  /** Undefined if the field doesn't exist. */
  readonly from: unknown;
  readonly to: unknown;
}

type Fields = Readonly<Record<string, unknown>>;

/** Metadata that the API server sets. It is never part of a desired object. */
const SERVERS_METADATA = new Set([
  ...["creationTimestamp", "generation", "managedFields", "resourceVersion", "selfLink", "uid"],
]);

/**
 * Returns the differences between a live object and the result of a dry run. Both come from the API server, so defaults and the fields of other managers are
 * the same in both.
 */
export function fieldChanges(live: Fields, next: Fields): readonly FieldChange[] {
  return Object.keys({ ...live, ...next })
    .filter((key) => key !== "status")
    .flatMap((key) =>
      key === "metadata"
        ? changesBelow(["metadata"], ownMetadata(live[key]), ownMetadata(next[key]))
        : changesBelow([key], live[key], next[key]),
    );
}

function ownMetadata(metadata: unknown): Fields {
  return Object.fromEntries(Object.entries((metadata ?? {}) as Fields).filter(([key]) => !SERVERS_METADATA.has(key)));
}

function changesBelow(path: readonly PathStep[], from: unknown, to: unknown): readonly FieldChange[] {
  if (from === to) return [];
  if (isMap(from) && isMap(to)) {
    return Object.keys({ ...from, ...to }).flatMap((key) => changesBelow([...path, key], from[key], to[key]));
  }
  if (Array.isArray(from) && Array.isArray(to)) return changesOfItems(path, from, to);
  return [{ path, from, to }];
}

function changesOfItems(
  path: readonly PathStep[],
  from: readonly unknown[],
  to: readonly unknown[],
): readonly FieldChange[] {
  // Show a command line as a whole, because a single argument means little without the others.
  if ([...from, ...to].every((item) => typeof item === "string"))
    return JSON.stringify(from) === JSON.stringify(to) ? [] : [{ path, from, to }];
  const key = commonKey([from, to]);
  // If items have no names, one that was inserted at the front would make all of them look changed.
  if (key === undefined && from.length !== to.length) return [{ path, from, to }];
  const labelOf = (item: unknown, index: number): string =>
    key === undefined ? String(index) : String((item as Fields)[key]);
  const [before, after] = [from, to].map((items) => new Map(items.map((item, index) => [labelOf(item, index), item])));
  const labels = new Set([...(before?.keys() ?? []), ...(after?.keys() ?? [])]);
  return [...labels].flatMap((label) => {
    const [old, next] = [before?.get(label), after?.get(label)];
    return changesBelow([...path, { item: old ?? next, label }], old, next);
  });
}

/** Fields that identify items of Kubernetes lists, in order of preference. */
const KEYS = ["name", "mountPath", "containerPort", "port", "ip", "type", "key"];

function commonKey(lists: readonly (readonly unknown[])[]): string | undefined {
  return KEYS.find((key) =>
    lists.every((items) => {
      const names = items.map((item) => (isMap(item) ? item[key] : undefined));
      return !names.includes(undefined) && new Set(names).size === names.length;
    }),
  );
}

function isMap(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
