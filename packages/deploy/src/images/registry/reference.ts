import { HoldfastError } from "@holdfast/fleet/base";

/** A parsed image reference. */
export interface Reference {
  /** Registry host, used to look up credentials: `docker.io`, `contoso.azurecr.io`, `localhost:5000`. */
  readonly host: string;
  readonly path: string;
  /** A tag or a digest. */
  readonly version: string;
}

const SYNTAX =
  /^(?<path>[a-z0-9]+(?:(?:\.|_{1,2}|-+|\/)[a-z0-9]+)*)(?::(?<tag>\w[\w.-]{0,127}))?(?:@(?<digest>sha256:[0-9a-f]{64}))?$/;

/** Parses a reference like Docker: `node:24` is `docker.io/library/node:24`. A digest takes precedence over a tag. */
export function parseReference(text: string): Reference {
  const [first = "", ...rest] = text.split("/");
  const hasHost = rest.length > 0 && (/[.:]/.test(first) || first === "localhost");
  const host = hasHost ? first : "docker.io";
  const { path, tag, digest } = SYNTAX.exec(hasHost ? rest.join("/") : text)?.groups ?? {};
  if (path === undefined)
    throw new HoldfastError([
      {
        code: "usage",
        message: `"${text}" isn't a valid image name`,
        hint: "For example: registry.example.com/team/node:24-bookworm-slim",
      },
    ]);
  const official = host === "docker.io" && !path.includes("/");
  return { host, path: official ? `library/${path}` : path, version: digest ?? tag ?? "latest" };
}
