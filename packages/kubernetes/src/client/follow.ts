import type { IncomingMessage } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { ClusterError } from "../port/index.ts";
import type { KubernetesObject, ListQuery } from "../port/index.ts";
import type { ApiClient } from "./api-client.ts";
import { listAll, selectors } from "./list.ts";

interface FollowOptions {
  readonly client: ApiClient;
  /** Resolves the collection's path. Called again after errors, because the kind may have been defined since. */
  readonly path: () => Promise<string>;
  readonly query: ListQuery;
  readonly onChange: (objects: readonly KubernetesObject[]) => void;
  readonly onError: (error: ClusterError) => void;
  readonly signal: AbortSignal;
}

/** Server-side timeout of a watch. The server sends a bookmark before it closes the watch. */
const WATCH_SECONDS = 300;
/** Servers send a bookmark every minute. A watch that is idle for longer may be dead, so it is reopened. */
const SILENCE_MS = 90_000;
const FIRST_PAUSE_MS = 100;
const LONGEST_PAUSE_MS = 5_000;
/** A watch that lasts this long resets the backoff. */
const LASTING_MS = 1_000;

/**
 * Lists objects, then watches them. Resumes from the last resource version, and lists again if that version has expired.
 * https://kubernetes.io/docs/reference/using-api/api-concepts/#efficient-detection-of-changes
 */
export async function follow(options: FollowOptions): Promise<void> {
  const { signal, onError } = options;
  const known = new KnownObjects(options.onChange);
  const aborted = (): boolean => signal.aborted;
  let version: string | undefined;
  let failures = 0;
  while (!aborted()) {
    const began = performance.now();
    try {
      version = await followFrom(version, options, known);
    } catch (error) {
      if (aborted()) return;
      // An error from onChange is a bug in the caller, so don't retry.
      if (!(error instanceof ClusterError)) throw error;
      // Unless the server was unreachable, the resource version may have caused the error.
      if (error.code !== "unreachable" && error.code !== "timeout") version = undefined;
      onError(error);
    }
    failures = performance.now() - began > LASTING_MS ? 0 : failures + 1;
    await pause(failures, signal);
  }
}

/** Runs one watch, after a list if there is no resource version. Returns the version to resume from. */
async function followFrom(
  version: string | undefined,
  options: FollowOptions,
  known: KnownObjects,
): Promise<string | undefined> {
  const { client, query, signal } = options;
  const path = await options.path();
  if (version !== undefined) return watch(options, path, version, known);
  const list = await listAll(client, path, query, signal);
  known.replaceAll(list.objects);
  return watch(options, path, list.resourceVersion, known);
}

/** Exponential backoff with jitter, so that watchers don't all reconnect at once. */
async function pause(failures: number, signal: AbortSignal): Promise<void> {
  const longest = Math.min(LONGEST_PAUSE_MS, FIRST_PAUSE_MS * 2 ** failures);
  await sleep(longest * (0.5 + Math.random() / 2), undefined, { signal }).catch(() => undefined);
}

/** Reads events until the watch ends. Returns the version to resume from, or undefined if a new list is needed. */
async function watch(
  { client, query, signal }: FollowOptions,
  path: string,
  from: string,
  known: KnownObjects,
): Promise<string | undefined> {
  const silence = new AbortController();
  const response = await openWatch();
  let timer = setTimeout(() => silence.abort(), SILENCE_MS);
  let version: string | undefined = from;
  try {
    for await (const lines of jsonLines(response)) {
      clearTimeout(timer);
      timer = setTimeout(() => silence.abort(), SILENCE_MS);
      version = known.change(lines as readonly WatchEvent[], query, version);
      if (version === undefined) return undefined;
    }
  } catch (error) {
    signal.throwIfAborted();
    // A broken connection loses no events, because the next watch resumes from the last version.
    if (!isBrokenStream(error, silence.signal)) throw error;
  } finally {
    clearTimeout(timer);
    response.destroy();
  }
  return version;

  async function openWatch(): Promise<IncomingMessage> {
    const parameters = new URLSearchParams({
      watch: "1",
      resourceVersion: from,
      allowWatchBookmarks: "true",
      timeoutSeconds: String(Math.round(WATCH_SECONDS * (0.75 + Math.random() / 2))),
      ...selectors(query),
    });
    return client.stream({
      method: "GET",
      path: `${path}?${parameters.toString()}`,
      operation: `watch ${query.kind}s`,
      signal: AbortSignal.any([signal, silence.signal]),
    });
  }
}

function isBrokenStream(error: unknown, silence: AbortSignal): boolean {
  const code = (error as NodeJS.ErrnoException).code;
  return (
    silence.aborted || (code !== undefined && ["ECONNRESET", "EPIPE", "ERR_STREAM_PREMATURE_CLOSE"].includes(code))
  );
}

/** Parses the complete lines of each chunk together, so that a burst of events causes one notification. */
async function* jsonLines(response: IncomingMessage): AsyncGenerator<readonly unknown[]> {
  response.setEncoding("utf8");
  let rest = "";
  for await (const piece of response as AsyncIterable<string>) {
    const lines = (rest + piece).split("\n");
    rest = lines.pop() ?? "";
    const whole = lines.filter((line) => line !== "");
    if (whole.length > 0) yield whole.map(parse);
  }
}

function parse(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch (cause) {
    throw new ClusterError("unreachable", "watch: the server sent invalid JSON", { cause });
  }
}

interface WatchEvent {
  readonly type: "ADDED" | "MODIFIED" | "DELETED" | "BOOKMARK" | "ERROR";
  readonly object: KubernetesObject & { readonly code?: number; readonly message?: string };
}

/** Holds the current objects, and reports them after each change. */
class KnownObjects {
  readonly #objects = new Map<string, KubernetesObject>();
  readonly #onChange: (objects: readonly KubernetesObject[]) => void;

  constructor(onChange: (objects: readonly KubernetesObject[]) => void) {
    this.#onChange = onChange;
  }

  replaceAll(objects: readonly KubernetesObject[]): void {
    this.#objects.clear();
    for (const object of objects) this.#objects.set(nameOf(object), object);
    this.#notify();
  }

  /** Applies events and returns the new resource version, or undefined if `version` has expired. */
  change(events: readonly WatchEvent[], { apiVersion, kind }: ListQuery, version: string): string | undefined {
    let latest = version;
    let changed = false;
    for (const { type, object } of events) {
      if (type === "ERROR") {
        if (object.code === 410) return undefined;
        throw new ClusterError("unreachable", `watch ${kind}s: ${object.message ?? "the server reports an error"}`);
      }
      latest = object.metadata.resourceVersion ?? latest;
      if (type === "BOOKMARK") continue;
      changed = true;
      if (type === "DELETED") this.#objects.delete(nameOf(object));
      else this.#objects.set(nameOf(object), { ...object, apiVersion, kind });
    }
    if (changed) this.#notify();
    return latest;
  }

  #notify(): void {
    this.#onChange([...this.#objects.values()]);
  }
}

function nameOf({ metadata }: KubernetesObject): string {
  return `${metadata.namespace ?? ""}/${metadata.name}`;
}
