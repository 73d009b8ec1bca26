import { isAbsolute, relative, resolve, sep } from "node:path";
import { pathToFileURL } from "node:url";

/**
 * Returns a file's path as a URI, relative to `folder` if the file is below it. Relative paths stay valid in other checkouts of the
 * repository.
 */
export function uriOf(file: string, folder: string): string {
  const path = relative(folder, resolve(folder, file));
  if (path === ".." || path.startsWith(`..${sep}`) || isAbsolute(path))
    return pathToFileURL(resolve(folder, file)).href;
  // encodeURIComponent also escapes a colon in the first part, which would otherwise be read as a scheme.
  return path.split(sep).map(encodeURIComponent).join("/");
}
