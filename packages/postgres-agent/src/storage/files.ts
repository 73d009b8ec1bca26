import { execFile } from "node:child_process";
import { chownSync, closeSync, fsyncSync, lchownSync, openSync, renameSync, writeFileSync } from "node:fs";
import { lstat, mkdir, open, readdir, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";

/** User that the server runs as, if it isn't the agent's user. */
export interface Owner {
  readonly uid: number;
  readonly gid: number;
}

/**
 * Replaces a file atomically and durably: after a power loss it has either the old or the new text. It is synchronous, so that no other request can run
 * between a decision and its record. A small file takes a few milliseconds.
 */
export function writeDurably(path: string, text: string, owner?: Owner): void {
  const next = `${path}.next`;
  const file = openSync(next, "w", 0o600);
  try {
    writeFileSync(file, text);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
  if (owner !== undefined) chownSync(next, owner.uid, owner.gid);
  renameSync(next, path);
  syncFolder(dirname(path));
}

/** Makes renames in a folder durable. */
export function syncFolder(path: string): void {
  const folder = openSync(path, "r");
  try {
    fsyncSync(folder);
  } finally {
    closeSync(folder);
  }
}

/**
 * Flushes a folder tree to disk. Uses one `sync` call for the file system if the system supports it (30 ms for a new database), otherwise one per
 * file (1.5 s).
 */
export async function syncTree(root: string): Promise<void> {
  const whole = await promisify(execFile)("sync", ["-f", root]).then(
    () => true,
    () => false,
  );
  if (!whole) await syncFiles(root);
}

async function syncFiles(folder: string): Promise<void> {
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) await syncFiles(path);
    else if (entry.isFile()) {
      const file = await open(path, "r");
      await file.sync().finally(() => file.close());
    }
  }
  syncFolder(folder);
}

/** Copies a tree to a path that doesn't exist yet. Uses `cp`, which is four times as fast as Node.js for a thousand small files. */
export async function copyTree(from: string, to: string): Promise<void> {
  await promisify(execFile)("cp", ["-R", from, to]);
}

export async function chownTree(root: string, owner: Owner): Promise<void> {
  lchownSync(root, owner.uid, owner.gid);
  for (const entry of await readdir(root, { withFileTypes: true, recursive: true })) {
    lchownSync(join(entry.parentPath, entry.name), owner.uid, owner.gid);
  }
}

/** Returns the disk space that a tree uses. Ignores files that are deleted in the meantime. */
export async function folderBytes(root: string): Promise<number> {
  let bytes = 0;
  for (const entry of await readdir(root, { withFileTypes: true, recursive: true })) {
    bytes += await lstat(join(entry.parentPath, entry.name)).then(
      ({ blocks }) => blocks * 512,
      () => 0,
    );
  }
  return bytes;
}

/** Creates an empty data folder that only its owner can access, as PostgreSQL requires. */
export async function makeEmptyFolder(path: string, owner?: Owner): Promise<void> {
  await rm(path, { recursive: true, force: true });
  await mkdir(path, { mode: 0o700 });
  if (owner !== undefined) chownSync(path, owner.uid, owner.gid);
}
