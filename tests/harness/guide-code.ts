import { readFileSync } from "node:fs";
import { join } from "node:path";

/** Returns the first group of a pattern in a page of docs/guide, so that a test runs what readers copy. */
export function fromGuide(page: string, pattern: RegExp): string {
  const found = pattern.exec(readFileSync(join(import.meta.dirname, "../../docs/guide", page), "utf8"))?.[1];
  if (found === undefined) throw new Error(`docs/guide/${page} has nothing that matches ${String(pattern)}`);
  return found;
}
