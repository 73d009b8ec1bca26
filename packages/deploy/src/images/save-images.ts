import { createWriteStream } from "node:fs";
import { rename, rm } from "node:fs/promises";
import { pipeline } from "node:stream/promises";
import { pack } from "tar-stream";
import type { Pack } from "tar-stream";
import { HoldfastError } from "@holdfast/fleet/base";
import type { BuiltImage } from "./build-image.ts";
import { mediaTypes } from "./oci.ts";
import type { Content, ImageIndex } from "./oci.ts";

/** An image and the reference that clusters pull it by. */
export interface NamedImage {
  readonly reference: string;
  readonly image: BuiltImage;
}

/**
 * Atomically writes a tar file that is both an OCI layout and a Docker archive, for `ctr images import`, `docker load`, `podman load` and
 * `skopeo copy`.
 */
export async function saveImages(file: string, images: readonly NamedImage[]): Promise<void> {
  const part = `${file}.part`;
  try {
    const archive = pack();
    // A read error fails the output stream. After a write error, further errors add no information.
    const filled = writeLayout(archive, images).catch((error: unknown) => archive.destroy(error as Error));
    await pipeline(archive, createWriteStream(part));
    await filled;
    await rename(part, file);
  } catch (error) {
    await rm(part, { force: true });
    if (error instanceof HoldfastError) throw error;
    const { code, message } = error as NodeJS.ErrnoException;
    const hint = code === "ENOSPC" ? "The disk is full: free some space, or write to another disk." : undefined;
    throw new HoldfastError(
      [{ code: "file-unwritable", message: `cannot write ${file}: ${message}`, ...(hint !== undefined && { hint }) }],
      { cause: error },
    );
  }
}

async function writeLayout(archive: Pack, images: readonly NamedImage[]): Promise<void> {
  const written = new Set<string>();
  const write = async ({ descriptor, read }: Content): Promise<void> => {
    if (written.has(descriptor.digest)) return;
    written.add(descriptor.digest);
    await writeEntry(archive, blobPath(descriptor.digest), await read());
  };
  for (const { image } of images)
    for (const { manifest, blobs } of [...image.platforms, ...image.lists])
      for (const content of [...blobs, manifest]) await write(content);
  for (const { image } of images) await write(image.top);
  const texts = {
    "oci-layout": { imageLayoutVersion: "1.0.0" },
    "index.json": indexOf(images),
    "manifest.json": dockerManifest(images),
  };
  for (const [name, value] of Object.entries(texts))
    await writeEntry(archive, name, Buffer.from(JSON.stringify(value)));
  archive.finalize();
}

/** Waits for the write to complete, so that only one layer is in memory. */
function writeEntry(archive: Pack, name: string, bytes: Uint8Array): Promise<void> {
  return new Promise((resolve, reject) => {
    const entry = archive.entry({ name, mtime: new Date(0) }, Buffer.from(bytes), (error) => {
      if (error) reject(error);
      else resolve();
    });
    // Without a listener, an error from a truncated entry would crash the process.
    entry.on("error", reject);
  });
}

function blobPath(digest: string): string {
  return `blobs/${digest.replace(":", "/")}`;
}

function indexOf(images: readonly NamedImage[]): ImageIndex {
  return {
    schemaVersion: 2,
    mediaType: mediaTypes.index,
    manifests: images.flatMap(({ reference, image }) => [
      {
        ...image.top.descriptor,
        // containerd reads the first, podman and skopeo the second.
        annotations: { "io.containerd.image.name": reference, "org.opencontainers.image.ref.name": reference },
      },
      ...image.lists.map(({ manifest }) => manifest.descriptor),
    ]),
  };
}

/** Manifest for `docker load` before version 25. The format supports only one platform, so the first is used. */
function dockerManifest(images: readonly NamedImage[]): readonly object[] {
  return images.flatMap(({ reference, image: { platforms } }) =>
    platforms.slice(0, 1).map(({ blobs: [config, ...layers] }) => ({
      Config: blobPath(config?.descriptor.digest ?? ""),
      RepoTags: [reference],
      Layers: layers.map(({ descriptor }) => blobPath(descriptor.digest)),
    })),
  );
}
