import { expect, it } from "vitest";
import { requireDocumentdb } from "./documentdb.ts";

const linux = (architecture: string) => ({ os: "linux", architecture });
const installed = {
  folder: "/lab/documentdb",
  packages: [
    { name: "proj-data", version: "9.6.0-1", architecture: "all" },
    { name: "postgresql-18", version: "18.6-1", architecture: "amd64" },
  ],
};

it("refuses to build DocumentDB's image without the packages, or for another architecture", () => {
  expect(requireDocumentdb(installed, [linux("amd64")])).toBe(installed);
  expect(() => requireDocumentdb(undefined, [linux("amd64")])).toThrow("aren't installed");
  expect(() => requireDocumentdb(installed, [linux("amd64"), linux("arm64")])).toThrow(
    "can't build holdfast-documentdb for linux/arm64: the installed packages are for amd64",
  );
});
