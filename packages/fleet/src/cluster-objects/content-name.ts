const DIGEST = /-[0-9a-f]{10}$/;

/** Returns a content-addressed ConfigMap name, so that new content creates a new object. `digest`: at least 10 hexadecimal digits. */
export function contentName(name: string, digest: string): string {
  return `${name}-${digest.slice(0, 10)}`;
}

/** The name without the digest of the content. */
export function stemOf(name: string): string {
  return name.replace(DIGEST, "");
}
