import { HoldfastError } from "@holdfast/fleet/base";
import type { Content, Descriptor, ImageConfig, ImageIndex, ImageManifest, Platform } from "./oci.ts";

/** Where images are read from: a repository of a registry, or a file. */
export interface ImageSource {
  readonly name: string;
  /** Returns the manifest or index that the reference points to. */
  top(): Promise<Content>;
  manifest(digest: string): Promise<Content>;
  blob(descriptor: Descriptor): Promise<Uint8Array>;
  /** HOST/PATH, if the source is a registry. */
  readonly repository?: string;
}

export interface BaseImage {
  /** Image reference. Absent for a local file. */
  readonly name?: string;
  readonly digest: string;
  readonly config: ImageConfig;
  readonly layers: readonly Content[];
}

/** The command-line option that selects the base image. */
type BaseOption = "--base" | "--postgres-base";

/** Finds the image for a platform. Its layers are read later, and only if they must be copied. */
export async function findBase(source: ImageSource, platform: Platform, option: BaseOption): Promise<BaseImage> {
  const top = await source.top().catch((error: unknown) => {
    throw unreachableBase(source, option, error);
  });
  const seen: string[] = [];
  const found = await search(source, top, platform, seen);
  const name = source.repository === undefined ? {} : { name: source.name };
  if (found) return { ...found, ...name, digest: top.descriptor.digest };
  throw new HoldfastError([
    {
      code: "image-not-found",
      message: `${source.name} has no image for ${platformName(platform)}${seen.length === 0 ? "" : `, only for ${[...new Set(seen)].join(", ")}`}`,
      hint: `Choose other platforms with --platform, or another base image with ${option}.`,
    },
  ]);
}

/** Suggest a mirror or a file if the default registry is unreachable. */
function unreachableBase({ name, repository }: ImageSource, option: BaseOption, error: unknown): unknown {
  if (repository === undefined || !(error instanceof HoldfastError)) return error;
  const [{ code, message, hint = "" }] = error.problems;
  if (!code.startsWith("registry-")) return error;
  const [, image = "", title = ""] = /(([^/:@]+)[^/]*)$/.exec(name) ?? [];
  const other = `Or use a reachable mirror: ${option} registry.example/mirror/${image}, or a file: ${option} ./${title}.tar (written elsewhere with: skopeo copy docker://${name} oci-archive:${title}.tar)`;
  return new HoldfastError(
    [{ code, message: `can't read the base image ${name}: ${message}`, hint: `${hint} ${other}`.trim() }],
    { cause: error },
  );
}

async function search(
  source: ImageSource,
  content: Content,
  platform: Platform,
  seen: string[],
): Promise<Omit<BaseImage, "name" | "digest"> | undefined> {
  const document = await readJson<ImageManifest | ImageIndex>(source, content);
  if ("manifests" in document) {
    for (const descriptor of document.manifests) {
      if (descriptor.platform && !fits(descriptor.platform, platform)) {
        // Build attestations have the platform "unknown".
        if (descriptor.platform.os !== "unknown") seen.push(platformName(descriptor.platform));
        continue;
      }
      const found = await search(source, await source.manifest(descriptor.digest), platform, seen);
      if (found) return found;
    }
    return undefined;
  }
  if (!/(?:image\.config|container\.image)\.v1\+json$/.test(document.config.mediaType)) return undefined;
  const config = JSON.parse(Buffer.from(await source.blob(document.config)).toString()) as ImageConfig;
  if (!fits(config, platform)) {
    seen.push(platformName(config));
    return undefined;
  }
  const layers = document.layers.map((layer) => ({
    descriptor: { ...layer, mediaType: ociLayerType(layer.mediaType) },
    read: () => source.blob(layer),
    ...(source.repository !== undefined && { repository: source.repository }),
  }));
  return { config, layers };
}

async function readJson<T>(source: ImageSource, { read }: Content): Promise<T> {
  const text = Buffer.from(await read()).toString();
  try {
    return JSON.parse(text) as T;
  } catch (cause) {
    const message = `${source.name} isn't an image that holdfast can read`;
    throw new HoldfastError([{ code: "image-not-found", message }], { cause });
  }
}

export function platformName({ os, architecture }: Platform): string {
  return `${os}/${architecture}`;
}

function fits(offered: Platform, wanted: Platform): boolean {
  return offered.os === wanted.os && offered.architecture === wanted.architecture;
}

/** Docker's media types use the same format. */
function ociLayerType(mediaType: string): string {
  return mediaType
    .replace("application/vnd.docker.image.rootfs.diff.tar.gzip", "application/vnd.oci.image.layer.v1.tar+gzip")
    .replace("application/vnd.docker.image.rootfs.diff.tar", "application/vnd.oci.image.layer.v1.tar");
}
