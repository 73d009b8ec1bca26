import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** Location of the reference data, outside the repository. Undefined if it is missing, which is an error in CI. */
export const reference = findReference();

export function referenceJson(path: string): unknown {
  return JSON.parse(readFileSync(join(reference ?? "", path), "utf8"));
}

function findReference(): string | undefined {
  for (let folder = import.meta.dirname; folder !== dirname(folder); folder = dirname(folder)) {
    const candidate = join(folder, "shared/reference");
    if (existsSync(candidate)) return candidate;
  }
  if (process.env["HOLDFAST_CI"] !== undefined) throw new Error("no shared/reference beside the work tree");
  return undefined;
}
