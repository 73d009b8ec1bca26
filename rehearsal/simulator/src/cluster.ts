import { ClusterError, clusterErrorCode } from "@holdfast/kubernetes";
import type {
  AccessRequest,
  AdministeredCluster,
  KubernetesObject,
  ListQuery,
  Manifest,
  ObjectReference,
  PodLogQuery,
  ServerReport,
} from "@holdfast/kubernetes";
import { ApiError, createStore } from "@holdfast/pocket-cluster/store";
import type { Environment, ObjectKey, ObjectStore, ResourceType } from "@holdfast/pocket-cluster/store";

/** An in-memory Kubernetes cluster: the object store of pocket-cluster, without controllers, behind a connection that can fail. */
export class SimulatedCluster implements AdministeredCluster {
  /** Direct access to the objects, for tests that act as a Kubernetes controller or another client. */
  readonly store: ObjectStore;
  /** Version and health that the API server reports. */
  about: ServerReport = { version: "v1.34.2", failing: [], clock: { offsetMs: 0, errorMs: 500 } };
  /** Kinds that the caller has no permission for. */
  readonly forbidden = new Set<string>();
  readonly #onReachable = new Set<() => void>();
  #reachable = true;

  constructor(environment: Environment) {
    this.store = createStore(environment);
  }

  get reachable(): boolean {
    return this.#reachable;
  }

  /** Simulates an outage. Requests fail and watches receive nothing; afterwards watches receive the current state. */
  set reachable(reachable: boolean) {
    this.#reachable = reachable;
    for (const listener of [...this.#onReachable]) listener();
  }

  apply(manifest: Manifest, signal?: AbortSignal): Promise<KubernetesObject> {
    return this.#apply(manifest, false, signal);
  }

  applyDryRun(manifest: Manifest, signal?: AbortSignal): Promise<KubernetesObject> {
    return this.#apply(manifest, true, signal);
  }

  #apply(manifest: Manifest, dryRun: boolean, signal: AbortSignal | undefined): Promise<KubernetesObject> {
    return this.#ask(signal, () => {
      const options = { fieldManager: "holdfast", force: true, fieldValidation: "Strict", dryRun } as const;
      return this.store.patch(this.#key(manifest), "apply", manifest, options).object;
    });
  }

