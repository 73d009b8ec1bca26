import { findBase } from "./base-image.ts";
import type { BaseImage, ImageSource } from "./base-image.ts";
import { buildPlatform, joinPlatforms } from "./build-image.ts";
import type { BuiltImage } from "./build-image.ts";
import { documentdbFiles, requireDocumentdb } from "./documentdb.ts";
import type { DocumentdbPackages } from "./documentdb.ts";
import { packLayer } from "./layer.ts";
import type { PlatformImage } from "./list-parts.ts";
import { findNode } from "./node-program.ts";
import type { Platform } from "./oci.ts";
import { filesOf } from "./recipes.ts";
import type { Recipe } from "./recipes.ts";

export interface Assembly {
  /** Image with Node.js. */
  readonly base: ImageSource;
  /** Image with PostgreSQL, for the recipes that need it. */
  readonly postgresBase: ImageSource;
  /** Undefined if they aren't installed. */
  readonly documentdb: DocumentdbPackages | undefined;
  readonly platforms: readonly Platform[];
  /** Folder with the bundles. */
  readonly dist: string;
}

/** Makes an image from the bundles and a base image. */
export async function assembleImage(recipe: Recipe, assembly: Assembly): Promise<BuiltImage> {
  const { platforms, dist } = assembly;
  const documentdb = recipe.documentdb === true ? requireDocumentdb(assembly.documentdb, platforms) : undefined;
  const images: PlatformImage[] = [];
  for (const platform of platforms) {
    const node = await findBase(assembly.base, platform, "--base");
    const bases: readonly [BaseImage, ...BaseImage[]] =
      recipe.postgresql === true ? [await findBase(assembly.postgresBase, platform, "--postgres-base"), node] : [node];
    const layers = [
      ...(recipe.postgresql === true ? [await packLayer([await findNode(node)])] : []),
      ...(documentdb === undefined ? [] : [await packLayer(documentdbFiles(documentdb))]),
      await packLayer(filesOf(recipe, dist)),
    ];
    const artifact = buildPlatform(recipe, bases[0], platform, layers);
    images.push({ platform, bases, debianPackages: documentdb?.packages ?? [], artifact });
  }
  return joinPlatforms(recipe, images, dist);
}
