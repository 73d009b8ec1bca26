import { existsSync, linkSync, readdirSync, readFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import { copyWithWal, type CloneRequest } from "./clone.ts";
import type { AgentConfig } from "../config/config.ts";
import type { DataFolder } from "../server/data-folder.ts";
import { makeEmptyFolder } from "../storage/files.ts";
import type { Lsn } from "./lsn.ts";
import { runProgram, type RunAs } from "../server/run-as.ts";
import { isEncrypted } from "../server/session.ts";
import { renderConnection } from "../server/settings.ts";
import { examineUpstream, withUpstream } from "./upstream.ts";

export interface RewindRequest extends Pick<CloneRequest, "upstream" | "signal"> {
  /** Where the server's timeline diverged from the upstream's (lineage.ts). Later local writes are lost, so none of them may have been acknowledged. */
  readonly forkedAt: Lsn;
}

/**
 * Makes the data of a former primary a copy of its upstream with `pg_rewind`, which transfers only the blocks that differ. If the agent is killed, the next one
 * deletes the changed data and clones the upstream.
 */
export async function rewind(
  { config, runAs, data }: { config: AgentConfig; runAs: RunAs; data: DataFolder },
  { upstream, forkedAt, signal }: RewindRequest,
): Promise<void> {
  const folder = data.making;
  await makeEmptyFolder(folder);
  await withUpstream(config, upstream, signal, async (client) => {
    const source = renderConnection(config, data.path, { ...upstream, isPlain: !isEncrypted(client) });
    const options = ["--source-server", source, "--no-ensure-shutdown", "--no-sync"];
    // The target is the working folder, not a path: a pg_rewind that outlives the agent must not write into a later copy.
    const run = (cwd: string, ...more: readonly string[]): Promise<void> =>
      runProgram(runAs, "pg_rewind", ["--target-pgdata", ".", ...options, ...more], {
        cwd,
        signal,
        password: client.password,
      });
    const examine = async () => {
      const now = await examineUpstream(client);
      if (now.inRecovery || forkedAt / BigInt(now.walSegmentBytes) < now.oldestSegment)
        throw new Error("the upstream is no longer the primary, or has removed WAL since the failover");
      return now;
    };
    // Finds most problems while the data is still intact.
    await run(data.path, "--dry-run");
    await copyWithWal(client, { config, upstream, folder, signal }, async (started) => {
      const from = await examine();
      // pg_rewind deletes WAL that the upstream no longer has. The server may need it to recover.
      const ownWal = `${data.path}.old`;
      await makeEmptyFolder(ownWal);
      linkFiles(join(data.path, "pg_wal"), ownWal);
      renameSync(data.path, folder);
      await run(folder);
      linkFiles(ownWal, join(folder, "pg_wal"));
      requireFirstWal(folder);
      started(from);
      // The server is consistent at the upstream's position when pg_rewind ended. A commit flushes the WAL up to there.
      await client.query("set synchronous_commit = local; select pg_logical_emit_message(true, 'holdfast', '')");
      return (await examine()).position;
    });
  });
  signal.throwIfAborted();
  await data.adoptCopy({ keepsOld: false, isRewound: true });
}

/** Links files that don't exist in the target folder yet. */
function linkFiles(from: string, to: string): void {
  for (const entry of readdirSync(from, { withFileTypes: true }))
    if (entry.isFile() && !existsSync(join(to, entry.name))) linkSync(join(from, entry.name), join(to, entry.name));
}

/** Throws if the WAL file that recovery starts from is missing. Otherwise the server would wait for it forever. */
function requireFirstWal(folder: string): void {
  const [, name = "?"] = /\(file (\w+)\)/.exec(readFileSync(join(folder, "backup_label"), "utf8")) ?? [];
  if (!existsSync(join(folder, "pg_wal", name))) throw new Error(`the WAL file ${name} is missing`);
}
