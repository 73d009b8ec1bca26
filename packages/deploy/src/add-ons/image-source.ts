import type { Fleet, Member } from "@holdfast/fleet";

/** A third-party image, and where it is published. */
export interface PublishedImage {
  readonly host: string;
  readonly path: string;
  readonly tag: string;
}

/** Where a site pulls an image from. */
export interface ImageSource {
  /** Host, with an optional prefix for the image's path. */
  readonly registry: string;
  readonly path: string;
  readonly tag: string;
}

/** Uses the publisher's registry if the site can reach it, otherwise the fleet's own, to which `mirror.sh` copies it (R7, R60). */
export function imageSource(fleet: Fleet, member: Member, image: PublishedImage): ImageSource {
  const { host, path, tag } = image;
  return { registry: reaches(member, "images", host) ? host : fleet.registry.server, path, tag };
}

export function mirroredImage(fleet: Fleet, image: PublishedImage): string {
  return `${fleet.registry.server}/${image.path}:${image.tag}`;
}

export function publishedName({ host, path, tag }: PublishedImage): string {
  return `${host}/${path}:${tag}`;
}

/** A site with an egress allowlist can reach only the listed hosts. A disconnected Hub can reach none. */
export function reaches({ platform, network }: Member, purpose: "images" | "charts", host: string): boolean {
  if (platform.kind === "azure-stack-hub" && platform.connectivity === "disconnected") return false;
  const { allowed, destinations } = network.egress;
  if (allowed !== "listed") return allowed === "all";
  return destinations.some((each) => each.purpose === purpose && matches(each.host, host));
}

function matches(pattern: string, host: string): boolean {
  return pattern.startsWith("*.") ? host.endsWith(pattern.slice(1)) : pattern === host;
}
