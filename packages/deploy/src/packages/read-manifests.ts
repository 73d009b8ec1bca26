import { checkPackageObject, formatPath, readDocuments } from "@holdfast/fleet";
import type { SourcePosition } from "@holdfast/fleet/base";
import type { Manifest } from "@holdfast/fleet/cluster-objects";

/** An invalid manifest, with its location. */
export class ManifestError extends Error {
  override readonly name = "ManifestError";
  readonly at: SourcePosition | undefined;
  constructor(message: string, at: SourcePosition | undefined) {
    super(message);
    this.at = at;
  }
}

/** Parses YAML or JSON documents into objects, and flattens lists. Throws a ManifestError. */
export function readManifests(text: string, file: string): readonly Manifest[] {
  const documents = readDocuments(text, file);
  if (!documents.ok) {
    const [problem] = documents.error;
    throw new ManifestError(problem?.message ?? "it can't be read", problem?.at);
  }
  return documents.value.flatMap((document) =>
    objectsIn(document.data, [], (path, message) => {
      throw new ManifestError(message, document.positionOf(path));
    }),
  );
}

type Path = readonly (string | number)[];
type Refuse = (path: Path, message: string) => never;

function objectsIn(value: unknown, path: Path, refuse: Refuse): readonly Manifest[] {
  if (value === null) return [];
  if (!isMap(value)) return refuse(path, "this isn't a Kubernetes object");
  const { kind, apiVersion, metadata, items } = value;
  if (typeof kind !== "string" || typeof apiVersion !== "string" || kind === "" || apiVersion === "")
    return refuse(path, "an object has no apiVersion or no kind");
  const name = isMap(metadata) ? metadata["name"] : undefined;
  if (kind.endsWith("List") && name === undefined && Array.isArray(items ?? [])) {
    // Items of a typed list, such as a ConfigMapList, may omit their kind.
    const type = kind === "List" ? {} : { apiVersion, kind: kind.slice(0, -"List".length) };
    return ((items ?? []) as readonly unknown[]).flatMap((item, index) =>
      objectsIn(isMap(item) ? { ...type, ...item } : item, [...path, "items", index], refuse),
    );
  }
  if (typeof name !== "string" || name === "")
    return refuse(
      path,
      `a ${kind} has no metadata.name; holdfast tracks objects by name, so generateName can't be used`,
    );
  const checked = checkPackageObject(value as Manifest);
  if (checked.ok) return [checked.value];
  const { path: field, message } = checked.error;
  return refuse([...path, ...field], `${kind} ${name}: ${formatPath(field)}: ${message}`);
}

function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
