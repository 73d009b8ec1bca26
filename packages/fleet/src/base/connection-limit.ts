/** The part of `net.Socket` that is used here. */
export interface LimitedConnection {
  readonly remoteAddress?: string | undefined;
  destroy(): unknown;
  on(event: "close", listener: () => void): unknown;
}

/**
 * Keeps a server reachable while clients hold idle connections. At the limit, a new connection evicts the longest idle one. A client above the
 * per-client limit evicts one of its own.
 */
export class ConnectionLimit {
  readonly #total: number;
  readonly #perClient: number;
  /** Client addresses of open connections; the longest idle one comes first. */
  readonly #open = new Map<LimitedConnection, string>();

  constructor(limits: { readonly total: number; readonly perClient: number }) {
    this.#total = limits.total;
    this.#perClient = limits.perClient;
  }

  admit(connection: LimitedConnection): void {
    const client = connection.remoteAddress ?? "";
    this.#open.set(connection, client);
    connection.on("close", () => this.#open.delete(connection));
    const own = [...this.#open].filter(([, address]) => address === client);
    const [quietest] = own.length > this.#perClient ? own : this.#open.size > this.#total ? this.#open : [];
    if (quietest === undefined) return;
    this.#open.delete(quietest[0]);
    quietest[0].destroy();
  }

  /** Marks a connection as recently used. */
  touch(connection: LimitedConnection): void {
    const client = this.#open.get(connection);
    if (client === undefined) return;
    this.#open.delete(connection);
    this.#open.set(connection, client);
  }

  closeAll(): void {
    for (const connection of this.#open.keys()) connection.destroy();
  }
}
