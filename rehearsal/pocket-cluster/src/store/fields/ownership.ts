import { ApiError } from "../contract.ts";
import type { Draft, Json, JsonObject } from "../json.ts";
import { equal, isList, isObject, without } from "../json.ts";
import type { StructShape } from "../types/shape.ts";
import { compare } from "./compare.ts";
import { difference, intersection, isEmpty, paths, union } from "./field-set.ts";
import type { FieldSet } from "./field-set.ts";
import { fieldsSet, merge, prune } from "./merge.ts";

/**
 * Tracks field ownership in metadata.managedFields. An update owns the fields that it changes, and an apply owns all fields that it sets:
 * - Applied fields are merged into the live object.
 * - Fields that the manager no longer applies are removed, unless they have another owner.
 * - Changing another manager's field is a conflict. Forcing the change transfers its ownership.
 *
 * https://kubernetes.io/docs/reference/using-api/server-side-apply/
 */
export interface Ownership {
  readonly manager: string;
  readonly operation: "Apply" | "Update";
  readonly apiVersion: string;
  readonly subresource: string;
  /** Absent for writes through the scale subresource. */
  readonly time: string | undefined;
  readonly fields: FieldSet;
}

/** The manager that makes a write. */
export interface Actor {
  readonly manager: string;
  readonly apiVersion: string;
  readonly subresource: string;
  readonly time: string | undefined;
}

/** Above this number, the oldest updaters are merged into one entry. */
const UPDATE_MANAGERS_MAX = 10;

/** Fields without owners, because the server sets them. */
const UNOWNED_METADATA = [
  "name",
  "namespace",
  "creationTimestamp",
  "deletionTimestamp",
  "deletionGracePeriodSeconds",
  "selfLink",
  "uid",
  "generation",
  "resourceVersion",
  "managedFields",
] as const;

function ownable(object: JsonObject): JsonObject {
  const result = without(object, "apiVersion", "kind");
  const metadata = object["metadata"];
  result["metadata"] = isObject(metadata) ? without(metadata, ...UNOWNED_METADATA) : {};
  return result;
}

/** Returns the fields that an apply owns, without the metadata that identifies the object. */
function appliedFields(config: JsonObject): JsonObject {
  const object = ownable(config);
  return Object.keys(object["metadata"] as JsonObject).length === 0 ? without(object, "metadata") : object;
}

export function readOwnerships(managedFields: unknown): readonly Ownership[] {
  if (!isList(managedFields)) return [];
  return managedFields.flatMap((entry): Ownership[] => {
    if (!isObject(entry) || !isObject(entry["fieldsV1"])) return [];
    const { manager, operation, apiVersion, subresource, time } = entry;
    return [
      {
        manager: typeof manager === "string" ? manager : "",
        operation: operation === "Apply" ? "Apply" : "Update",
        apiVersion: typeof apiVersion === "string" ? apiVersion : "",
        subresource: typeof subresource === "string" ? subresource : "",
        time: typeof time === "string" ? time : undefined,
        fields: entry["fieldsV1"] as unknown as FieldSet,
      },
    ];
  });
}

/** Returns the entries of metadata.managedFields: appliers first, then by time and name. */
export function writeOwnerships(ownerships: readonly Ownership[]): Json[] {
  return [...ownerships].sort(byOrder).map((each) => ({
    manager: each.manager,
    operation: each.operation,
    apiVersion: each.apiVersion,
    ...(each.time === undefined ? {} : { time: each.time }),
    fieldsType: "FieldsV1",
    fieldsV1: each.fields,
    ...(each.subresource === "" ? {} : { subresource: each.subresource }),
  }));
}

