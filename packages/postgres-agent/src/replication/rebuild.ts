import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Progress } from "./base-backup/receive.ts";
import { clone, CloneFailed, retryAfterMs, type CloneRequest } from "./clone.ts";
import type { AgentConfig } from "../config/config.ts";
import type { DataFolder } from "../server/data-folder.ts";
import type { Log } from "../log.ts";
import type { Lsn } from "./lsn.ts";
import { rewind, type RewindRequest } from "./rewind.ts";
import type { RunAs } from "../server/run-as.ts";
import type { Volume } from "../storage/volume.ts";

export interface RebuildParts {
  readonly config: AgentConfig;
  readonly runAs: RunAs;
  readonly data: DataFolder;
  readonly volume: Volume;
  readonly log: Log;
}

interface RebuildOptions extends Pick<CloneRequest, "keepsOld" | "signal"> {
  /** See lineage.ts. */
  readonly forkedAt: Lsn | undefined;
}

/** Rebuilds a standby from its upstream, with exponential backoff after failures. */
export class Rebuild {
  readonly #parts: RebuildParts;
  #failures = 0;
  #notBefore = 0;
  progress: Progress | undefined;

  constructor(parts: RebuildParts) {
    this.#parts = parts;
  }

  /** Milliseconds until the next attempt may begin. */
  get waitMs(): number {
    return Math.max(0, this.#notBefore - performance.now());
  }

  /** Resets the backoff, because the upstream or term has changed and the next attempt may succeed. */
  forgetFailures(): void {
    this.#failures = this.#notBefore = 0;
  }

  async run(upstream: CloneRequest["upstream"], { keepsOld, forkedAt, signal }: RebuildOptions): Promise<void> {
    try {
      this.progress = { receivedBytes: 0 };
      const request = { upstream, signal };
      if (forkedAt !== undefined && !keepsOld && (await this.#rewind({ ...request, forkedAt }))) return;
      const report = (progress: Progress): void => void (this.progress = progress);
      await clone(this.#parts, { ...request, keepsOld, report });
      this.forgetFailures();
      this.#parts.log.info({ ...this.progress }, "cloned the upstream");
    } catch (error) {
      if (!(error instanceof CloneFailed) || signal.aborted) throw error;
      this.#failures += 1;
      const waitMs = retryAfterMs(this.#failures, Math.random());
      this.#notBefore = performance.now() + waitMs;
      throw new Error(`this standby can't be rebuilt: ${error.message} (next attempt after ${formatWait(waitMs)})`, {
        cause: error,
      });
    } finally {
      this.progress = undefined;
    }
  }

  /** Returns false if the upstream must be cloned instead. The PostgreSQL from npm has no `pg_rewind`. */
  async #rewind(request: RewindRequest): Promise<boolean> {
    const { data, log, runAs } = this.#parts;
    if (!data.hasData || !existsSync(join(runAs.binaries.folder, "pg_rewind"))) return false;
    try {
      await rewind(this.#parts, request);
      this.forgetFailures();
      log.info("rewound the local data to the upstream");
      return true;
    } catch (error) {
      request.signal.throwIfAborted();
      log.warn({ reason: (error as Error).message }, "can't rewind the local data: cloning the upstream");
      return false;
    }
  }
}

function formatWait(ms: number): string {
  return ms < 90_000 ? `${Math.ceil(ms / 1000)} s` : `${Math.round(ms / 60_000)} min`;
}
