import { mkdtempSync, readdirSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { HoldfastError } from "@holdfast/fleet/base";
import { findBase } from "./base-image.ts";
import type { BuiltImage } from "./build-image.ts";
import { contentOf, mediaTypes } from "./oci.ts";
import { saveImages } from "./save-images.ts";
import { imageSource } from "./source.ts";

let folder = "";
beforeEach(() => (folder = mkdtempSync(join(tmpdir(), "holdfast-save-"))));
afterEach(() => rmSync(folder, { recursive: true }));

function imageOf(read: () => Promise<Uint8Array>): BuiltImage {
  const layer = { ...contentOf(mediaTypes.layer, Buffer.alloc(2_000_000, 1)), read };
  const manifest = contentOf(mediaTypes.manifest, Buffer.from("{}"));
  return { name: "a", top: manifest, platforms: [{ manifest, blobs: [layer, manifest] }], lists: [] };
}

const whole = imageOf(() => Promise.resolve(Buffer.alloc(2_000_000, 1)));

it("ends with a clear error when the disk is full, and leaves nothing behind", async () => {
  symlinkSync("/dev/full", join(folder, "images.tar.part"));
  const saving = saveImages(join(folder, "images.tar"), [
    { reference: "registry.example/a:1", image: whole },
    { reference: "registry.example/b:1", image: whole },
  ]);
  await expect(saving).rejects.toMatchObject({
    problems: [{ code: "file-unwritable", hint: expect.stringContaining("The disk is full") }],
  });
  expect(readdirSync(folder)).toEqual([]);
});

it("leaves nothing behind when an image can't be read", async () => {
  const broken = imageOf(() => Promise.reject(new HoldfastError([{ code: "registry-error", message: "gone" }])));
  const saving = saveImages(join(folder, "images.tar"), [{ reference: "registry.example/a:1", image: broken }]);
  await expect(saving).rejects.toThrow("registry-error: gone");
  expect(readdirSync(folder)).toEqual([]);
});

it("proposes another base image when the registry of the usual one can't be reached", async () => {
  const source = imageSource("127.0.0.1:1/library/node:24-slim", { plainHttp: true });
  await expect(findBase(source, { os: "linux", architecture: "amd64" }, "--base")).rejects.toMatchObject({
    problems: [
      {
        code: "registry-unreachable",
        message: expect.stringMatching(/^can't read the base image 127.0.0.1:1\/library\/node:24-slim: /),
        hint: expect.stringContaining("--base registry.example/mirror/node:24-slim, or a file: --base ./node.tar"),
      },
    ],
  });
});
