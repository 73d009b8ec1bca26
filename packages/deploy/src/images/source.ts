import type { ImageSource } from "./base-image.ts";
import { layoutSource } from "./layout-file.ts";
import { RegistryClient } from "./registry/client.ts";
import type { ClientOptions } from "./registry/client.ts";
import { parseReference } from "./registry/reference.ts";
import { Repository } from "./registry/repository.ts";

/** Treats a path (`./base.tar`, `/media/base`) as an OCI layout, and anything else as a registry image reference. */
export function imageSource(base: string, options: ClientOptions): ImageSource {
  if (/^\.{0,2}\//.test(base) || base.endsWith(".tar")) return layoutSource(base);
  const { host, path, version } = parseReference(base);
  const repository = new Repository(new RegistryClient(host, options), path);
  return {
    name: base,
    repository: repository.name,
    top: () => repository.manifest(version),
    manifest: (digest) => repository.manifest(digest),
    blob: (descriptor) => repository.blob(descriptor),
  };
}
