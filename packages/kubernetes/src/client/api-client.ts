import { request as httpRequest } from "node:http";
import type { Agent, ClientRequest, IncomingMessage } from "node:http";
import { request as httpsRequest } from "node:https";
import type { KubeConfig } from "@kubernetes/client-node";
import { ClusterError } from "../port/index.ts";
import { errorOfAnswer, errorOfFailure } from "./answers.ts";
import { CredentialSource } from "./credentials.ts";

export interface ApiRequest {
  readonly method: "GET" | "POST" | "PUT" | "PATCH" | "DELETE";
  /** Path and query. */
  readonly path: string;
  readonly body?: unknown;
  readonly contentType?: string;
  /** The operation, for error messages: `apply Deployment ratings/ratings-api`. */
  readonly operation: string;
  readonly signal?: AbortSignal | undefined;
}

export interface ApiAnswer {
  readonly status: number;
  readonly text: string;
  /** The response's Date header. */
  readonly date: string | undefined;
}

/** Timeout for a response. */
const ANSWER_TIMEOUT_MS = 15_000;
/** Response size limit, well above the size of a list page. */
const LARGEST_ANSWER_BYTES = 256 * 1024 * 1024;

/** Sends JSON requests to one API server over keep-alive connections. */
export class ApiClient {
  readonly #server: URL;
  readonly #credentials: CredentialSource;

  /** `load` rereads the kubeconfig, in case a token or certificate was replaced. */
  constructor(server: string, load: () => KubeConfig) {
    this.#server = new URL(server);
    this.#credentials = new CredentialSource(load);
  }

  /** Runs the kubeconfig's credential plugin, if it has one. Rejects if the plugin hangs. If it fails, the next request retries and reports that. */
  async logIn(): Promise<void> {
    const timeout = AbortSignal.timeout(ANSWER_TIMEOUT_MS);
    await this.#credentials.get(timeout).catch(() => {
      if (!timeout.aborted) return;
      const message = `the kubeconfig's credential plugin didn't finish within ${ANSWER_TIMEOUT_MS / 1000} s; log in with kubectl first`;
      throw new ClusterError("refused", message);
    });
  }

  /** Returns the parsed body of a 2xx response. Otherwise rejects with a ClusterError. */
  async send(request: ApiRequest): Promise<unknown> {
    const text = await this.readText(request);
    try {
      return JSON.parse(text);
    } catch (cause) {
      throw new ClusterError("unreachable", `${request.operation}: the response is not JSON`, { cause });
    }
  }

  /** Returns the body as text, for example a log. */
  async readText(request: ApiRequest): Promise<string> {
    const { status, text } = await this.exchange(request);
    if (status < 200 || status > 299) throw errorOfAnswer(request.operation, status, text);
    return text;
  }

  /** Opens a watch and returns its stream, which ends when the signal aborts. */
  async stream(request: ApiRequest & { readonly signal: AbortSignal }): Promise<IncomingMessage> {
    const response = await this.#open(request, ANSWER_TIMEOUT_MS);
    if (response.statusCode === 200) {
      // TCP keep-alive detects a dead peer even if the watch is idle.
      response.socket.setKeepAlive(true, 10_000);
      return response;
    }
    throw errorOfAnswer(request.operation, response.statusCode ?? 0, await readText(response, request.operation));
  }

  close(): void {
    this.#credentials.close();
  }

  /** Returns the raw response, regardless of its status. */
  async exchange(request: ApiRequest): Promise<ApiAnswer> {
    const timeout = AbortSignal.timeout(ANSWER_TIMEOUT_MS);
    const signal = request.signal === undefined ? timeout : AbortSignal.any([request.signal, timeout]);
    try {
      const response = await this.#open({ ...request, signal }, undefined);
      const text = await readText(response, request.operation);
      return { status: response.statusCode ?? 0, text, date: response.headers.date };
    } catch (error) {
      request.signal?.throwIfAborted();
      if (timeout.aborted) {
        const message = `no answer from the API server at ${this.#server.host} within ${ANSWER_TIMEOUT_MS / 1000} s`;
        throw new ClusterError("timeout", message, { cause: error });
      }
      throw errorOfFailure({ server: this.#server }, error);
    }
  }

  /** Sends the request and waits for the response headers. Retries once if that is safe. */
  async #open(request: ApiRequest, timeoutMs: number | undefined): Promise<IncomingMessage> {
    for (let attempt = 1; ; attempt++) {
      const { agent, headers } = await this.#credentials.get(request.signal);
      const sent = this.#request(request, agent, headers);
      try {
        const response = await headOf(sent, timeoutMs);
        // The token may have been replaced. Reload it and retry once.
        if (response.statusCode !== 401 || attempt > 1) return response;
        this.#credentials.expire();
        response.resume();
      } catch (error) {
        // The other pooled connections are probably dead too, so discard them.
        if (sent.reusedSocket) endIdle(agent);
        // The server closed a pooled connection just as we reused it. Don't retry a POST, which could create a duplicate.
        const isStale = sent.reusedSocket && CLOSED.has((error as NodeJS.ErrnoException).code ?? "");
        if (!isStale || request.method === "POST" || attempt > 3)
          throw errorOfFailure({ server: this.#server, signal: request.signal }, error);
      }
    }
  }

  #request(request: ApiRequest, agent: Agent, headers: Readonly<Record<string, string>>): ClientRequest {
    const body = request.body === undefined ? undefined : Buffer.from(JSON.stringify(request.body));
    const options = {
      method: request.method,
      host: this.#server.hostname.replace(/^\[|\]$/g, ""),
      port: this.#server.port || (this.#server.protocol === "http:" ? 80 : 443),
      path: this.#server.pathname.replace(/\/$/, "") + request.path,
      agent,
      headers: {
        ...headers,
        Accept: "application/json",
        "User-Agent": "holdfast",
        ...(body === undefined
          ? {}
          : { "Content-Type": request.contentType ?? "application/json", "Content-Length": String(body.length) }),
      },
      ...(request.signal === undefined ? {} : { signal: request.signal }),
    };
    const sent = this.#server.protocol === "http:" ? httpRequest(options) : httpsRequest(options);
    sent.end(body);
    return sent;
  }
}

const CLOSED: ReadonlySet<string> = new Set(["ECONNRESET", "EPIPE"]);

function endIdle({ freeSockets }: Agent): void {
  for (const socket of Object.values(freeSockets).flatMap((each) => each ?? [])) socket.destroy();
}

function headOf(sent: ClientRequest, timeoutMs: number | undefined): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => {
    const timer =
      timeoutMs === undefined
        ? undefined
        : setTimeout(
            () => sent.destroy(new ClusterError("timeout", `no answer within ${timeoutMs / 1000} s`)),
            timeoutMs,
          );
    sent.once("response", (response) => {
      clearTimeout(timer);
      resolve(response);
    });
    sent.on("error", (error) => {
      clearTimeout(timer);
      reject(error);
    });
  });
}

async function readText(response: IncomingMessage, operation: string): Promise<string> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > LARGEST_ANSWER_BYTES) throw new ClusterError("invalid", `${operation}: the response is too large`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString("utf8");
}
