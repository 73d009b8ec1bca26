import type { Readable, Writable } from "node:stream";
import type { ObjectStore } from "../store/contract.ts";
import type { Pki } from "./pki/index.ts";

/** Options for `startApiServer`. All addresses use the same port. Port 0 selects a port that is free on the first address. */
export interface ApiServerOptions {
  readonly store: ObjectStore;
  readonly pki: Pki;
  readonly addresses: readonly string[];
  readonly port: number;
  readonly extensions?: ApiExtensions;
  /** Returns Unix milliseconds, for ages in tables and token expiry. Defaults to the system clock. */
  readonly now?: () => number;
}

export interface ApiServer {
  /** URL of the first address, such as `https://127.21.0.1:6443`. */
  readonly url: string;
  readonly port: number;
  /** Ends all watches and log streams, then resolves. */
  close(): Promise<void>;
}

/** Operations that the node provides. If one is absent, the server responds like a cluster without nodes. */
export interface ApiExtensions {
  /**
   * Throws `ApiError` (404 no such container, 400 container not started yet). Ends at the end of the log. With `follow`, ends when the container
   * exits.
   */
  readonly podLogs?: (namespace: string, name: string, options: PodLogOptions) => AsyncIterable<Buffer>;
  /** Runs a program in the container's environment. Throws `ApiError` if the container isn't running. */
  readonly execute?: (namespace: string, name: string, request: ExecRequest) => Execution;
  /** If set, `metrics.k8s.io/v1beta1` is served. */
  readonly metrics?: () => UsageMetrics;
  /** Readiness checks for `/readyz`, for example `{ name: "node", ready: true }`. */
  readonly readiness?: () => readonly { readonly name: string; readonly ready: boolean }[];
}

export interface ExecRequest {
  readonly container: string;
  /** The program and its arguments, with paths as the container sees them. */
  readonly command: readonly string[];
  /** Whether to allocate a terminal. */
  readonly tty: boolean;
}

export interface Execution {
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
  /** Resolves with the exit code when the program has ended and its output was read. Never rejects. */
  readonly ended: Promise<number>;
  readonly kill: () => void;
}

export interface PodLogOptions {
  /** If the request names none, the API server uses the pod's only container, or the one in `kubectl.kubernetes.io/default-container`. */
  readonly container: string;
  readonly follow: boolean;
  readonly previous: boolean;
  readonly timestamps: boolean;
  readonly tailLines?: number;
  readonly sinceSeconds?: number;
  readonly limitBytes?: number;
  /** Stops following the log when the client disconnects. */
  readonly signal: AbortSignal;
}

export interface UsageMetrics {
  /** End of the averaging window, in Unix milliseconds. */
  readonly measuredAt: number;
  readonly windowMs: number;
  readonly nodes: readonly { readonly name: string; readonly usage: Usage }[];
  readonly pods: readonly {
    readonly namespace: string;
    readonly name: string;
    readonly containers: readonly { readonly name: string; readonly usage: Usage }[];
  }[];
}

export interface Usage {
  readonly cpuNanocores: number;
  readonly memoryBytes: number;
}
