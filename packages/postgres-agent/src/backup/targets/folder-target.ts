import { randomBytes } from "node:crypto";
import { mkdir, open, readdir, readFile, rename, rm, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { syncFolder } from "../../storage/files.ts";
import { isObjectName, type BackupTarget, type StoredObject } from "./target.ts";

/** Prefix of files that are being written. It isn't valid in object names, so `list` never returns them. */
const UNFINISHED = ".unfinished-";

/** Stores objects as files in a folder, for example on a volume or a mounted file server. */
export class FolderTarget implements BackupTarget {
  readonly #root: string;

  constructor(root: string) {
    this.#root = root;
  }

  async put(name: string, content: Uint8Array, signal: AbortSignal): Promise<void> {
    const path = this.#pathOf(name);
    const folder = dirname(path);
    await mkdir(folder, { recursive: true, mode: 0o700 });
    const unfinished = join(folder, `${UNFINISHED}${randomBytes(8).toString("hex")}`);
    try {
      const file = await open(unfinished, "wx", 0o600);
      try {
        await file.writeFile(content, { signal });
        await file.sync();
      } finally {
        await file.close();
      }
      await rename(unfinished, path);
      syncFolder(folder);
    } catch (error) {
      await rm(unfinished, { force: true });
      throw error;
    }
  }

  async get(name: string): Promise<Buffer | undefined> {
    return await readFile(this.#pathOf(name)).catch(unlessMissing);
  }

  async list(prefix: string): Promise<readonly StoredObject[]> {
    // The prefix may end in the middle of a name, so search from its last complete folder.
    const folder = prefix.includes("/") ? prefix.slice(0, prefix.lastIndexOf("/")) : "";
    if (folder !== "" && !isObjectName(folder)) return [];
    const entries = await readdir(join(this.#root, folder), { recursive: true, withFileTypes: true }).catch(
      unlessMissing,
    );
    const names = (entries ?? [])
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name).slice(join(this.#root, "/").length))
      .filter((name) => name.startsWith(prefix) && isObjectName(name));
    const found = await Promise.all(
      names.sort().map(async (name) => {
        // Ignore files that were deleted in the meantime.
        const stats = await stat(join(this.#root, name)).catch(unlessMissing);
        return stats === undefined ? [] : [{ name, bytes: stats.size, modifiedAt: stats.mtime }];
      }),
    );
    return found.flat();
  }

  async remove(name: string): Promise<void> {
    await rm(this.#pathOf(name), { force: true });
  }

  /** Deletes incomplete files of an interrupted `put`. Call it only at the start, and only if no other process uses the folder. */
  async clean(): Promise<void> {
    const entries = await readdir(this.#root, { recursive: true, withFileTypes: true }).catch(unlessMissing);
    for (const entry of entries ?? []) {
      if (entry.name.startsWith(UNFINISHED)) await rm(join(entry.parentPath, entry.name), { force: true });
    }
  }

  #pathOf(name: string): string {
    if (!isObjectName(name)) throw new Error(`"${name}" is not a valid backup object name`);
    return join(this.#root, name);
  }
}

function unlessMissing(error: unknown): undefined {
  if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
  return undefined;
}
