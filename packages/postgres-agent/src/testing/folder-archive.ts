import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync, utimesSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { generateIdentity } from "age-encryption";
import { onTestFinished } from "vitest";
import { SEGMENT_BYTES } from "../backup/archive.ts";
import { keysOf } from "../backup/plan.ts";
import { FolderTarget } from "../backup/targets/folder-target.ts";
import { segmentName } from "../replication/base-backup/wal-messages.ts";
import { formatLsn } from "../replication/lsn.ts";

/** A target in a temporary folder, for archives of the store `db` without real content. */
export async function folderArchive() {
  const folder = mkdtempSync(join(tmpdir(), "archive-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const target = new FolderTarget(folder);
  const { signal } = new AbortController();

  /** Adds the backup `number` and the WAL segment with the same number. */
  async function addBackup(database: string, number: number, at: Date, suffix = ".gz.age"): Promise<void> {
    const position = BigInt(number) * SEGMENT_BYTES + 99n;
    const [start, time] = [formatLsn(position), at.toISOString()];
    const part = { name: `base.tar${suffix}.000001`, bytes: 0, sha256: randomBytes(32).toString("hex") };
    const description = {
      format: 1,
      id: String(number),
      timeline: 1,
      start,
      end: start,
      startedAt: time,
      endedAt: time,
      parts: [part],
    };
    for (const [name, content] of Object.entries({
      [`base/${number}/${part.name}`]: "",
      [`base/${number}/backup.json`]: JSON.stringify(description),
      [`wal/${segmentName(1, position, SEGMENT_BYTES)}${suffix}`]: "",
    })) {
      await target.put(`db/${database}/${name}`, Buffer.from(content), signal);
      utimesSync(join(folder, "db", database, name), at, at);
    }
  }
  return { target, signal, addBackup, keys: await keysOf(await generateIdentity(), []) };
}
