import type { SiteName } from "@holdfast/fleet";
import { unlessAborted } from "@holdfast/fleet/base";
import { PEER_KUBECONFIG, SYSTEM_NAMESPACE, describeReference, peerSecretName } from "@holdfast/fleet/cluster-objects";
import { ClusterError } from "../port/index.ts";
import type {
  Cluster,
  ClusterErrorCode,
  KubernetesObject,
  ListQuery,
  Manifest,
  ObjectReference,
  PeerClusters,
} from "../port/index.ts";
import { connectKubeconfig } from "./connect.ts";
import type { KubernetesCluster } from "./kubernetes-cluster.ts";

/**
 * Provides a client for each voter. Peers use the login in the local Secret `holdfast-peer-<voter>`. Clients are independent, so a hung peer doesn't
 * delay the others.
 */
export function peerClusters(own: Cluster, self: SiteName): PeerClusters & { close(): void } {
  const peers = new Map<SiteName, Peer>();
  return {
    connect: async (voter, signal) => {
      if (voter === self) return own;
      const peer = peers.get(voter) ?? new Peer(own, voter);
      peers.set(voter, peer);
      await peer.logIn(signal);
      return peer;
    },
    close: () => {
      for (const peer of peers.values()) peer.close();
    },
  };
}

interface Login {
  readonly kubeconfig: string;
  readonly cluster: KubernetesCluster;
  /** Aborts when this login is replaced. */
  readonly replaced: AbortController;
}

/** Minimum interval between reads of a peer's Secret. */
const READ_AGAIN_MS = 1000;
/** Reload interval for an unresponsive peer. It is usually just down, but its address or certificate may have changed. */
const READ_AGAIN_WHILE_SILENT_MS = 5000;
/** Errors that the server returns only after a successful login. */
const ANSWERS: readonly ClusterErrorCode[] = ["conflict", "not-found", "invalid", "unknown-kind"];

/** Client for one peer. It reloads its login transparently. */
class Peer implements Cluster {
  readonly #own: Cluster;
  readonly #secret: ObjectReference;
  #login: Login | undefined;
  /** Why there is no login. */
  #problem: Error | undefined;
  /** The last failure, if the login may have caused it. */
  #failure: "refused" | "no answer" | undefined;
  #reading: Promise<void> | undefined;
  #readAt = -Infinity;
  #closed = false;

  constructor(own: Cluster, voter: SiteName) {
    this.#own = own;
    this.#secret = { apiVersion: "v1", kind: "Secret", namespace: SYSTEM_NAMESPACE, name: peerSecretName(voter) };
  }

  /** Waits for a reload only if there is no login. The local API server may hang, so a login that failed before is still worth trying. */
  async logIn(signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    if (this.#login === undefined) await unlessAborted(this.#readSoon(), signal);
    else if (this.#failure !== undefined) void this.#readSoon();
    if (this.#login === undefined) throw this.#problem ?? this.#refusal("the connection was closed");
  }

  close(): void {
    this.#closed = true;
    this.#replace(undefined);
  }

  apply(manifest: Manifest, signal?: AbortSignal): Promise<KubernetesObject> {
    return this.#ask((cluster) => cluster.apply(manifest, signal));
  }

  get(reference: ObjectReference, signal?: AbortSignal): Promise<KubernetesObject | undefined> {
    return this.#ask((cluster) => cluster.get(reference, signal));
  }

  list(query: ListQuery, signal?: AbortSignal): Promise<readonly KubernetesObject[]> {
    return this.#ask((cluster) => cluster.list(query, signal));
  }

  create(manifest: Manifest, signal?: AbortSignal): Promise<KubernetesObject> {
    return this.#ask((cluster) => cluster.create(manifest, signal));
  }

  replace(manifest: Manifest, signal?: AbortSignal): Promise<KubernetesObject> {
    return this.#ask((cluster) => cluster.replace(manifest, signal));
  }

  delete(reference: ObjectReference, signal?: AbortSignal): Promise<void> {
    return this.#ask((cluster) => cluster.delete(reference, signal));
  }

  async follow(
    query: ListQuery,
    onChange: (objects: readonly KubernetesObject[]) => void,
    signal: AbortSignal,
    onError: (error: ClusterError) => void = () => undefined,
  ): Promise<void> {
    const onRefused = (error: ClusterError): void => {
      this.#recordError(error);
      // The watch retries internally, and may be the only caller. So it must trigger the reload itself.
      if (this.#failure !== undefined) void this.#readSoon();
      onError(error);
    };
    while (!signal.aborted) {
      const { cluster, replaced } = this.#current();
      await cluster.follow(query, onChange, AbortSignal.any([signal, replaced.signal]), onRefused);
    }
  }

  async #ask<T>(question: (cluster: Cluster) => Promise<T>): Promise<T> {
    const { cluster } = this.#current();
    try {
      const answer = await question(cluster);
      this.#failure = undefined;
      return answer;
    } catch (error) {
      this.#recordError(error);
      throw error;
    }
  }

  #current(): Login {
    if (this.#login === undefined) throw this.#refusal("the connection was closed");
    return this.#login;
  }

  #recordError(error: unknown): void {
    const code = error instanceof ClusterError ? error.code : undefined;
    if (code === "refused") this.#failure = "refused";
    // Includes errors without a code, which mean that the caller timed out.
    else this.#failure = code !== undefined && ANSWERS.includes(code) ? undefined : "no answer";
  }

  /** Stores the result in the fields, and never rejects. */
  #readSoon(): Promise<void> {
    const restMs = this.#failure === "no answer" ? READ_AGAIN_WHILE_SILENT_MS : READ_AGAIN_MS;
    if (this.#reading === undefined && performance.now() - this.#readAt < restMs) return Promise.resolve();
    return (this.#reading ??= this.#read().finally(() => {
      this.#readAt = performance.now();
      this.#reading = undefined;
    }));
  }

  async #read(): Promise<void> {
    try {
      const kubeconfig = kubeconfigIn(await this.#own.get(this.#secret));
      if (kubeconfig === undefined) throw this.#refusal("the login doesn't exist yet");
      this.#failure = undefined;
      if (kubeconfig === this.#login?.kubeconfig) return;
      const cluster = await connectKubeconfig(kubeconfig);
      this.#replace({ kubeconfig, cluster, replaced: new AbortController() });
    } catch (error) {
      this.#problem = this.#problemOf(error as Error);
    }
  }

  #replace(login: Login | undefined): void {
    const old = this.#login;
    this.#login = this.#closed ? undefined : login;
    if (this.#login !== login) login?.cluster.close();
    old?.replaced.abort();
    old?.cluster.close();
  }

  #problemOf(error: Error): Error {
    // The Secret isn't a valid kubeconfig. Other errors already describe the operation.
    return error instanceof ClusterError && error.code === "invalid" ? this.#refusal(error.message) : error;
  }

  #refusal(why: string): ClusterError {
    return new ClusterError("refused", `${describeReference(this.#secret)}: ${why}`);
  }
}

/** Append a newline, so that the text can't be mistaken for a path. */
function kubeconfigIn(secret: KubernetesObject | undefined): string | undefined {
  const text = (secret?.["data"] as Readonly<Record<string, string>> | undefined)?.[PEER_KUBECONFIG];
  return text === undefined ? undefined : `${Buffer.from(text, "base64").toString("utf8")}\n`;
}
