import type { Client } from "pg";
import type { AgentConfig } from "../config/config.ts";
import type { DesiredDatabase } from "../contract.ts";
import { idsIn, promotionsOf, REPLACEMENT_MARK } from "../provisioning/prepare.ts";
import { resolveUpstream, withUpstream } from "./upstream.ts";

/** A server with restored data that an operator wants the store to use. */
interface Offer {
  readonly upstream: NonNullable<DesiredDatabase["upstream"]>;
  /** ID of the restored database. */
  readonly database: string | undefined;
  /** ID of the running database to replace. If undefined, the offer may only replace lost data. */
  readonly inPlaceOf: string | undefined;
}

/** Returns undefined if no restored server at this site offers its data. */
export async function findReplacement(config: AgentConfig): Promise<Offer | undefined> {
  const { restoredHost: host, postgresPort: port } = config;
  if (host === undefined) return undefined;
  try {
    const address = await resolveUpstream({ host, port });
    return await withUpstream(config, address, AbortSignal.timeout(2_000), async (client) => {
      // Fails if there is no mark.
      await client.query(`select from ${REPLACEMENT_MARK}`);
      const [database] = await promotionsOf(client);
      const [inPlaceOf] = await idsIn(client, REPLACEMENT_MARK);
      return { upstream: { host, port }, database, inPlaceOf };
    });
  } catch {
    // Without a restore in progress, there is no server at this address.
    return undefined;
  }
}

/** Time for the server to start after the copy. After that, another site may take over. */
const START_WITHIN_MS = 60_000;

/** Tracks a restore in place at a primary. Each offer is tried once, so that a copy that fails doesn't keep the store down. */
export class InPlaceRestore {
  readonly #config: AgentConfig;
  #tried: string | undefined;
  #copiedAt = -Infinity;
  /** The restored server, until its data has been copied. */
  upstream: Offer["upstream"] | undefined;

  constructor(config: AgentConfig) {
    this.#config = config;
  }

  /** True while the server is down on purpose. */
  get isRunning(): boolean {
    return this.upstream !== undefined || performance.now() - this.#copiedAt < START_WITHIN_MS;
  }

  /** Call this while the primary serves. Resolves with true if it must stop for a restore. Never rejects. */
  async check(session: () => Promise<Client>, isPrimary: () => boolean): Promise<boolean> {
    this.#copiedAt = -Infinity;
    const offer = await findReplacement(this.#config);
    if (offer?.inPlaceOf === undefined) return false;
    const [own] = await session()
      .then(promotionsOf)
      .catch(() => []);
    if (own !== offer.inPlaceOf || offer.database === this.#tried || !isPrimary()) return false;
    this.#tried = offer.database;
    this.upstream = offer.upstream;
    return true;
  }

  /** Call this when the copy has succeeded, failed or was canceled. */
  end(): void {
    if (this.upstream !== undefined) this.#copiedAt = performance.now();
    this.upstream = undefined;
  }
}
