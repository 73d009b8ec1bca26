import { readFileSync } from "node:fs";
import { join } from "node:path";
import { version } from "@holdfast/fleet/base";
import type { BaseImage } from "./base-image.ts";
import type { DebianPackage } from "./documentdb.ts";
import type { Artifact, Platform } from "./oci.ts";
import type { Recipe } from "./recipes.ts";

/** An image for one platform. `bases`: its base image, and the image that provides Node.js if that differs. */
export interface PlatformImage {
  readonly platform: Platform;
  readonly bases: readonly BaseImage[];
  /** Packages that holdfast adds to the base. */
  readonly debianPackages: readonly DebianPackage[];
  readonly artifact: Artifact;
}

interface Package {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
}

/** Returns an image's software bill of materials as CycloneDX 1.6. It lists the packages that holdfast adds, and the base images without their contents. */
export function listParts(recipe: Recipe, { bases, debianPackages, artifact }: PlatformImage, dist: string): object {
  const bundled = JSON.parse(readFileSync(join(dist, "packages.json"), "utf8")) as Record<string, readonly Package[]>;
  return {
    bomFormat: "CycloneDX",
    specVersion: "1.6",
    version: 1,
    metadata: {
      component: {
        type: "container",
        name: recipe.name,
        version,
        hashes: [{ alg: "SHA-256", content: artifact.manifest.descriptor.digest.replace("sha256:", "") }],
        licenses: [{ license: { id: "Apache-2.0" } }],
      },
    },
    components: [
      ...bases.map(({ name = "base image", digest }) => ({
        type: "container",
        name,
        hashes: [{ alg: "SHA-256", content: digest.replace("sha256:", "") }],
      })),
      ...debianPackages.map(({ name, version, architecture }) => ({
        type: "library",
        name,
        version,
        purl: `pkg:deb/debian/${name}@${encodeURIComponent(version)}?arch=${architecture}`,
      })),
      ...(bundled[recipe.program] ?? []).map(({ name, version, license }) => ({
        type: "library",
        name,
        version,
        ...(license !== undefined && { licenses: [{ expression: license }] }),
        purl: `pkg:npm/${name.replace("@", "%40")}@${version}`,
      })),
    ],
  };
}
