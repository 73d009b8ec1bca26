import { readdirSync } from "node:fs";
import { join } from "node:path";

/**
 * Finds files in the families' folders that holdfast didn't write. Pipelines apply these folders completely, so such files would be deployed
 * although the fleet file doesn't mention them. Symbolic links aren't followed: the link itself is reported.
 */
export function foreignFiles(root: string, ours: ReadonlySet<string>): string[] {
  const families = new Set([...ours].map((path) => path.split("/", 1)[0] ?? ""));
  return [...families].flatMap((family) => filesBelow(root, family)).filter((path) => !ours.has(path));
}

function filesBelow(root: string, folder: string): string[] {
  return entriesOf(join(root, folder)).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    return entry.isDirectory() ? filesBelow(root, path) : [path];
  });
}

function entriesOf(folder: string) {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "ENOENT" || code === "ENOTDIR") return [];
    throw error;
  }
}
