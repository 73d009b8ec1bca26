import type { KubeObject } from "../store/index.ts";

/** Stored objects are immutable, so their JSON is cached for all responses and watches. */
const encoded = new WeakMap<KubeObject, string>();

/** Encodes an object as JSON with `kind` and `apiVersion` first, as Kubernetes does. */
export function encodeObject(object: KubeObject): string {
  let json = encoded.get(object);
  if (json === undefined) {
    const { kind, apiVersion, ...rest } = object;
    json = JSON.stringify({ kind, apiVersion, ...rest });
    encoded.set(object, json);
  }
  return json;
}

/** Encodes a list item of a built-in type, without `kind` and `apiVersion`. */
export function encodeItem(object: KubeObject): string {
  const head = `{"kind":${JSON.stringify(object.kind)},"apiVersion":${JSON.stringify(object.apiVersion)},`;
  return `{${encodeObject(object).slice(head.length)}`;
}
