import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { HoldfastError } from "@holdfast/fleet/base";
import { fileAt, filesBelow } from "./layer.ts";
import type { LayerFile } from "./layer.ts";

/** Node.js LTS on Debian. */
export const BASE_IMAGE = "docker.io/library/node:24.24.0-bookworm-slim";
/** The official image on Debian. It has the libraries that Node needs. */
export const POSTGRES_IMAGE = "docker.io/library/postgres:18.6-trixie";

/** Contents that an image adds to its base. images/Dockerfile builds the same; a test compares the two. */
export interface Recipe {
  readonly name: string;
  readonly title: string;
  /** File name of the entry point in `dist`. */
  readonly program: string;
  readonly ports: readonly string[];
  /** Additional content from `dist`: a folder, or `.js` files with a given prefix. */
  readonly folder?: string;
  readonly chunks?: string;
  /** True if the image is based on PostgreSQL, with Node.js copied from the Node.js base image. */
  readonly postgresql?: true;
  /** True if the image contains PostgreSQL with DocumentDB. It is only built on request, because that has to be installed first. */
  readonly documentdb?: true;
}

export const recipes: readonly Recipe[] = [
  {
    name: "holdfast-controller",
    title: "holdfast's controller, for every site and the witness",
    program: "controller",
    ports: ["5353/udp", "5353/tcp", "8081/tcp", "8082/tcp"],
  },
  {
    name: "holdfast-postgres",
    title: "A PostgreSQL server with holdfast's agent",
    program: "postgres-agent",
    ports: ["5432/tcp", "8432/tcp", "9000/tcp"],
    chunks: "postgres-agent-",
    postgresql: true,
  },
  {
    name: "holdfast-documentdb",
    title: "A PostgreSQL server with DocumentDB and holdfast's agent",
    program: "postgres-agent",
    ports: ["5432/tcp", "8432/tcp", "9000/tcp"],
    chunks: "postgres-agent-",
    documentdb: true,
  },
  {
    name: "holdfast-mongodb-gateway",
    title: "MongoDB's protocol in front of a store with engine: documentdb",
    program: "mongodb-gateway",
    ports: ["27017/tcp", "8080/tcp"],
  },
  {
    name: "ratings-api",
    title: "The API of the ratings sample",
    program: "ratings-api",
    ports: ["3000/tcp"],
    chunks: "ratings-api-",
  },
  {
    name: "ratings-web",
    title: "The web page of the ratings sample",
    program: "ratings-web",
    ports: ["8080/tcp"],
    folder: "ratings-web",
  },
];

/** Returns the files that an image adds to its base, except Node.js and DocumentDB. */
export function filesOf({ program, folder, chunks }: Recipe, dist: string): readonly LayerFile[] {
  return [
    // Makes Node load the bundles as ES modules.
    { path: "app/package.json", content: Buffer.from('{ "type": "module" }\n') },
    fileAt(licenceBeside(dist), "app/LICENSE"),
    fileAt(join(dist, "third-party-licenses.txt"), "app/third-party-licenses.txt"),
    fileAt(join(dist, `${program}.js`), `app/${program}.js`),
    ...(folder === undefined ? [] : filesBelow(join(dist, folder), `app/${folder}`)),
    ...(chunks === undefined ? [] : readdirSync(join(dist, "chunks")))
      .filter((name) => name.startsWith(chunks ?? "") && name.endsWith(".js"))
      .map((name) => fileAt(join(dist, "chunks", name), `app/chunks/${name}`)),
  ];
}

/** Finds LICENSE: next to `dist` in the npm package, or at the root of the repository. */
function licenceBeside(dist: string): string {
  const places = [join(dist, "../LICENSE"), join(dist, "../../../LICENSE")];
  const found = places.find((path) => existsSync(path));
  if (found !== undefined) return found;
  throw new HoldfastError([
    {
      code: "image-part-missing",
      message: `holdfast's LICENSE wasn't found next to ${dist}`,
      hint: "Install holdfast again: npm install holdfast",
    },
  ]);
}
