import { ownImage, POSTGRESQL_MAJOR } from "@holdfast/fleet";
import type { OwnImage, PostgresqlStore, Registry } from "@holdfast/fleet";

/** MongoDB's community server, mirrored to the fleet's registry with the same name. */
const MONGODB_VERSION = "8.0";

export function controllerImage(registry: Registry): OwnImage {
  return ownImage(registry, "holdfast-controller");
}

export function postgresImage(
  registry: Registry,
  { mongodbGateway, version }: Pick<PostgresqlStore, "mongodbGateway" | "version">,
): OwnImage {
  if (version !== POSTGRESQL_MAJOR)
    return ownImage(
      { ...registry, server: `${registry.server}/postgresql-${version}`, images: {} },
      "holdfast-postgres",
    );
  return ownImage(registry, mongodbGateway === undefined ? "holdfast-postgres" : "holdfast-documentdb");
}

export function mongodbImage(registry: Registry): OwnImage {
  return { image: `${registry.server}/mongo:${MONGODB_VERSION}`, version: MONGODB_VERSION };
}

/** Returns the tag of an image reference, if any. Ignores digests, which aren't human-readable. */
export function imageTag(image: string): string | undefined {
  const name = image.slice(image.lastIndexOf("/") + 1).split("@")[0] ?? "";
  const colon = name.indexOf(":");
  return colon === -1 ? undefined : name.slice(colon + 1);
}
