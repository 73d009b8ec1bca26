import { createServer, connect } from "node:net";
import type { Server, Socket } from "node:net";
import { once } from "node:events";

/** Event loop turns needed to detect a closed connection: one for the data, one for EOF, and spare turns for more data. */
const TURNS_TO_DETECT_CLOSE = 4;

/** One direction of one port of a link: forwards connections from `listen` to `target`. */
export interface LinkRoute {
  readonly listen: { readonly address: string; readonly port: number };
  readonly target: { readonly address: string; readonly port: number };
}

/**
 * Simulates the network between two sites with TCP relays. A cut link drops packets, it doesn't reset connections: sent data waits, new connections
 * get no response, and everything continues after a heal, as if a cable had been unplugged for a while.
 */
export class Link {
  readonly #servers: Server[] = [];
  readonly #pairs = new Set<Pair>();
  #up = true;

  static async open(routes: readonly LinkRoute[]): Promise<Link> {
    const link = new Link();
    try {
      for (const route of routes) await link.#listen(route);
    } catch (error) {
      link.close();
      throw error;
    }
    return link;
  }

  get up(): boolean {
    return this.#up;
  }

  cut(): void {
    this.#up = false;
    for (const pair of this.#pairs) pair.hold();
  }

  heal(): void {
    this.#up = true;
    for (const pair of this.#pairs) pair.release();
  }

  close(): void {
    for (const server of this.#servers) server.close();
    for (const pair of this.#pairs) pair.destroy();
  }

  async #listen(route: LinkRoute): Promise<void> {
    // `pauseOnConnect`: reads nothing before the other end is connected, or while the link is cut.
    const server = createServer({ pauseOnConnect: true, noDelay: true, allowHalfOpen: true }, (near) => {
      const pair = new Pair(near, route.target, () => this.#pairs.delete(pair));
      this.#pairs.add(pair);
      if (this.#up) pair.open();
    });
    server.listen(route.listen.port, route.listen.address, 256);
    await once(server, "listening");
    this.#servers.push(server);
  }
}

/**
 * A connection through a link. The near end exists immediately, the far end as soon as the link is up. Data, its end and resets are forwarded only
 * while the link is up.
 */
class Pair {
  readonly #near: Socket;
  readonly #target: LinkRoute["target"];
  readonly #onGone: () => void;
  #far: Socket | undefined;
  #flowing = false;

  constructor(near: Socket, target: LinkRoute["target"], onGone: () => void) {
    this.#near = near;
    this.#target = target;
    this.#onGone = onGone;
    this.#watch(near);
  }

  open(): void {
    this.#far = this.#reach();
    this.release();
  }

  release(): void {
    this.#flowing = true;
    const far = this.#far;
    if (far === undefined) {
      void this.#openIfWanted();
      return;
    }
    if (this.#near.destroyed || far.destroyed) {
      this.destroy();
      return;
    }
    this.#near.pipe(far);
    far.pipe(this.#near);
  }

  /**
   * Opens a connection that was requested while the link was cut, unless the client has closed it since. On a real network, it would never
   * have reached the far end. Reads the near end to detect EOF.
   */
  async #openIfWanted(): Promise<void> {
    const near = this.#near;
    const chunks: Buffer[] = [];
    const seen = { end: false };
    const onData = (chunk: Buffer) => chunks.push(chunk);
    const onEnd = () => (seen.end = true);
    near.on("data", onData).on("end", onEnd).resume();
    for (let turn = 0; turn < TURNS_TO_DETECT_CLOSE; turn += 1) await new Promise((resolve) => setImmediate(resolve));
    near.off("data", onData).off("end", onEnd).pause();
    if (seen.end || near.destroyed) {
      this.destroy();
      return;
    }
    near.unshift(Buffer.concat(chunks));
    // The link was cut again meanwhile: the next heal checks again.
    if (this.#flowing) this.open();
  }

  hold(): void {
    this.#flowing = false;
    for (const socket of [this.#near, this.#far]) {
      socket?.unpipe();
      socket?.pause();
    }
  }

  /** Resets both sides, because a site without power doesn't close connections. */
  destroy(): void {
    for (const socket of [this.#near, this.#far]) if (socket?.destroyed === false) socket.resetAndDestroy();
    this.#onGone();
  }

  #reach(): Socket {
    const far = connect({ host: this.#target.address, port: this.#target.port, noDelay: true, allowHalfOpen: true });
    this.#watch(far);
    return far;
  }

  #watch(socket: Socket): void {
    socket.on("error", () => undefined); // "close" follows and handles the error.
    socket.on("close", (hadError) => {
      const other = socket === this.#near ? this.#far : this.#near;
      if (this.#flowing && hadError) this.destroy();
      if (other === undefined || other.destroyed) this.#onGone();
    });
  }
}