  get(reference: ObjectReference, signal?: AbortSignal): Promise<KubernetesObject | undefined> {
    return this.#ask(signal, () => {
      const key = this.#keyOf(reference);
      try {
        return this.store.get(key);
      } catch (error) {
        if (error instanceof ApiError && error.code === 404) return undefined;
        throw error;
      }
    });
  }

  list(query: ListQuery, signal?: AbortSignal): Promise<readonly KubernetesObject[]> {
    return this.#ask(signal, () => this.#list(query));
  }

  create(manifest: Manifest, signal?: AbortSignal): Promise<KubernetesObject> {
    return this.#ask(signal, () => {
      const { type, namespace } = this.#key(manifest);
      return this.store.create(type, namespace, manifest, { fieldManager: "holdfast" }).object;
    });
  }

  replace(manifest: Manifest, signal?: AbortSignal): Promise<KubernetesObject> {
    return this.#ask(signal, () => {
      return this.store.update(this.#key(manifest), manifest, { fieldManager: "holdfast" }).object;
    });
  }

  delete(reference: ObjectReference, signal?: AbortSignal): Promise<void> {
    return this.#delete(reference, "Background", signal);
  }

  deleteWithoutDependents(reference: ObjectReference, signal?: AbortSignal): Promise<void> {
    return this.#delete(reference, "Orphan", signal);
  }

  /** Always empty, because no pods run in this cluster. */
  async podLog({ namespace, pod }: PodLogQuery, signal?: AbortSignal): Promise<string> {
    const found = await this.get({ apiVersion: "v1", kind: "Pod", namespace, name: pod }, signal);
    if (found === undefined) throw new ClusterError("not-found", `pods "${pod}" not found`);
    return "";
  }

  #delete(
    reference: ObjectReference,
    propagationPolicy: "Background" | "Orphan",
    signal: AbortSignal | undefined,
  ): Promise<void> {
    return this.#ask(signal, () => {
      const key = this.#keyOf(reference);
      try {
        this.store.delete(key, { propagationPolicy });
      } catch (error) {
        if (!(error instanceof ApiError && error.code === 404)) throw error;
      }
    });
  }

  report(signal?: AbortSignal): Promise<ServerReport> {
    return this.#ask(signal, () => this.about);
  }

  may({ kind }: AccessRequest, signal?: AbortSignal): Promise<boolean> {
    return this.#ask(signal, () => (kind === "*" ? this.forbidden.size === 0 : !this.forbidden.has(kind)));
  }

  async follow(
    query: ListQuery,
    onChange: (objects: readonly KubernetesObject[]) => void,
    signal: AbortSignal,
    onError: (error: ClusterError) => void = () => undefined,
  ): Promise<void> {
    if (signal.aborted) return;
    const notify = (): void => {
      if (!this.#reachable) onError(unreachable());
      else onChange(this.#list(query));
    };
    const type = await this.#ask(signal, () => this.#type(query.apiVersion, query.kind));
    // Watch only changes after this resource version, because the callback receives the list first.
    const options = { ...selection(query), resourceVersion: this.store.resourceVersion() };
    notify();
    const unwatch = this.store.watch(type, options, () => {
      // Deliver events after the write has returned, as a real API server does.
      if (this.#reachable) queueMicrotask(() => signal.aborted || notify());
    });
    this.#onReachable.add(notify);
    await new Promise<void>((resolve) => {
      signal.addEventListener("abort", () => resolve(), { once: true });
    });
    this.#onReachable.delete(notify);
    unwatch();
  }

  async #ask<T>(signal: AbortSignal | undefined, act: () => T): Promise<T> {
    // Always respond asynchronously, as a real API server does.
    await Promise.resolve();
    signal?.throwIfAborted();
    if (!this.#reachable) throw unreachable();
    try {
      return act();
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      throw new ClusterError(clusterErrorCode(error.code, error.message), error.message, { cause: error });
    }
  }

  #list(query: ListQuery): readonly KubernetesObject[] {
    return this.store.list(this.#type(query.apiVersion, query.kind), selection(query)).items;
  }

  #key({ apiVersion, kind, metadata: { name, namespace } }: Manifest): ObjectKey {
    return this.#keyOf({ apiVersion, kind, name, ...(namespace === undefined ? {} : { namespace }) });
  }

  #keyOf({ apiVersion, kind, namespace, name }: ObjectReference): ObjectKey {
    const type = this.#type(apiVersion, kind);
    if (type.namespaced && namespace === undefined)
      throw new ClusterError("invalid", `${kind} ${name} needs a namespace`);
    return { type, name, ...(type.namespaced && namespace !== undefined ? { namespace } : {}) };
  }

  #type(apiVersion: string, kind: string): ResourceType {
    if (this.forbidden.has(kind)) throw new ClusterError("refused", `User "test" cannot get resource ${kind}`);
    const type = this.store.findKind(apiVersion, kind);
    if (type !== undefined) return type;
    throw new ClusterError("unknown-kind", `the server does not know the kind ${kind} of ${apiVersion}`);
  }
}

function unreachable(): ClusterError {
  return new ClusterError("unreachable", "the simulated cluster cannot be reached");
}

function selection({ namespace, labelSelector, fieldSelector }: ListQuery) {
  return {
    ...(namespace === undefined ? {} : { namespace }),
    ...(labelSelector === undefined ? {} : { labelSelector }),
    ...(fieldSelector === undefined ? {} : { fieldSelector }),
  };
}
