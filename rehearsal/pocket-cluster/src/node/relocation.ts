/** Maps a container's mount path to its host path. */
export interface Relocation {
  readonly mountPath: string;
  readonly path: string;
}

/**
 * Returns a function that rewrites mount paths to host paths, because pods share the host's file system. It matches at
 * the start of a word or after a separator (`--config=/etc/app`, `a:/b`, `x,/y`), but not inside URLs.
 */
export function relocator(relocations: readonly Relocation[]): (text: string) => string {
  // Match the longest path first, because /data/sub and /data may be different volumes.
  const byLength = [...relocations].sort((a, b) => b.mountPath.length - a.mountPath.length);
  const paths = new Map(byLength.map(({ mountPath, path }) => [trimSlash(mountPath), path]));
  if (paths.size === 0) return (text) => text;
  const pattern = new RegExp(
    `(^|[=:,;\\s"'])(${[...paths.keys()].map(escapePattern).join("|")})(?=$|[/:,;\\s"'])`,
    "g",
  );
  return (text) =>
    text.replace(pattern, (_, before: string, mountPath: string) => before + (paths.get(mountPath) ?? mountPath));
}

function trimSlash(path: string): string {
  return path.length > 1 && path.endsWith("/") ? path.slice(0, -1) : path;
}

function escapePattern(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
}
