import type { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { extract } from "tar-stream";

/** Reads one file of a tar archive. Returns undefined if the archive doesn't have it. */
export async function readTarEntry(archive: Readable, name: string): Promise<Uint8Array | undefined> {
  let found: Uint8Array | undefined;
  const entries = extract();
  entries.on("entry", (header, content, next) => {
    if (header.name.replace(/^\.?\//, "") !== name) {
      content.on("end", next).resume();
      return;
    }
    buffer(content).then((bytes) => {
      found = bytes;
      next();
    }, next);
  });
  await pipeline(archive, entries);
  return found;
}
