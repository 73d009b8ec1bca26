import type { KubeObject } from "./contract.ts";

/** One change of one object. `after` is absent when it was deleted; `last` is then its final state, with the deletion's version. */
export interface Change {
  readonly resourceVersion: number;
  readonly before: KubeObject | undefined;
  readonly after: KubeObject | undefined;
  readonly last: KubeObject;
}

/** Maximum history length. A watch or paginated list that falls further behind gets 410 and must restart. */
const HISTORY_MAX = 2000;

/** The objects of one resource, with a history of recent changes for resuming watches and for consistent pagination. */
export class Collection {
  readonly #namespaces = new Map<string, Map<string, KubeObject>>();
  /** Sorted names, rebuilt on demand after an insert or delete. */
  readonly #sorted = new Map<string, readonly string[]>();
  #history: Change[] = [];
  #forgottenThrough: number;

  /** The history starts after `resourceVersion`. */
  constructor(resourceVersion: number) {
    this.#forgottenThrough = resourceVersion;
  }

  /** Changes up to this version are no longer in the history. */
  get forgottenThrough(): number {
    return this.#forgottenThrough;
  }

  get(namespace: string, name: string): KubeObject | undefined {
    return this.#namespaces.get(namespace)?.get(name);
  }

  /** Restores an object without recording a change. */
  load(namespace: string, name: string, object: KubeObject | undefined): void {
    let objects = this.#namespaces.get(namespace);
    if (object === undefined) {
      if (objects?.delete(name) !== true) return;
      if (objects.size === 0) this.#namespaces.delete(namespace);
      this.#sorted.delete(namespace);
      return;
    }
    if (objects === undefined) {
      objects = new Map();
      this.#namespaces.set(namespace, objects);
    }
    if (!objects.has(name)) this.#sorted.delete(namespace);
    objects.set(name, object);
  }

  /** Sets the oldest available version. Watches from earlier versions must restart. */
  forget(resourceVersion: number): void {
    this.#history = [];
    this.#forgottenThrough = resourceVersion;
  }

  record(change: Change): void {
    const { metadata } = change.last;
    this.load(metadata.namespace ?? "", metadata.name, change.after);
    this.#history.push(change);
    if (this.#history.length < 2 * HISTORY_MAX) return;
    // Drop half at once, so that the amortized cost per change is constant.
    this.#forgottenThrough = this.#history[HISTORY_MAX - 1]?.resourceVersion ?? this.#forgottenThrough;
    this.#history = this.#history.slice(HISTORY_MAX);
  }

  /** The changes after a version, oldest first. */
  since(resourceVersion: number): readonly Change[] {
    let low = 0;
    let high = this.#history.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#history[middle]?.resourceVersion ?? 0) <= resourceVersion) low = middle + 1;
      else high = middle;
    }
    return this.#history.slice(low);
  }

  /** Yields the current objects, sorted by namespace and name, optionally for one namespace. */
  *objects(namespace?: string): Iterable<KubeObject> {
    for (const each of namespace === undefined ? [...this.#namespaces.keys()].sort() : [namespace]) {
      const objects = this.#namespaces.get(each);
      if (objects === undefined) continue;
      for (const name of this.#names(each, objects)) {
        const object = objects.get(name);
        if (object !== undefined) yield object;
      }
    }
  }

  /** Returns the sorted objects as of a version, by undoing later changes. */
  objectsAt(resourceVersion: number, namespace?: string): Iterable<KubeObject> {
    const changes = this.since(resourceVersion);
    if (changes.length === 0) return this.objects(namespace);
    const then = new Map<string, KubeObject>();
    for (const object of this.objects(namespace)) then.set(orderKey(object), object);
    for (const change of [...changes].reverse()) {
      if (namespace !== undefined && change.last.metadata.namespace !== namespace) continue;
      if (change.before === undefined) then.delete(orderKey(change.last));
      else then.set(orderKey(change.last), change.before);
    }
    return [...then].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, object]) => object);
  }

  #names(namespace: string, objects: ReadonlyMap<string, KubeObject>): readonly string[] {
    let names = this.#sorted.get(namespace);
    if (names === undefined) {
      names = [...objects.keys()].sort();
      this.#sorted.set(namespace, names);
    }
    return names;
  }
}

/** Returns a sort key that matches the order of keys in etcd. */
export function orderKey(object: KubeObject): string {
  return `${object.metadata.namespace ?? ""}/${object.metadata.name}`;
}
