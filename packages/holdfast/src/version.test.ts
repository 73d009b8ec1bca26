import { expect, it } from "vitest";
import { version } from "@holdfast/fleet/base";
import manifest from "../package.json" with { type: "json" };

it("is published with the version that it prints and tags its images with, which is that of packages/fleet", () => {
  expect(manifest.version).toBe(version);
});
