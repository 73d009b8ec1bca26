import { once } from "node:events";
import { Agent, createServer, request } from "node:http";
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import { pipeline } from "node:stream";
import type { NameLookup } from "./resolver.ts";
import { TrafficCounter } from "./traffic-counter.ts";

export interface GatewayOptions {
  readonly address: string;
  readonly port: number;
  /** Host name of the application: resolved for each request, and sent as Host. */
  readonly host: string;
  /** Other host names, for requests with a matching Host header. */
  readonly otherHosts: readonly string[];
  /** Port on which every site's ingress listens. */
  readonly ingressPort: number;
  readonly resolver: NameLookup;
}

const CONNECT_TIMEOUT_MS = 1000;
const ANSWER_TIMEOUT_MS = 5000;
/** Node servers close idle connections after 5 s, so the gateway closes them earlier. */
const IDLE_TIMEOUT_MS = 4000;

/**
 * Lets a browser at http://127.0.0.1:8080 behave as if it used the application's real host name. Resolves the name by DNS, tries the next address
 * if one can't be reached, and never repeats requests that may have had an effect.
 */
export class Gateway {
  readonly #options: GatewayOptions;
  readonly #server: Server;
  readonly #agent = new Agent({ keepAlive: true, maxSockets: 64, maxFreeSockets: 8, timeout: IDLE_TIMEOUT_MS });
  readonly counter = new TrafficCounter();
  #lastAnswer: readonly string[] = [];

  static async open(options: GatewayOptions): Promise<Gateway> {
    const gateway = new Gateway(options);
    gateway.#server.listen(options.port, options.address);
    await once(gateway.#server, "listening");
    return gateway;
  }

  private constructor(options: GatewayOptions) {
    this.#options = options;
    this.#server = createServer((incoming, outgoing) => {
      this.#serve(incoming, outgoing).catch(() => outgoing.destroy()); // The client closed the connection.
    });
    this.#server.keepAliveTimeout = 30_000;
  }

  /** Latest DNS answer, for the live view. */
  get lastAnswer(): readonly string[] {
    return this.#lastAnswer;
  }

  close(): void {
    this.#server.close();
    this.#server.closeAllConnections();
    this.#agent.destroy();
  }

  async #serve(incoming: IncomingMessage, outgoing: ServerResponse): Promise<void> {
    const body = await readBody(incoming);
    if (body === undefined) {
      this.#refuse(incoming, outgoing, 413, "the lab's gateway accepts requests up to 8 MiB");
      return;
    }
    const host = this.#hostOf(incoming);
    let refusal = `no site resolves ${host}`;
    for (const address of await this.resolve(host)) {
      const attempt = await this.#attempt(address, incoming, body);
      if (attempt.kind === "answered") {
        this.#relay(attempt.response, incoming, outgoing);
        return;
      }
      refusal = `${host} at ${address}: ${attempt.reason}`;
      this.forget(host);
      if (attempt.kind === "interrupted" && !isSafe(incoming)) break;
    }
    this.#refuse(incoming, outgoing, 502, refusal);
  }

  /** Returns the addresses that a user's resolver would return now, from its cache until the TTL expires. */
  async resolve(host = this.#options.host): Promise<readonly string[]> {
    this.#lastAnswer = await this.#options.resolver.lookup(host);
    return this.#lastAnswer;
  }

  /** Selects the host name from the Host header, as in `curl --header "Host: api.shop.example"`. A browser sends this gateway's address instead. */
  #hostOf({ headers }: IncomingMessage): string {
    const named = headers.host?.replace(/:\d+$/, "").toLowerCase() ?? "";
    return this.#options.otherHosts.includes(named) ? named : this.#options.host;
  }

  /** Clears the cached DNS answer. */
  forget(host = this.#options.host): void {
    this.#options.resolver.forget(host);
  }

  #relay(response: IncomingMessage, incoming: IncomingMessage, outgoing: ServerResponse): void {
    const status = response.statusCode ?? 502;
    this.counter.count(incoming.method ?? "GET", status);
    outgoing.writeHead(status, response.rawHeaders);
    pipeline(response, outgoing, () => undefined);
  }

  #refuse(incoming: IncomingMessage, outgoing: ServerResponse, status: number, reason: string): void {
    this.counter.count(incoming.method ?? "GET", status);
    outgoing.writeHead(status, { "content-type": "text/plain; charset=utf-8", "retry-after": "1" });
    outgoing.end(`holdfast lab: ${reason}\n`);
  }

  /** Sends one request to one address. Tries again with a new connection if the other end has closed an idle one. */
  async #attempt(address: string, incoming: IncomingMessage, body: Buffer): Promise<Attempt> {
    const first = await this.#request(address, incoming, body, this.#agent);
    const stale = first.kind === "interrupted" && first.onReusedConnection && isSafe(incoming);
    return stale ? this.#request(address, incoming, body, false) : first;
  }

  #request(address: string, incoming: IncomingMessage, body: Buffer, agent: Agent | false): Promise<Attempt> {
    return new Promise((resolve) => {
      const upstream = request({
        host: address,
        port: this.#options.ingressPort,
        agent,
        method: incoming.method,
        path: incoming.url,
        headers: {
          ...incoming.headers,
          host: this.#hostOf(incoming),
          "x-forwarded-for": incoming.socket.remoteAddress ?? "",
        },
        setHost: false,
      });
      let connected = false;
      const timer = setTimeout(() => upstream.destroy(new Error("can't be reached")), CONNECT_TIMEOUT_MS);
      const onConnect = (): void => {
        connected = true;
        clearTimeout(timer);
      };
      upstream.on("socket", (socket) => (socket.connecting ? socket.once("connect", onConnect) : onConnect()));
      upstream.setTimeout(ANSWER_TIMEOUT_MS, () => upstream.destroy(new Error("doesn't respond")));
      upstream.on("response", (response) => resolve({ kind: "answered", response }));
      upstream.on("error", (error) => {
        clearTimeout(timer);
        const reason = error.message;
        resolve(
          connected
            ? { kind: "interrupted", reason, onReusedConnection: upstream.reusedSocket }
            : { kind: "unreached", reason },
        );
      });
      upstream.end(body);
    });
  }
}

type Attempt =
  | { readonly kind: "answered"; readonly response: IncomingMessage }
  /** No connection was made, so any request may be sent to the next address. */
  | { readonly kind: "unreached"; readonly reason: string }
  /** The connection was lost after sending, so only requests without side effects may be repeated. */
  | { readonly kind: "interrupted"; readonly reason: string; readonly onReusedConnection: boolean };

function isSafe(incoming: IncomingMessage): boolean {
  return incoming.method === "GET" || incoming.method === "HEAD";
}

const BODY_LIMIT_BYTES = 8 * 1024 * 1024;

/** Reads the whole body, so that it can be sent to the next address, too. Returns undefined if it is too large. */
async function readBody(incoming: IncomingMessage): Promise<Buffer | undefined> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of incoming) {
    size += (chunk as Buffer).length;
    if (size > BODY_LIMIT_BYTES) return undefined;
    chunks.push(chunk as Buffer);
  }
  return Buffer.concat(chunks);
}
