import { readdirSync } from "node:fs";
import { join, relative } from "node:path";
import { expect } from "vitest";
import type { Fleet } from "@holdfast/fleet";
import type { RenderFamily } from "../rendered-file.ts";
import { allFiles } from "./examples.ts";
import { goldenTexts } from "./golden-texts.ts";

/** Asserts that a family's output for these fleets matches the golden files in `testdata`, with none missing or left over. */
export async function expectGoldenFiles(
  family: RenderFamily,
  testFolder: string,
  fleets: readonly { readonly name: string; readonly fleet: Fleet }[],
): Promise<void> {
  const folder = join(testFolder, "testdata");
  const golden = goldenTexts(fleets.map((each) => ({ ...each, files: allFiles(family, each.fleet) })));
  for (const [name, content] of golden) await expect(content, name).toMatchFileSnapshot(join(folder, name));
  const left = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)))
    // Skip other top-level files, which are input fleet files.
    .filter((name) => (name.includes("/") || name.endsWith(".diff")) && !golden.has(name));
  expect(left, `files in ${folder} that are no longer rendered: delete them`).toEqual([]);
}
