import { gzipSync } from "fflate";
import { readFileSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { pack } from "tar-stream";
import { contentOf, digestOf, mediaTypes } from "./oci.ts";
import type { Content } from "./oci.ts";

/** A file in an image. Its path has no leading slash. */
export type LayerFile =
  | { readonly path: string; readonly content: Uint8Array; readonly executable?: boolean }
  | { readonly path: string; readonly linkTo: string }
  | { readonly path: string; readonly folder: { readonly mode: number } };

export interface Layer {
  readonly content: Content;
  /** Digest of the uncompressed archive, as used in the image configuration. */
  readonly diffId: string;
}

/**
 * Packs files into a reproducible layer: sorted, owned by root and dated 1970. Uses fflate, because Node's compressed output varies by
 * processor and version. Level 1 is 4 % larger but takes a third of the time.
 */
export async function packLayer(files: readonly LayerFile[]): Promise<Layer> {
  const tar = await archiveOf(files);
  return { content: contentOf(mediaTypes.gzipLayer, gzipSync(tar, { level: 1, mtime: 0 })), diffId: digestOf(tar) };
}

export function archiveOf(files: readonly LayerFile[]): Promise<Buffer> {
  const archive = pack();
  const bytes = buffer(archive);
  const given = new Map(files.map((file) => [file.path, file]));
  const parents = files.flatMap(({ path }) => parentsOf(path)).filter((path) => !given.has(path));
  for (const path of new Set(parents)) given.set(path, { path, folder: { mode: 0o755 } });
  for (const [, file] of [...given].sort(([a], [b]) => (a < b ? -1 : 1))) {
    const owned = { name: file.path, mtime: new Date(0), uid: 0, gid: 0 };
    if ("folder" in file) archive.entry({ ...owned, type: "directory", mode: file.folder.mode });
    else if ("linkTo" in file) archive.entry({ ...owned, type: "symlink", linkname: file.linkTo, mode: 0o777 });
    else archive.entry({ ...owned, mode: file.executable === true ? 0o755 : 0o644 }, Buffer.from(file.content));
  }
  archive.finalize();
  return bytes;
}

/** Lists the files below a folder. Skips symbolic links: npm packages have none, so they are specific to this machine. */
export function filesBelow(folder: string, to: string): readonly LayerFile[] {
  return readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isFile())
    .map((entry) => {
      const file = join(entry.parentPath, entry.name);
      return fileAt(file, `${to}${file.slice(folder.length)}`);
    });
}

export function fileAt(file: string, path: string): LayerFile {
  return { path, content: readFileSync(file), executable: (statSync(file).mode & 0o100) !== 0 };
}

function parentsOf(path: string): readonly string[] {
  const names = path.split("/").slice(0, -1);
  return names.map((_, index) => names.slice(0, index + 1).join("/"));
}
