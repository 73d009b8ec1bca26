import { describeReference, referenceTo } from "@holdfast/fleet/cluster-objects";
import { ClusterError } from "../port/index.ts";
import type {
  AccessRequest,
  AdministeredCluster,
  KubernetesObject,
  ListQuery,
  Manifest,
  ObjectReference,
  PodLogQuery,
  ServerReport,
} from "../port/index.ts";
import { errorOfAnswer } from "./answers.ts";
import type { ApiClient } from "./api-client.ts";
import { Discovery, groupPath } from "./discovery.ts";
import { follow } from "./follow.ts";
import { listAll } from "./list.ts";

const FIELD_MANAGER = "holdfast";

/** Implements the Cluster port for a real API server. */
export class KubernetesCluster implements AdministeredCluster {
  readonly #client: ApiClient;
  readonly #discovery: Discovery;

  constructor(client: ApiClient) {
    this.#client = client;
    this.#discovery = new Discovery(client);
  }

  apply(manifest: Manifest, signal?: AbortSignal): Promise<KubernetesObject> {
    return this.#apply(manifest, "", signal);
  }

  applyDryRun(manifest: Manifest, signal?: AbortSignal): Promise<KubernetesObject> {
    return this.#apply(manifest, "&dryRun=All", signal);
  }

