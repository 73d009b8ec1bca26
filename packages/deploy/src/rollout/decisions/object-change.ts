import { maskArguments, maskSecrets } from "@holdfast/fleet";
import { referenceTo, stemOf } from "@holdfast/fleet/cluster-objects";
import type { Manifest, ObjectReference } from "@holdfast/fleet/cluster-objects";
import { fieldChanges } from "./field-changes.ts";
import type { FieldChange, PathStep } from "./field-changes.ts";
import { otherOwner } from "./field-owner.ts";
import type { FieldOwner } from "./field-owner.ts";
import { replacementOf } from "./replacement.ts";

/** One object that differs from the fleet file. */
export interface ObjectChange {
  readonly reference: ObjectReference;
  /** `replace`: it can't be changed in place, so it is deleted and created again. `refused`: the server doesn't accept it. */
  readonly action: "create" | "change" | "replace" | "delete" | "refused";
  /** Changed fields, for the action `change`. */
  readonly fields: readonly ShownField[];
  /** True if the pods of this workload are replaced. */
  readonly restarts: boolean;
  /** For `replace` and `refused`: the reason, and what to do about it. */
  readonly reason?: string;
}

/** A changed field for display or for other programs. Never contains the value of a secret. */
export interface ShownField {
  /** For example `spec.template.spec.containers[web].image`. */
  readonly path: string;
  /** The last step of the path that has a name, for example `image`. */
  readonly name: string;
  readonly from?: unknown;
  readonly to?: unknown;
  /** Drift: the value was set by another field manager, and applying reverts it. */
  readonly setBy?: FieldOwner;
}

/** Returns the change that applying would make, or undefined if there is none. `preview` is the result of a dry run. */
export function changeOf(live: Manifest | undefined, preview: Manifest, self: string): ObjectChange | undefined {
  const reference = referenceTo(preview);
  if (live === undefined) return { reference, action: "create", fields: [], restarts: false };
  const fields = fieldChanges(live, preview);
  if (fields.length === 0) return undefined;
  return {
    reference,
    action: "change",
    fields: fields.map((field) => show(field, live, self)),
    restarts: isWorkload(live) && fields.some(({ path: [first, second] }) => first === "spec" && second === "template"),
  };
}

/** True if the desired ConfigMap replaces this one. The name ends with a digest of the content, so a changed configuration is a new object. */
export function isEarlierContent(live: Manifest, desired: Manifest): boolean {
  const [from, to] = [live.metadata, desired.metadata];
  return (
    [live, desired].every(({ kind }) => kind === "ConfigMap") &&
    from.namespace === to.namespace &&
    stemOf(from.name) !== from.name &&
    stemOf(from.name) === stemOf(to.name)
  );
}

/** Returns the change for an object that the API server refused in a dry run. */
export function refusedChange(live: Manifest | undefined, desired: Manifest, message: string): ObjectChange {
  const reference = referenceTo(desired);
  const replacement = live === undefined ? undefined : replacementOf(reference, message);
  if (replacement === undefined) return { reference, action: "refused", fields: [], restarts: false, reason: message };
  const { reason, isPossible } = replacement;
  return { reference, action: isPossible ? "replace" : "refused", fields: [], restarts: isWorkload(desired), reason };
}

function isWorkload({ apiVersion }: Manifest): boolean {
  return apiVersion.startsWith("apps/");
}

function show({ path, from, to }: FieldChange, live: Manifest, self: string): ShownField {
  const setBy = from === undefined ? undefined : otherOwner(live, path, self);
  const hides = live.kind === "Secret" && ["data", "stringData", "binaryData"].some((key) => key === path[0]);
  const name = path.map(nameOf).findLast((step) => step !== "value") ?? "";
  const shown = (value: unknown): unknown => (hides ? HIDDEN : withoutSecrets(value, name));
  return {
    path: path.map(textOf).join("").replace(/^\./, ""),
    name,
    ...(from !== undefined && { from: shown(from) }),
    ...(to !== undefined && { to: shown(to) }),
    ...(setBy && { setBy }),
  };
}

const HIDDEN = "***";

/** Hides values that may be secrets. For example, an environment variable may contain a password. */
function withoutSecrets(value: unknown, name: string): unknown {
  if (typeof value === "string") return maskSecrets(`${name}: ${value}`).slice(name.length + 2);
  if (Array.isArray(value)) {
    const isCommandLine = value.every((item) => typeof item === "string");
    return (isCommandLine ? maskArguments(value) : value).map((item) => withoutSecrets(item, name));
  }
  if (typeof value !== "object" || value === null) return value;
  const own = (value as { readonly name?: unknown }).name;
  const entries = Object.entries(value).map(([key, inner]) => {
    return [key, withoutSecrets(inner, key === "value" && typeof own === "string" ? own : key)] as const;
  });
  return Object.fromEntries(entries);
}

function nameOf(step: PathStep): string {
  return typeof step === "string" ? step : step.label;
}

function textOf(step: PathStep): string {
  if (typeof step !== "string") return `[${step.label}]`;
  // Keys of labels and annotations may contain dots.
  return step.includes(".") ? `[${step}]` : `.${step}`;
}
