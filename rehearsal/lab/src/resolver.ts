import { Resolver } from "node:dns/promises";

/**
 * Simulates a user's resolver: asks the zone's name servers (one per site), caches the answer for its TTL, and tries the next server after a
 * timeout. Uses c-ares, the resolver of Node.
 */
export interface NameLookup {
  /** Returns the addresses in the order of the answer; empty if there are none or no name server responds. */
  lookup(name: string): Promise<readonly string[]>;
  /** Evicts a cached answer whose addresses didn't work. */
  forget(name: string): void;
}

interface CachedAnswer {
  readonly addresses: readonly string[];
  readonly expiresAt: number;
}

const SERVER_TIMEOUT_MS = 250;
/** An answer with TTL 0 is still used for simultaneous requests. */
const MIN_TTL_MS = 100;

export class SiteResolver implements NameLookup {
  readonly #timeoutMs: number;
  readonly #servers: string[];
  readonly #cache = new Map<string, CachedAnswer>();
  readonly #pending = new Map<string, Promise<readonly string[]>>();

  /** `servers`: `address:port`. */
  constructor(servers: readonly string[], timeoutMs = SERVER_TIMEOUT_MS) {
    this.#timeoutMs = timeoutMs;
    this.#servers = [...servers];
  }

  lookup(name: string): Promise<readonly string[]> {
    const cached = this.#cache.get(name);
    if (cached && cached.expiresAt > performance.now()) return Promise.resolve(cached.addresses);
    const pending = this.#pending.get(name) ?? this.#ask(name).finally(() => this.#pending.delete(name));
    this.#pending.set(name, pending);
    return pending;
  }

  forget(name: string): void {
    this.#cache.delete(name);
  }

  async #ask(name: string): Promise<readonly string[]> {
    for (const server of [...this.#servers]) {
      try {
        // Creates a new resolver each time, because those of Node 20.19.0 and 22.12.0 keep answers even after forget().
        const resolver = new Resolver({ timeout: this.#timeoutMs, tries: 1 });
        resolver.setServers([server]);
        const records = await resolver.resolve4(name, { ttl: true });
        const ttlMs = Math.max(Math.min(...records.map((record) => record.ttl)) * 1000, MIN_TTL_MS);
        const addresses = records.map((record) => record.address);
        this.#cache.set(name, { addresses, expiresAt: performance.now() + ttlMs });
        return addresses;
      } catch (error) {
        if (isNegativeAnswer(error)) return [];
        // The server failed or timed out: ask it last from now on, so that it delays only one query.
        this.#servers.push(...this.#servers.splice(this.#servers.indexOf(server), 1));
      }
    }
    return [];
  }
}

function isNegativeAnswer(error: unknown): boolean {
  const code = (error as { code?: string }).code;
  return code === "ENODATA" || code === "ENOTFOUND";
}
