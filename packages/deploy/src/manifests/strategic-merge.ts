type Fields = Readonly<Record<string, unknown>>;

/**
 * Lists in a pod whose items are merged individually, with the field that identifies an item. Other lists are replaced. See `patchMergeKey` in
 * https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/pod-v1/
 */
const ITEM_KEYS: Readonly<Record<string, string>> = {
  containers: "name",
  env: "name",
  hostAliases: "ip",
  imagePullSecrets: "name",
  initContainers: "name",
  ports: "containerPort",
  topologySpreadConstraints: "topologyKey",
  volumeMounts: "mountPath",
  volumes: "name",
};

/**
 * Merges a patch into an object like `kubectl patch --type strategic`: maps by key, lists of named items by name. `null` removes a key, and an item
 * with `$patch: delete` removes the item of that name.
 */
export function strategicMerge<Target extends object>(target: Target, patch: object | undefined): Target {
  return patch === undefined ? target : (mergeFields(target as Fields, patch as Fields) as Target);
}

interface Labelled {
  readonly metadata: { readonly labels?: Readonly<Record<string, string>> };
}

/**
 * Merges a patch of the fleet file into a rendered object. Keeps our labels, which Services, network policies and the deletion of old objects
 * depend on.
 */
export function patchRendered<Target extends Labelled>(target: Target, patch: object | undefined): Target {
  if (patch === undefined) return target;
  const merged = strategicMerge(target, patch);
  const labels = { ...merged.metadata.labels, ...target.metadata.labels };
  return { ...merged, metadata: { ...merged.metadata, labels } };
}

function mergeFields(target: Fields, patch: Fields): Fields {
  if (patch["$patch"] === "replace") return withoutDirective(patch);
  const merged = new Map(Object.entries(target));
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) merged.delete(key);
    else merged.set(key, mergeValue(key, merged.get(key), value));
  }
  return Object.fromEntries(merged);
}

function mergeValue(key: string, target: unknown, patch: unknown): unknown {
  const itemKey = Object.hasOwn(ITEM_KEYS, key) ? ITEM_KEYS[key] : undefined;
  if (itemKey !== undefined && areFields(patch)) return mergeItems(itemKey, areFields(target) ? target : [], patch);
  if (isFields(patch)) return mergeFields(isFields(target) ? target : {}, patch);
  return patch;
}

function mergeItems(itemKey: string, target: readonly Fields[], patch: readonly Fields[]): readonly Fields[] {
  const items = [...target];
  for (const item of patch) {
    const index = items.findIndex((each) => each[itemKey] === item[itemKey]);
    if (item["$patch"] === "delete") items.splice(index, index < 0 ? 0 : 1);
    else if (index < 0) items.push(mergeFields({}, item));
    else items[index] = mergeFields(items[index] ?? {}, item);
  }
  return items;
}

function withoutDirective({ $patch: _, ...fields }: Fields): Fields {
  return fields;
}

function isFields(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

function areFields(value: unknown): value is readonly Fields[] {
  return Array.isArray(value) && value.every(isFields);
}
