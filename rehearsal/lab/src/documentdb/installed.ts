import { existsSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { stateFolder, stateFolderPath } from "../state-folder.ts";

/** Layout of Debian packages. PostgreSQL finds its files relative to this folder. */
export const BIN = "usr/lib/postgresql/18/bin";

/** Lists the installed Debian packages, one file name per line. */
export const PACKAGE_LIST = "packages.txt";

export function documentdbFolder(environment: NodeJS.ProcessEnv): string {
  return join(stateFolder(stateFolderPath(environment)).cache, "documentdb");
}

/** Returns the folder with PostgreSQL and DocumentDB: `HOLDFAST_DOCUMENTDB_BIN_DIR`, or the folder of `lab install`. */
export function findDocumentdb(environment: NodeJS.ProcessEnv): string | undefined {
  const folders = [environment["HOLDFAST_DOCUMENTDB_BIN_DIR"], join(documentdbFolder(environment), BIN)];
  return folders.find((folder) => folder !== undefined && existsSync(join(folder, "postgres")));
}

/** Returns the folder that `lab install` wrote and the Debian packages in it. Undefined if the programs are missing or come from elsewhere. */
export function findDocumentdbPackages(environment: NodeJS.ProcessEnv) {
  const binaries = findDocumentdb(environment);
  if (binaries === undefined) return undefined;
  const folder = join(binaries, relative(BIN, "."));
  if (!existsSync(join(folder, PACKAGE_LIST))) return undefined;
  const files = readFileSync(join(folder, PACKAGE_LIST), "utf8").matchAll(/^(.+)_(.+)_(.+)\.deb$/gm);
  // apt escapes the colon of a version in file names.
  const packages = [...files].map(([, name = "", version = "", architecture = ""]) => ({
    name,
    version: decodeURIComponent(version),
    architecture,
  }));
  return { folder, packages };
}
