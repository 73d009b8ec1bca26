import { createReadStream, existsSync, statSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { HoldfastError } from "@holdfast/fleet/base";
import type { ImageSource } from "./base-image.ts";
import { contentOf, mediaTypes } from "./oci.ts";
import { readTarEntry } from "./tar-entry.ts";

/** Reads an OCI layout: a folder as `skopeo copy ... oci:DIR` writes it, or a tar as `docker save` does since version 25. */
export function layoutSource(path: string): ImageSource {
  const read = async (name: string): Promise<Uint8Array> => {
    const found = await readPart(path, name).catch((error: unknown) => {
      throw new HoldfastError([
        { code: "file-unreadable", message: `cannot read ${path}: ${(error as Error).message}` },
      ]);
    });
    if (found !== undefined) return found;
    throw new HoldfastError([
      {
        code: "image-not-found",
        message: `${path} isn't a complete OCI layout: it has no ${name}`,
        hint: "Write one with: skopeo copy docker://IMAGE oci-archive:FILE",
      },
    ]);
  };
  const blob = (digest: string) => read(`blobs/${digest.replace(":", "/")}`);
  return {
    name: path,
    top: async () => contentOf(mediaTypes.index, await read("index.json")),
    manifest: async (digest) => contentOf(mediaTypes.manifest, await blob(digest)),
    blob: ({ digest }) => blob(digest),
  };
}

async function readPart(path: string, name: string): Promise<Uint8Array | undefined> {
  if (statSync(path).isDirectory()) {
    const file = join(path, name);
    return existsSync(file) ? readFile(file) : undefined;
  }
  return readTarEntry(createReadStream(path), name);
}
