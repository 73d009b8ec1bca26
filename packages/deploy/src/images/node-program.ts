import { Readable } from "node:stream";
import { gunzipSync } from "node:zlib";
import { HoldfastError } from "@holdfast/fleet/base";
import type { BaseImage } from "./base-image.ts";
import type { LayerFile } from "./layer.ts";
import { readTarEntry } from "./tar-entry.ts";

/** Path of the binary in the official Node.js image. */
const PATH = "usr/local/bin/node";

/** Extracts the Node.js binary from an image, to add it to another base. */
export async function findNode({ name = "the base image", layers }: BaseImage): Promise<LayerFile> {
  // Later layers replace files of earlier ones.
  for (const { descriptor, read } of layers.toReversed()) {
    const bytes = await read();
    const archive = descriptor.mediaType.endsWith("gzip") ? gunzipSync(bytes) : bytes;
    const content = await readTarEntry(Readable.from([archive]), PATH);
    if (content !== undefined) return { path: PATH, content, executable: true };
  }
  throw new HoldfastError([
    {
      code: "image-part-missing",
      message: `${name} has no /${PATH}, which holdfast-postgres needs`,
      hint: "Use the official image of Node.js, or a copy of it, with --base.",
    },
  ]);
}