  async #apply(manifest: Manifest, options: string, signal: AbortSignal | undefined): Promise<KubernetesObject> {
    const reference = referenceTo(manifest);
    const path = `${await this.#objectPath(reference, signal)}?fieldManager=${FIELD_MANAGER}&force=true&fieldValidation=Strict${options}`;
    const operation = `apply ${describeReference(reference)}`;
    return this.#send({
      method: "PATCH",
      path,
      body: manifest,
      contentType: "application/apply-patch+yaml",
      operation,
      signal,
    });
  }

  async get(reference: ObjectReference, signal?: AbortSignal): Promise<KubernetesObject | undefined> {
    const path = await this.#objectPath(reference, signal);
    try {
      return await this.#send({ method: "GET", path, operation: `get ${describeReference(reference)}`, signal });
    } catch (error) {
      if (error instanceof ClusterError && error.code === "not-found") return undefined;
      throw error;
    }
  }

  async list(query: ListQuery, signal?: AbortSignal): Promise<readonly KubernetesObject[]> {
    return (await listAll(this.#client, await this.#collectionPath(query, signal), query, signal)).objects;
  }

  async create(manifest: Manifest, signal?: AbortSignal): Promise<KubernetesObject> {
    const reference = referenceTo(manifest);
    const path = `${await this.#collectionPath(reference, signal)}?fieldManager=${FIELD_MANAGER}`;
    return this.#send({
      method: "POST",
      path,
      body: manifest,
      operation: `create ${describeReference(reference)}`,
      signal,
    });
  }

  async replace(manifest: Manifest, signal?: AbortSignal): Promise<KubernetesObject> {
    const reference = referenceTo(manifest);
    const path = `${await this.#objectPath(reference, signal)}?fieldManager=${FIELD_MANAGER}`;
    return this.#send({
      method: "PUT",
      path,
      body: manifest,
      operation: `replace ${describeReference(reference)}`,
      signal,
    });
  }

  delete(reference: ObjectReference, signal?: AbortSignal): Promise<void> {
    return this.#delete(reference, "Background", signal);
  }

  deleteWithoutDependents(reference: ObjectReference, signal?: AbortSignal): Promise<void> {
    return this.#delete(reference, "Orphan", signal);
  }

  async podLog(query: PodLogQuery, signal?: AbortSignal): Promise<string> {
    const { namespace, pod: name, container, tailLines, previous = false } = query;
    const reference = { apiVersion: "v1", kind: "Pod", namespace, name };
    const options = new URLSearchParams({ container, tailLines: String(tailLines), previous: String(previous) });
    const path = `${await this.#objectPath(reference, signal)}/log?${options.toString()}`;
    return this.#client.readText({
      method: "GET",
      path,
      operation: `read the log of ${describeReference(reference)}`,
      signal,
    });
  }

  async #delete(
    reference: ObjectReference,
    propagationPolicy: "Background" | "Orphan",
    signal: AbortSignal | undefined,
  ): Promise<void> {
    const path = await this.#objectPath(reference, signal);
    const body = { apiVersion: "v1", kind: "DeleteOptions", propagationPolicy };
    try {
      await this.#client.send({
        method: "DELETE",
        path,
        body,
        operation: `delete ${describeReference(reference)}`,
        signal,
      });
    } catch (error) {
      if (!(error instanceof ClusterError && error.code === "not-found")) throw error;
    }
  }

  async follow(
    query: ListQuery,
    onChange: (objects: readonly KubernetesObject[]) => void,
    signal: AbortSignal,
    onError: (error: ClusterError) => void = () => undefined,
  ): Promise<void> {
    await follow({
      client: this.#client,
      path: () => this.#collectionPath(query, signal),
      query,
      onChange,
      onError,
      signal,
    });
  }

  async report(signal?: AbortSignal): Promise<ServerReport> {
    const version = await this.#client.exchange({
      method: "GET",
      path: "/version",
      operation: "get the version",
      signal,
    });
    // Reuse the open connection, so that the round trip is short.
    const sentAt = Date.now();
    const ready = await this.#client.exchange({
      method: "GET",
      path: "/readyz?verbose",
      operation: "get the readiness checks",
      signal,
    });
    const answeredAt = Date.now();
    if (version.status !== 200) throw errorOfAnswer("get the version", version.status, version.text);
    const { gitVersion } = JSON.parse(version.text) as { readonly gitVersion: string };
    return {
      version: gitVersion,
      failing: [...ready.text.matchAll(/^\[-\](\S+)/gm)].map(([, name = ""]) => name),
      clock: clockOf(ready.date, sentAt, answeredAt),
    };
  }

  async may({ verb, apiVersion, kind, namespace, name }: AccessRequest, signal?: AbortSignal): Promise<boolean> {
    const anything = kind === "*";
    const resource = anything ? "*" : (await this.#discovery.find(apiVersion, kind, signal)).plural;
    const group = anything ? "*" : apiVersion.includes("/") ? apiVersion.split("/", 1)[0] : "";
    const where = { ...(namespace !== undefined && { namespace }), ...(name !== undefined && { name }) };
    // https://kubernetes.io/docs/reference/kubernetes-api/authorization-resources/self-subject-access-review-v1/
    const review = (await this.#client.send({
      method: "POST",
      path: "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
      body: {
        apiVersion: "authorization.k8s.io/v1",
        kind: "SelfSubjectAccessReview",
        spec: { resourceAttributes: { verb, group, resource, ...where } },
      },
      operation: `check permission to ${verb} ${kind}`,
      signal,
    })) as { readonly status: { readonly allowed: boolean } };
    return review.status.allowed;
  }

  /** Runs the kubeconfig's credential plugin, if it has one. */
  logIn(): Promise<void> {
    return this.#client.logIn();
  }

  /** Closes all connections. The client can't be used afterwards. */
  close(): void {
    this.#client.close();
  }

  async #send(request: Parameters<ApiClient["send"]>[0]): Promise<KubernetesObject> {
    return (await this.#client.send(request)) as KubernetesObject;
  }

  async #collectionPath(
    { apiVersion, kind, namespace }: Pick<ListQuery, "apiVersion" | "kind" | "namespace">,
    signal: AbortSignal | undefined,
  ): Promise<string> {
    const { plural, namespaced } = await this.#discovery.find(apiVersion, kind, signal);
    const within = namespaced && namespace !== undefined ? `/namespaces/${encodeURIComponent(namespace)}` : "";
    return `${groupPath(apiVersion)}${within}/${plural}`;
  }

  async #objectPath(reference: ObjectReference, signal: AbortSignal | undefined): Promise<string> {
    const { apiVersion, kind, namespace, name } = reference;
    const { namespaced } = await this.#discovery.find(apiVersion, kind, signal);
    if (namespaced && namespace === undefined) {
      throw new ClusterError("invalid", `${kind} ${name} needs a namespace`);
    }
    return `${await this.#collectionPath(reference, signal)}/${encodeURIComponent(name)}`;
  }
}

/** The Date header is rounded down to seconds, so add half a second. */
function clockOf(date: string | undefined, sentAt: number, answeredAt: number): ServerReport["clock"] {
  const serverMs = Date.parse(date ?? "");
  // The clock offset can't be measured without a Date header.
  if (Number.isNaN(serverMs)) return { offsetMs: 0, errorMs: Infinity };
  return { offsetMs: serverMs + 500 - (sentAt + answeredAt) / 2, errorMs: 500 + (answeredAt - sentAt) / 2 };
}
