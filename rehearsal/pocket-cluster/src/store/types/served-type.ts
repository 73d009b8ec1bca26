import type { KubeObject, ResourceType } from "../contract.ts";
import type { JsonObject } from "../json.ts";
import type { KindRules } from "../kinds/rules.ts";
import type { Decoded } from "./decode.ts";
import type { StructShape } from "./shape.ts";

/** A served resource, with its storage and conversion details. */
export interface ServedType {
  readonly type: ResourceType;
  readonly shape: StructShape;
  /** Storage key, such as "apps/deployments". All versions of a resource share it. */
  readonly collection: string;
  /** True for a custom resource, which is stored as written and validated by its schema. */
  readonly custom: boolean;
  /** Decodes a request body to its stored form. Throws 400 if it is invalid. */
  readonly decode: (body: JsonObject) => Decoded;
  /** Converts a stored object to this version. */
  readonly view: (object: KubeObject) => KubeObject;
  readonly rules: KindRules;
  readonly storedApiVersion: string;
  /** Field paths for a custom resource's scale subresource. */
  readonly scale?: ScalePaths;
}

/** Field paths for the scale subresource, such as ".spec.replicas". */
export interface ScalePaths {
  readonly specReplicas: readonly string[];
  readonly statusReplicas: readonly string[];
  /** A LabelSelector (built-in types) or its text (custom resources). */
  readonly selector: readonly string[] | undefined;
}
