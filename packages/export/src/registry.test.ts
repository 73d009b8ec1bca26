import { readdirSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { renderFamilies } from "./index.ts";

describe("the registry of render families", () => {
  it("has every folder of this package", () => {
    const subfolders = (folder: string) =>
      readdirSync(new URL(folder, import.meta.url), { withFileTypes: true })
        .filter((entry) => entry.isDirectory())
        .map((entry) => entry.name);
    const folders = [...subfolders("."), ...subfolders("azure-stack-hub")].filter(
      (name) => !["azure-stack-hub", "syntax", "secret-storage", "testing"].includes(name),
    );
    const registered = renderFamilies.map(({ id }) => (id === "databases" ? "operators" : id));
    expect(folders.toSorted()).toEqual(registered.toSorted());
  });
});
