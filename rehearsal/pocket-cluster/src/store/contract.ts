/**
 * Interface of the object store, for the API server, the controllers and the simulator. It is synchronous and has no I/O: time, randomness and
 * persistence are injected. Its behaviour follows the Kubernetes API and the recorded transcripts.
 */

/** A Kubernetes object as JSON. Objects that leave the store are frozen: copy before changing. */
export interface KubeObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: ObjectMeta;
  readonly [field: string]: unknown;
}

export interface ObjectMeta {
  readonly name: string;
  readonly namespace?: string;
  readonly uid: string;
  readonly resourceVersion: string;
  readonly generation?: number;
  readonly creationTimestamp: string;
  readonly deletionTimestamp?: string;
  readonly deletionGracePeriodSeconds?: number;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly ownerReferences?: readonly OwnerReference[];
  readonly finalizers?: readonly string[];
  readonly managedFields?: readonly unknown[];
  readonly [field: string]: unknown;
}

export interface OwnerReference {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
  readonly controller?: boolean;
  readonly blockOwnerDeletion?: boolean;
}

/** One served resource (a row of discovery): `{ group: "apps", version: "v1", resource: "deployments", kind: "Deployment", ... }`. */
export interface ResourceType {
  /** "" is the core group. */
  readonly group: string;
  readonly version: string;
  /** Plural, lower case. */
  readonly resource: string;
  readonly singular: string;
  readonly kind: string;
  readonly namespaced: boolean;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly subresources: readonly ("status" | "scale" | "log" | "eviction" | "finalize" | "binding" | "token")[];
  readonly verbs: readonly string[];
}

/** Identifies an object. */
export interface ObjectKey {
  readonly type: ResourceType;
  readonly namespace?: string;
  readonly name: string;
}

/** An API error, with the code, reason, message and details of the `Status` that Kubernetes returns. */
export class ApiError extends Error {
  readonly code: number;
  readonly reason: string;
  readonly details: Readonly<Record<string, unknown>> | undefined;
  /** For a 410 on a list: a token that continues the list without a consistency guarantee. */
  readonly continueToken: string | undefined;
  constructor(
    code: number,
    reason: string,
    message: string,
    details?: Readonly<Record<string, unknown>>,
    continueToken?: string,
  ) {
    super(message);
    this.name = "ApiError";
    this.code = code;
    this.reason = reason;
    this.details = details;
    this.continueToken = continueToken;
  }
}

export interface WriteOptions {
  readonly dryRun?: boolean;
  readonly fieldManager?: string;
  readonly fieldValidation?: "Ignore" | "Warn" | "Strict";
  readonly subresource?: "status" | "scale" | "finalize";
}

/** Result of a write; `warnings` become `Warning: 299 - "..."` headers. */
export interface WriteResult {
  readonly object: KubeObject;
  readonly created: boolean;
  readonly warnings: readonly string[];
}

export type PatchType = "json" | "merge" | "strategic" | "apply";

export interface ListOptions {
  readonly namespace?: string;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
  readonly limit?: number;
  readonly continue?: string;
}

export interface ListResult {
  readonly items: readonly KubeObject[];
  readonly resourceVersion: string;
  readonly continue?: string;
  readonly remainingItemCount?: number;
}

export interface WatchEvent {
  readonly type: "ADDED" | "MODIFIED" | "DELETED" | "BOOKMARK" | "ERROR";
  readonly object: unknown;
}

export interface WatchOptions {
  readonly namespace?: string;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
  /** Watch for changes after this version. If omitted, the watch starts with an ADDED event for each existing object. */
  readonly resourceVersion?: string;
  readonly allowWatchBookmarks?: boolean;
}

export interface DeleteOptions {
  readonly dryRun?: boolean;
  readonly gracePeriodSeconds?: number;
  readonly propagationPolicy?: "Orphan" | "Background" | "Foreground";
  readonly preconditions?: { readonly uid?: string; readonly resourceVersion?: string };
}

export interface Environment {
  /** Wall time in ms since the epoch. */
  readonly now: () => number;
  /** Uniform in [0, 1). Used for UIDs and generated names. */
  readonly random: () => number;
  /** First three bytes of the cluster IPs that Services get, for example "127.21.2". Defaults to "10.96.0". */
  readonly servicePrefix?: string;
}

/**
 * One change in the journal. `object` is undefined for a deletion. Append each entry before responding. Replaying the
 * entries restores the store.
 */
export interface JournalEntry {
  readonly resourceVersion: number;
  /** `group/resource/namespace/name`. */
  readonly key: string;
  readonly object?: KubeObject;
}

export interface ObjectStore {
  /** Every type served, built in and from CustomResourceDefinitions. */
  types(): readonly ResourceType[];
  findType(group: string, version: string, resource: string): ResourceType | undefined;
  findKind(apiVersion: string, kind: string): ResourceType | undefined;

  /** The methods below throw `ApiError`. `namespace` and `name` come from the path. */
  get(key: ObjectKey): KubeObject;
  list(type: ResourceType, options?: ListOptions): ListResult;
  create(type: ResourceType, namespace: string | undefined, body: unknown, options?: WriteOptions): WriteResult;
  update(key: ObjectKey, body: unknown, options?: WriteOptions): WriteResult;
  /** For `apply`, `body` is the applied object and `force` takes ownership of conflicting fields. */
  patch(
    key: ObjectKey,
    type: PatchType,
    body: unknown,
    options?: WriteOptions & { readonly force?: boolean },
  ): WriteResult;
  /** Returns the object while finalizers or a grace period delay its deletion, otherwise undefined. */
  delete(key: ObjectKey, options?: DeleteOptions): KubeObject | undefined;
  /** The `scale` subresource as autoscaling/v1 Scale. */
  getScale(key: ObjectKey): KubeObject;

  /** Calls `listener` synchronously after each change; the returned function ends the watch. */
  watch(type: ResourceType, options: WatchOptions, listener: (event: WatchEvent) => void): () => void;
  /** The newest resource version. */
  resourceVersion(): string;
  /** Called with every change before the write returns. */
  onJournal(listener: (entry: JournalEntry) => void): void;
  /** All current objects, for a snapshot. */
  snapshot(): { readonly resourceVersion: number; readonly entries: readonly JournalEntry[] };
}
