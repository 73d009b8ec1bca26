import { readdirSync, readlinkSync } from "node:fs";
import { join, relative } from "node:path";
import { HoldfastError } from "@holdfast/fleet/base";
import { platformName } from "./base-image.ts";
import { filesBelow } from "./layer.ts";
import type { LayerFile } from "./layer.ts";
import type { Platform } from "./oci.ts";

export interface DebianPackage {
  readonly name: string;
  readonly version: string;
  /** `all` if the package contains no programs. */
  readonly architecture: string;
}

/** PostgreSQL with DocumentDB, as `holdfast lab install documentdb` unpacks it. */
export interface DocumentdbPackages {
  readonly folder: string;
  readonly packages: readonly DebianPackage[];
}

const PATH = "app/documentdb";
export const DOCUMENTDB_ENVIRONMENT = `POSTGRES_BIN_DIR=/${PATH}/usr/lib/postgresql/18/bin`;

/** Throws a `HoldfastError` unless the packages are installed and run on all `platforms`. */
export function requireDocumentdb(
  installed: DocumentdbPackages | undefined,
  platforms: readonly Platform[],
): DocumentdbPackages {
  if (installed === undefined)
    throw new HoldfastError([
      {
        code: "image-part-missing",
        message: "holdfast-documentdb needs PostgreSQL with DocumentDB from Debian's packages, which aren't installed",
        hint: "Run holdfast lab install documentdb. If HOLDFAST_DOCUMENTDB_BIN_DIR is set, unset it first.",
      },
    ]);
  const architecture = installed.packages.find((each) => each.architecture !== "all")?.architecture;
  const other = platforms.find((platform) => platform.architecture !== architecture);
  if (other === undefined) return installed;
  throw new HoldfastError([
    {
      code: "image-part-missing",
      message: `can't build holdfast-documentdb for ${platformName(other)}: the installed packages are for ${architecture}`,
      hint: `Run this command on a machine with ${other.architecture}, or build that image with Docker.`,
    },
  ]);
}

/** Returns the files of the packages, including the links by which programs find their libraries. */
export function documentdbFiles({ folder }: DocumentdbPackages): readonly LayerFile[] {
  const links = readdirSync(folder, { withFileTypes: true, recursive: true })
    .filter((entry) => entry.isSymbolicLink())
    .map((entry) => join(entry.parentPath, entry.name))
    .map((link) => ({ path: `${PATH}/${relative(folder, link)}`, linkTo: readlinkSync(link) }));
  return [...filesBelow(folder, PATH), ...links];
}
