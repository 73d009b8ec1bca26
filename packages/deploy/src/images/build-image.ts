import { version } from "@holdfast/fleet/base";
import type { BaseImage } from "./base-image.ts";
import { DOCUMENTDB_ENVIRONMENT } from "./documentdb.ts";
import { listParts } from "./list-parts.ts";
import type { PlatformImage } from "./list-parts.ts";
import type { Layer } from "./layer.ts";
import { jsonContent, mediaTypes } from "./oci.ts";
import type { Artifact, Content, ImageConfig, ImageIndex, ImageManifest, Platform } from "./oci.ts";
import type { Recipe } from "./recipes.ts";

/** An image for one or more platforms, each with a software bill of materials (SBOM). */
export interface BuiltImage {
  readonly name: string;
  /** The tag's target: a manifest, or a multi-platform index. */
  readonly top: Content;
  readonly platforms: readonly Artifact[];
  /** SBOMs. Each refers to its image manifest as its subject. */
  readonly lists: readonly Artifact[];
}

/** Same user as in the manifests. It must be numeric for `runAsNonRoot`. */
const USER = "65534:65534";
const CREATED = "1970-01-01T00:00:00Z";

/** Adds layers to a base image. The result is deterministic. */
export function buildPlatform(recipe: Recipe, base: BaseImage, platform: Platform, layers: readonly Layer[]): Artifact {
  const labels = {
    "org.opencontainers.image.title": recipe.name,
    "org.opencontainers.image.description": recipe.title,
    "org.opencontainers.image.version": version,
    "org.opencontainers.image.licenses": "Apache-2.0",
    ...(base.name !== undefined && { "org.opencontainers.image.base.name": base.name }),
    "org.opencontainers.image.base.digest": base.digest,
  };
  const config: ImageConfig = {
    ...platform,
    created: CREATED,
    config: {
      User: USER,
      Env: [
        ...(base.config.config?.Env ?? []),
        "NODE_ENV=production",
        ...(recipe.documentdb === true ? [DOCUMENTDB_ENVIRONMENT] : []),
      ],
      Entrypoint: ["node", `/app/${recipe.program}.js`],
      WorkingDir: "/app",
      ExposedPorts: Object.fromEntries(recipe.ports.map((port) => [port, {}])),
      Labels: labels,
    },
    rootfs: { type: "layers", diff_ids: [...base.config.rootfs.diff_ids, ...layers.map(({ diffId }) => diffId)] },
    history: [
      ...(base.config.history ?? []),
      ...layers.map(() => ({ created: CREATED, created_by: `holdfast ${version}` })),
    ],
  };
  const described = jsonContent(mediaTypes.config, config);
  const contents = [...base.layers, ...layers.map(({ content }) => content)];
  const manifest: ImageManifest = {
    schemaVersion: 2,
    mediaType: mediaTypes.manifest,
    config: described.descriptor,
    layers: contents.map(({ descriptor }) => descriptor),
    annotations: labels,
  };
  return { manifest: jsonContent(mediaTypes.manifest, manifest, { platform }), blobs: [described, ...contents] };
}

/** Combines the platforms of an image. A single platform needs no index. */
export function joinPlatforms(recipe: Recipe, images: readonly PlatformImage[], dist: string): BuiltImage {
  const manifests = images.map(({ artifact }) => artifact.manifest);
  const index: ImageIndex = {
    schemaVersion: 2,
    mediaType: mediaTypes.index,
    manifests: manifests.map(({ descriptor }) => descriptor),
  };
  const [only, ...others] = manifests;
  return {
    name: recipe.name,
    top: only !== undefined && others.length === 0 ? only : jsonContent(mediaTypes.index, index),
    platforms: images.map(({ artifact }) => artifact),
    lists: images.map((image) => attachment(listParts(recipe, image, dist), image.artifact.manifest)),
  };
}

const LIST_TYPE = "application/vnd.cyclonedx+json";

/** Creates a manifest that attaches a document to an image. */
function attachment(document: object, { descriptor: { mediaType, digest, size } }: Content): Artifact {
  const content = jsonContent(LIST_TYPE, document);
  const empty = jsonContent(mediaTypes.empty, {});
  const manifest: ImageManifest = {
    schemaVersion: 2,
    mediaType: mediaTypes.manifest,
    artifactType: LIST_TYPE,
    config: empty.descriptor,
    layers: [content.descriptor],
    subject: { mediaType, digest, size },
  };
  return { manifest: jsonContent(mediaTypes.manifest, manifest, { artifactType: LIST_TYPE }), blobs: [empty, content] };
}
