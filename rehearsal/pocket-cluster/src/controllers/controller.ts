import { createEventRecorder, resource } from "../objects/index.ts";
import type { EventRecorder, Resource } from "../objects/index.ts";
import { ApiError } from "../store/contract.ts";
import type { KubeObject, ObjectStore } from "../store/contract.ts";

/** Clock and timers, either real or simulated. */
export interface Timers {
  /** Wall time in ms since the epoch. */
  now(): number;
  /** Calls `action` once after `ms`, asynchronously even for 0. Returns a function that cancels the timer. */
  after(ms: number, action: () => void): () => void;
}

export interface ControllerContext {
  readonly store: ObjectStore;
  readonly timers: Timers;
  /** Reports a failed reconciliation. The queue retries it. */
  readonly report: (controller: string, key: string, error: unknown) => void;
  /** Returns typed access to the objects of one kind. */
  readonly objects: <T extends KubeObject>(apiVersion: string, kind: string) => Resource<T>;
  readonly events: (component: string) => EventRecorder;
}

/** Reconciles one key: reads the current state and takes one step. Returns the delay in ms until the next run. */
export type Reconcile = (namespace: string | undefined, name: string) => number | undefined;

export interface Queue {
  /** Queues an object for reconciliation. Duplicates are merged. */
  add(object: { readonly namespace?: string; readonly name: string }): void;
  stop(): void;
}

/** Maximum number of keys per event loop turn, so that API requests aren't starved. */
const KEYS_PER_TURN = 20;
const RETRY_FIRST_MS = 10;
const RETRY_MAX_MS = 60_000;

export function controllerContext(
  store: ObjectStore,
  timers: Timers,
  report: ControllerContext["report"],
  fieldManager = "kube-controller-manager",
): ControllerContext {
  return {
    store,
    timers,
    report,
    objects: (apiVersion, kind) => resource(store, apiVersion, kind, fieldManager),
    events: (component) => createEventRecorder(store, timers, { component, fieldManager }),
  };
}

/** A work queue that merges duplicate keys and retries failures with backoff. */
export function createQueue(name: string, { timers, report }: ControllerContext, reconcile: Reconcile): Queue {
  const waiting = new Set<string>();
  const delayed = new Map<string, { readonly at: number; readonly cancel: () => void }>();
  const failures = new Map<string, number>();
  let cancelTurn: (() => void) | undefined;
  let stopped = false;

  const add = (key: string): void => {
    if (stopped) return;
    waiting.add(key);
    cancelTurn ??= timers.after(0, turn);
  };
  const addLater = (key: string, ms: number): void => {
    const at = timers.now() + ms;
    const before = delayed.get(key);
    if (before !== undefined && before.at <= at) return;
    before?.cancel();
    const cancel = timers.after(ms, () => {
      delayed.delete(key);
      add(key);
    });
    delayed.set(key, { at, cancel });
  };
  const turn = (): void => {
    cancelTurn = undefined;
    for (const key of [...waiting].slice(0, KEYS_PER_TURN)) {
      waiting.delete(key);
      processKey(key);
    }
    if (waiting.size > 0 && !stopped) cancelTurn ??= timers.after(0, turn);
  };
  const processKey = (key: string): void => {
    const slash = key.indexOf("/");
    const namespace = slash === 0 ? undefined : key.slice(0, slash);
    try {
      const againMs = reconcile(namespace, key.slice(slash + 1));
      failures.delete(key);
      if (againMs !== undefined) addLater(key, againMs);
    } catch (error) {
      const count = (failures.get(key) ?? 0) + 1;
      failures.set(key, count);
      // Conflicts are expected, and the retry resolves them.
      if (!(error instanceof ApiError && error.reason === "Conflict")) report(name, key, error);
      addLater(key, Math.min(RETRY_FIRST_MS * 2 ** Math.min(count - 1, 20), RETRY_MAX_MS));
    }
  };

  return {
    add: ({ namespace, name }) => add(`${namespace ?? ""}/${name}`),
    stop: () => {
      stopped = true;
      cancelTurn?.();
      for (const { cancel } of delayed.values()) cancel();
    },
  };
}

/** A running controller. */
export interface Controller {
  stop(): void;
}

export function controller(queue: Queue, watches: readonly (() => void)[]): Controller {
  return {
    stop: () => {
      for (const stop of watches) stop();
      queue.stop();
    },
  };
}
