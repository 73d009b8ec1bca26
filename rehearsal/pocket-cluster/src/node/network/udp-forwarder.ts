import { createSocket } from "node:dgram";
import type { Socket } from "node:dgram";
import type { Target, Targets } from "./service-table.ts";

/** Idle timeout of a session. A DNS exchange takes only milliseconds. */
const IDLE_MS = 5000;
/** Above this limit, the longest idle session is evicted. */
const SESSIONS_MAX = 512;

interface Session {
  readonly upstream: Socket;
  readonly target: Target;
  lastMs: number;
}

/** Forwards one UDP port of a Service. Each client is pinned to one endpoint. */
export class UdpForwarder {
  readonly #socket: Socket;
  /** Sessions by client address, least recently used first. */
  readonly #sessions = new Map<string, Session>();
  readonly #sweep: NodeJS.Timeout;
  #targets: Targets = [];
  #turn = 0;

  static async listen(address: string, port: number): Promise<UdpForwarder> {
    const socket = createSocket("udp4");
    await new Promise<void>((resolve, reject) => {
      socket.once("error", reject);
      socket.bind({ address, port, exclusive: true }, () => {
        socket.off("error", reject);
        resolve();
      });
    });
    return new UdpForwarder(socket);
  }

  private constructor(socket: Socket) {
    this.#socket = socket;
    socket.on("error", () => undefined);
    socket.on("message", (message, { address, port }) => this.#pass(message, address, port));
    this.#sweep = setInterval(() => this.#forgetIdle(), IDLE_MS);
  }

  get port(): number {
    return this.#socket.address().port;
  }

  update(targets: Targets): void {
    this.#targets = targets;
    const usable = new Set(targets.map(({ address, port }) => `${address}:${port}`));
    for (const [client, { target }] of this.#sessions)
      if (!usable.has(`${target.address}:${target.port}`)) this.#end(client);
  }

  close(): void {
    clearInterval(this.#sweep);
    for (const client of this.#sessions.keys()) this.#end(client);
    this.#socket.close();
  }

  #pass(message: Buffer, address: string, port: number): void {
    const client = `${address}:${port}`;
    const session = this.#sessions.get(client) ?? this.#begin(client, address, port);
    if (session === undefined) return; // Without an endpoint, drop the packet.
    this.#sessions.delete(client);
    this.#sessions.set(client, session);
    session.lastMs = performance.now();
    session.upstream.send(message, session.target.port, session.target.address);
  }

  #begin(client: string, address: string, port: number): Session | undefined {
    const usable = this.#targets;
    const target = usable[this.#turn++ % Math.max(usable.length, 1)];
    if (target === undefined) return undefined;
    const [quietest] = this.#sessions.keys();
    if (this.#sessions.size >= SESSIONS_MAX && quietest !== undefined) this.#end(quietest);
    const upstream = createSocket("udp4");
    upstream.on("error", () => this.#end(client));
    upstream.on("message", (answer, from) => {
      // Ignore datagrams that aren't from the endpoint.
      if (from.address === target.address && from.port === target.port) this.#socket.send(answer, port, address);
    });
    return { upstream, target, lastMs: 0 };
  }

  #forgetIdle(): void {
    const oldest = performance.now() - IDLE_MS;
    for (const [client, { lastMs }] of this.#sessions) {
      if (lastMs > oldest) return;
      this.#end(client);
    }
  }

  #end(client: string): void {
    const session = this.#sessions.get(client);
    if (session === undefined) return;
    this.#sessions.delete(client);
    session.upstream.removeAllListeners("error").on("error", () => undefined);
    session.upstream.close();
  }
}
