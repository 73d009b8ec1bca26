import { imageSource } from "@holdfast/deploy/add-ons";
import type { PublishedImage } from "@holdfast/deploy/add-ons";
import type { SiteContext } from "@holdfast/deploy/manifests";
import { membersOf } from "@holdfast/fleet";
import { assert } from "@holdfast/fleet/base";

/** Full reference of an image, from the registry that this site can reach. */
export function imageAt({ fleet, name }: SiteContext, image: PublishedImage): string {
  const member = membersOf(fleet).find((each) => each.name === name);
  assert(member !== undefined, `${name} is a site of the fleet or its witness`);
  const { registry, path, tag } = imageSource(fleet, member, image);
  return `${registry}/${path}:${tag}`;
}