function byOrder(a: Ownership, b: Ownership): number {
  return (
    order(a.operation, b.operation) ||
    order(a.time ?? "", b.time ?? "") ||
    order(a.manager, b.manager) ||
    order(a.apiVersion, b.apiVersion) ||
    order(a.subresource, b.subresource)
  );
}
function order(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

function isSame(a: Ownership, actor: Actor, operation: Ownership["operation"]): boolean {
  return (
    a.manager === actor.manager &&
    a.operation === operation &&
    a.subresource === actor.subresource &&
    // An applier has one entry, regardless of the API version.
    (operation === "Apply" || a.apiVersion === actor.apiVersion)
  );
}

/** Returns the owners after an update from `before` to `after`. */
export function afterUpdate(
  shape: StructShape,
  before: JsonObject,
  after: JsonObject,
  owners: readonly Ownership[],
  actor: Actor,
): readonly Ownership[] {
  const { changed, removed } = compare(shape, ownable(before), ownable(after));
  if (isEmpty(changed) && isEmpty(removed)) return owners;
  const gone = union(changed, removed);
  const result: Ownership[] = [];
  let mine: FieldSet = changed;
  for (const owner of owners) {
    const fields = difference(owner.fields, gone);
    if (isSame(owner, actor, "Update")) mine = union(fields, mine);
    else if (!isEmpty(fields)) result.push({ ...owner, fields });
  }
  if (!isEmpty(mine)) result.push({ ...actor, operation: "Update", fields: mine });
  return capUpdaters(result);
}

/** Merges the oldest updaters above the limit into one entry, as Kubernetes does. */
function capUpdaters(owners: readonly Ownership[]): readonly Ownership[] {
  const updaters = owners.filter((owner) => owner.operation === "Update").sort(byOrder);
  const excess = updaters.slice(0, Math.max(0, updaters.length - UPDATE_MANAGERS_MAX));
  if (excess.length === 0) return owners;
  const joined = updaters.slice(0, excess.length + 1);
  const last = joined.at(-1);
  if (last === undefined) return owners;
  const fields = joined.reduce<FieldSet>((all, owner) => union(all, owner.fields), {});
  return [
    ...owners.filter((owner) => !joined.includes(owner)),
    { ...last, manager: "ancient-changes", subresource: "", fields },
  ];
}

export interface Applied {
  readonly object: Draft;
  readonly owners: readonly Ownership[];
}

/** Applies `config` to `live`. Throws 409 with the conflicting fields, unless `force` is set. */
export function apply(
  shape: StructShape,
  live: JsonObject,
  config: JsonObject,
  owners: readonly Ownership[],
  actor: Actor,
  force: boolean,
): Applied {
  const mine = fieldsSet(shape, appliedFields(config));
  const last = owners.find((owner) => isSame(owner, actor, "Apply"));
  const others = owners.filter((owner) => owner !== last);
  const merged = merge(shape, live, config) as JsonObject;
  let object = merged;
  if (last !== undefined && !isEmpty(last.fields)) {
    const metadata: FieldSet = { "f:metadata": { "f:name": {} } };
    const owned = others.reduce((all, owner) => union(all, owner.fields), union(mine, metadata));
    object = prune(shape, merged, last.fields, owned) as JsonObject;
  }
  const { changed, removed } = compare(shape, ownable(live), ownable(object));
  const conflicts = others
    .map((owner) => ({ owner, fields: intersection(owner.fields, changed) }))
    .filter(({ fields }) => !isEmpty(fields));
  if (conflicts.length > 0 && !force) throw conflictError(conflicts);

  const gone = union(changed, removed);
  const result: Ownership[] = others
    .map((owner) => ({ ...owner, fields: difference(owner.fields, gone) }))
    .filter((owner) => !isEmpty(owner.fields));
  if (!isEmpty(mine)) {
    const unchanged =
      last !== undefined && isEmpty(gone) && equal(last.fields, mine) && last.apiVersion === actor.apiVersion;
    result.push({ ...actor, operation: "Apply", time: unchanged ? last.time : actor.time, fields: mine });
  }
  return { object: object, owners: result };
}

function conflictError(conflicts: readonly { readonly owner: Ownership; readonly fields: FieldSet }[]): ApiError {
  const lines = conflicts.flatMap(({ owner, fields }) =>
    [...paths(fields)].map((path) => ({ manager: ownerText(owner), path })),
  );
  const [first] = lines;
  const managers = [...new Set(lines.map(({ manager }) => manager))].sort();
  const message =
    lines.length === 1 && first !== undefined
      ? `conflict with ${first.manager}: ${first.path}`
      : managers
          .flatMap((manager) => [
            `conflicts with ${manager}:`,
            ...lines.filter((line) => line.manager === manager).map(({ path }) => `- ${path}`),
          ])
          .join("\n");
  const count = lines.length === 1 ? "1 conflict" : `${lines.length} conflicts`;
  return new ApiError(409, "Conflict", `Apply failed with ${count}: ${message}`, {
    causes: lines.map(({ manager, path }) => ({
      reason: "FieldManagerConflict",
      message: `conflict with ${manager}`,
      field: path,
    })),
  });
}

function ownerText(owner: Ownership): string {
  const name = JSON.stringify(owner.manager);
  const via = owner.subresource === "" ? "" : ` with subresource ${JSON.stringify(owner.subresource)}`;
  return `${name}${via}${owner.operation === "Update" ? ` using ${owner.apiVersion}` : ""}`;
}
