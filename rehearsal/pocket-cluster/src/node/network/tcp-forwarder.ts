import { connect, createServer } from "node:net";
import type { Server, Socket } from "node:net";
import type { Target, Targets } from "./service-table.ts";

const CONNECT_TIMEOUT_MS = 2000;
/** Connection limit, so that one Service can't exhaust the site's file descriptors. */
const CONNECTIONS_MAX = 2048;

/** Forwards one TCP port of a Service to its endpoints, round-robin. */
export class TcpForwarder {
  readonly #server: Server;
  readonly #open = new Set<Socket>();
  #targets: Targets = [];
  #turn = 0;

  /** Rejects if the address can't be bound. */
  static async listen(address: string, port: number): Promise<TcpForwarder> {
    const forwarder = new TcpForwarder();
    await new Promise<void>((resolve, reject) => {
      forwarder.#server.once("error", reject);
      forwarder.#server.listen({ host: address, port, backlog: 511 }, () => {
        forwarder.#server.off("error", reject);
        forwarder.#server.on("error", () => undefined); // A failed accept (out of file descriptors) affects only that connection.
        resolve();
      });
    });
    return forwarder;
  }

  private constructor() {
    this.#server = createServer(
      { allowHalfOpen: true, pauseOnConnect: true, noDelay: true },
      (client) => void this.#serve(client),
    );
    this.#server.maxConnections = CONNECTIONS_MAX;
  }

  get port(): number {
    const address = this.#server.address();
    return typeof address === "object" && address !== null ? address.port : 0;
  }

  /** Updates the endpoints. Like kube-proxy, it leaves connections to removed ones open: clients need their own timeouts. */
  update(targets: Targets): void {
    this.#targets = targets;
  }

  close(): void {
    this.#server.close();
    for (const client of this.#open) client.resetAndDestroy();
  }

  async #serve(client: Socket): Promise<void> {
    client.on("error", () => undefined);
    const usable = this.#targets;
    const first = this.#turn;
    this.#turn = (this.#turn + 1) % 0x7fffffff;
    for (let step = 0; step < usable.length; step += 1) {
      const target = usable[(first + step) % usable.length];
      const upstream = target && (await connected(target));
      if (upstream === undefined) continue;
      if (client.destroyed) {
        upstream.destroy();
        return;
      }
      this.#open.add(client);
      client.once("close", () => this.#open.delete(client));
      join(client, upstream);
      return;
    }
    client.resetAndDestroy();
  }
}

/** Pipes two sockets together with backpressure, and propagates half-closes and resets. */
function join(client: Socket, upstream: Socket): void {
  for (const [from, to] of [
    [client, upstream],
    [upstream, client],
  ] as const) {
    from.pipe(to);
    from.once("error", () => to.resetAndDestroy());
    from.once("close", () => to.destroy());
  }
  client.resume();
}

async function connected(target: Target): Promise<Socket | undefined> {
  return new Promise((resolve) => {
    const socket = connect({ host: target.address, port: target.port, allowHalfOpen: true, noDelay: true });
    const fail = (): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(undefined);
    };
    const timer = setTimeout(fail, CONNECT_TIMEOUT_MS);
    socket.once("error", fail);
    socket.once("connect", () => {
      clearTimeout(timer);
      socket.off("error", fail);
      socket.on("error", () => undefined);
      resolve(socket);
    });
  });
}
