import type { DesiredDatabase } from "../contract.ts";
import { compareLineage, type OwnData } from "./lineage.ts";
import type { Lsn } from "./lsn.ts";
import type { MemoryFile } from "../control/memory.ts";
import type { Observed } from "../rules/plan.ts";
import { ownLogin } from "../provisioning/prepare.ts";
import { Rebuild, type RebuildParts } from "./rebuild.ts";
import { isEncrypted } from "../server/session.ts";
import type { Following } from "../server/settings.ts";
import { ensureOwnSlot, examineOwn, examineUpstream, resolveUpstream, withUpstream } from "./upstream.ts";
import type { WriteCopies } from "./write-copies.ts";

const NOT_STREAMING_MS = 5_000;
/** Time for the write Service to switch to the new primary. */
const READERS_AFTER_MS = 2_000;
const REWOUND_STARTS_MAX = 4;
const NOT_EXAMINED = { kind: "unknown", reason: "the upstream hasn't been checked yet" } as const;

type Upstream = NonNullable<DesiredDatabase["upstream"]>;
type Parts = RebuildParts & { readonly memory: MemoryFile; readonly copies: WriteCopies };

/** Finds out whether the local data can follow an upstream, and replaces it if it can't. */
export class Follower {
  readonly #parts: Parts;
  readonly rebuild: Rebuild;
  following: Following = { kind: "nobody" };
  verdict: Observed["upstream"] = NOT_EXAMINED;
  /** State of the local data when it was last examined or replaced. */
  #own: OwnData | undefined;
  #streamedAt = 0;
  #readersNotBefore = 0;
  #rewoundStarts = 0;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.rebuild = new Rebuild(parts);
  }

  /**
   * True if this standby may serve reads. A former primary must first follow the new one, and then wait a moment: a connection pool that still reaches it
   * through the service for writes would otherwise keep its connections to a read-only server.
   */
  get servesReads(): boolean {
    return this.#parts.memory.current.newestWrites === "received" && performance.now() >= this.#readersNotBefore;
  }

  /** Call this when the role, the term or the source of the data changes. */
  reset(): void {
    this.following = { kind: "nobody" };
    this.verdict = NOT_EXAMINED;
    this.#own = undefined;
    this.rebuild.forgetFailures();
  }

  examineAgain(): void {
    if (this.verdict.kind === "follow") this.verdict = NOT_EXAMINED;
  }

  /** If a standby hasn't streamed for a while, examines its upstream again. The upstream may have removed the WAL that the standby needs. */
  watchStreaming(isStreaming: boolean): void {
    const now = performance.now();
    if (isStreaming || this.verdict.kind !== "follow") this.#streamedAt = now;
    else if (now - this.#streamedAt > NOT_STREAMING_MS) this.examineAgain();
  }

  /** Counts a start of the standby. Returns false if its data must be cloned instead. */
  tryStart(): boolean {
    this.#rewoundStarts = this.#parts.data.isRewound ? this.#rewoundStarts + 1 : 0;
    if (this.#rewoundStarts <= REWOUND_STARTS_MAX) return true;
    this.verdict = { kind: "clone", reason: "the server doesn't start after pg_rewind" };
    return false;
  }

  /** `position`: end of the local WAL, which the server has replayed. */
  async examine(upstream: Upstream, position: Lsn, signal: AbortSignal): Promise<void> {
    const { config, data, memory, log } = this.#parts;
    // The server has recovered from the rewound data, so it is valid.
    if (data.isRewound) data.markForRecovery();
    this.#rewoundStarts = 0;
    const own = (this.#own = await examineOwn(ownLogin(config), position, memory.current.promotionUnrecorded));
    const address = await resolveUpstream(upstream);
    const { verdict, isPlain } = await withUpstream(config, address, signal, async (client) => {
      const result = compareLineage(own, await examineUpstream(client));
      if (client.password !== undefined) data.usePassword(client.password);
      if (result.kind === "follow") await ensureOwnSlot(client, config);
      return { verdict: result, isPlain: !isEncrypted(client) };
    });
    signal.throwIfAborted();
    if (verdict.kind === "refuse") throw new Error(verdict.reason);
    this.following = verdict.kind === "follow" ? { ...address, isPlain } : { kind: "nobody" };
    this.verdict = { reason: "", ...verdict };
    if (verdict.kind === "follow") this.#recordReceivedAll();
    else log.warn({ reason: verdict.reason }, "the local data can't follow the upstream");
  }

  /** Replaces the local data. Each attempt compares it with the upstream again, which may have lost its disk or been restored since the last one. */
  async replaceData(upstream: Upstream, signal: AbortSignal): Promise<void> {
    const { config, data, memory, copies } = this.#parts;
    const address = await resolveUpstream(upstream);
    const source = await withUpstream(config, address, signal, examineUpstream);
    const lineage = data.hasData && this.#own ? compareLineage(this.#own, source) : undefined;
    if (lineage?.kind === "refuse") throw new Error(lineage.reason);
    const { diverged = false, forkedAt, keepsOld: isReplaced = false } = lineage?.kind === "clone" ? lineage : {};
    // Data that wasn't examined is always kept, for example that of a primary which a restore replaces.
    const isUnknown = data.hasData && lineage === undefined;
    const keepsOld = isUnknown || isReplaced || (diverged && (await copies.mustSetAside(source)));
    await this.rebuild.run(address, { keepsOld, forkedAt, signal });
    this.#own = { ...source, promotionUnrecorded: false };
    memory.save({ promotionUnrecorded: false });
    this.#recordReceivedAll();
    this.verdict = NOT_EXAMINED;
  }

  /** Records that all local data came from the upstream. */
  #recordReceivedAll(): void {
    const { memory } = this.#parts;
    if (memory.current.newestWrites === "received") return;
    memory.save({ newestWrites: "received" });
    this.#readersNotBefore = performance.now() + READERS_AFTER_MS;
  }
}
