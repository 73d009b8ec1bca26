import type { BuiltImage } from "./build-image.ts";
import type { Repository } from "./registry/repository.ts";

/** Pushes each platform's image, then the index, then the SBOMs. Returns the number of bytes uploaded. */
export async function pushImage(repository: Repository, image: BuiltImage, tag: string): Promise<number> {
  let sent = 0;
  for (const platform of image.platforms) sent += await repository.push(platform);
  await repository.pushManifest(image.top, tag);
  for (const [index, list] of image.lists.entries()) {
    const subject = image.platforms[index]?.manifest.descriptor;
    if (subject) await repository.attach(list, subject);
  }
  return sent;
}
