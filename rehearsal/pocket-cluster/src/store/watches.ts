import type { Change } from "./collection.ts";
import type { KubeObject, WatchEvent } from "./contract.ts";

/** The filter of one watch. */
export interface Watcher {
  readonly namespace: string | undefined;
  readonly matches: (object: KubeObject) => boolean;
  /** Converts an object to the watched API version. */
  readonly view: (object: KubeObject) => KubeObject;
  readonly listener: (event: WatchEvent) => void;
  /** Changes up to this version were already delivered. */
  readonly from: number;
}

/** Converts a change to a watch event. An object that stops matching the selector is DELETED, with its last matching state and the new resource version. */
export function eventFor(watcher: Watcher, change: Change): WatchEvent | undefined {
  if (watcher.namespace !== undefined && change.last.metadata.namespace !== watcher.namespace) return undefined;
  const before = change.before !== undefined && watcher.matches(change.before) ? change.before : undefined;
  const after = change.after !== undefined && watcher.matches(change.after) ? change.after : undefined;
  if (after !== undefined) {
    return { type: before === undefined ? "ADDED" : "MODIFIED", object: watcher.view(after) };
  }
  if (before === undefined) return undefined;
  const object =
    change.after === undefined && watcher.matches(change.last)
      ? change.last
      : atVersion(before, change.resourceVersion);
  return { type: "DELETED", object: watcher.view(object) };
}

function atVersion(object: KubeObject, resourceVersion: number): KubeObject {
  const metadata = Object.freeze({ ...object.metadata, resourceVersion: String(resourceVersion) });
  return Object.freeze({ ...object, metadata });
}

/**
 * Delivers changes to watches in order. If a listener writes or starts a watch, the resulting events wait until all watches have received the current
 * one.
 */
export class Watches {
  readonly #byCollection = new Map<string, Set<Watcher>>();
  readonly #waiting: (() => void)[] = [];
  #notifying = false;

  /** Starts a watch, and delivers `initial` first. */
  add(collection: string, watcher: Watcher, initial: readonly WatchEvent[]): () => void {
    let watchers = this.#byCollection.get(collection);
    if (watchers === undefined) {
      watchers = new Set();
      this.#byCollection.set(collection, watchers);
    }
    const all = watchers;
    all.add(watcher);
    this.#notify(() => {
      for (const event of initial) if (all.has(watcher)) watcher.listener(event);
    });
    return () => void all.delete(watcher);
  }

  /** Ends every watch of a collection that is no longer served. */
  clear(collection: string): void {
    this.#byCollection.get(collection)?.clear();
  }

  notify(collection: string, change: Change): void {
    const watchers = this.#byCollection.get(collection);
    if (watchers === undefined || watchers.size === 0) return;
    this.#notify(() => {
      for (const watcher of [...watchers]) {
        if (change.resourceVersion <= watcher.from || !watchers.has(watcher)) continue;
        const event = eventFor(watcher, change);
        if (event !== undefined) watcher.listener(event);
      }
    });
  }

  #notify(task: () => void): void {
    this.#waiting.push(task);
    if (this.#notifying) return;
    this.#notifying = true;
    try {
      for (let next = this.#waiting.shift(); next !== undefined; next = this.#waiting.shift()) next();
    } finally {
      this.#notifying = false;
    }
  }
}
