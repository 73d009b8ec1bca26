import { unlessAborted } from "@holdfast/fleet/base";
import { ClusterError } from "../port/index.ts";
import type { ApiClient } from "./api-client.ts";

/** How a kind is addressed: `/apis/apps/v1/namespaces/<namespace>/deployments`. */
export interface Resource {
  readonly plural: string;
  readonly namespaced: boolean;
}

interface ResourceList {
  readonly resources: readonly { readonly name: string; readonly kind: string; readonly namespaced: boolean }[];
}

/** A pending discovery request, and the number of callers that wait for it. */
interface Question {
  readonly answer: Promise<ReadonlyMap<string, Resource>>;
  readonly stop: AbortController;
  waiting: number;
}

/**
 * Resolves kinds to resource paths, cached per group version. Unknown kinds are looked up again, because a custom resource may be defined at any time.
 * https://kubernetes.io/docs/concepts/overview/kubernetes-api/#discovery-api
 */
export class Discovery {
  readonly #client: ApiClient;
  readonly #groups = new Map<string, ReadonlyMap<string, Resource>>();
  readonly #pending = new Map<string, Question>();

  constructor(client: ApiClient) {
    this.#client = client;
  }

  async find(apiVersion: string, kind: string, signal?: AbortSignal): Promise<Resource> {
    const resource = this.#groups.get(apiVersion)?.get(kind) ?? (await this.#group(apiVersion, signal)).get(kind);
    if (resource === undefined) throw unknownKind(apiVersion, kind);
    return resource;
  }

  /** Concurrent callers share one request. It is aborted only when the last caller gives up, so that a hung request doesn't block later callers. */
  async #group(apiVersion: string, signal: AbortSignal | undefined): Promise<ReadonlyMap<string, Resource>> {
    const question = this.#pending.get(apiVersion) ?? this.#begin(apiVersion);
    question.waiting += 1;
    try {
      return await unlessAborted(question.answer, signal);
    } finally {
      question.waiting -= 1;
      if (question.waiting === 0 && this.#pending.get(apiVersion) === question) {
        this.#pending.delete(apiVersion);
        question.stop.abort();
      }
    }
  }

  #begin(apiVersion: string): Question {
    const stop = new AbortController();
    const answer = this.#ask(apiVersion, stop.signal);
    const question: Question = { answer, stop, waiting: 0 };
    this.#pending.set(apiVersion, question);
    const settle = (): void => {
      if (this.#pending.get(apiVersion) === question) this.#pending.delete(apiVersion);
    };
    // Avoid an unhandled rejection if all callers have given up.
    answer.then(settle, settle);
    return question;
  }

  async #ask(apiVersion: string, signal: AbortSignal): Promise<ReadonlyMap<string, Resource>> {
    try {
      const list = (await this.#client.send({
        method: "GET",
        path: groupPath(apiVersion),
        operation: `list the kinds of ${apiVersion}`,
        signal,
      })) as ResourceList;
      // Skip subresources such as `deployments/status`.
      const whole = list.resources.filter(({ name }) => !name.includes("/"));
      const group = new Map(whole.map(({ kind, name, namespaced }) => [kind, { plural: name, namespaced }]));
      this.#groups.set(apiVersion, group);
      return group;
    } catch (error) {
      if (error instanceof ClusterError && error.code === "not-found") return new Map();
      throw error;
    }
  }
}

function unknownKind(apiVersion: string, kind: string): ClusterError {
  return new ClusterError("unknown-kind", `the server does not know the kind ${kind} of ${apiVersion}`);
}

/** The core group is served at /api instead of /apis. */
export function groupPath(apiVersion: string): string {
  return apiVersion.includes("/") ? `/apis/${apiVersion}` : `/api/${apiVersion}`;
}
