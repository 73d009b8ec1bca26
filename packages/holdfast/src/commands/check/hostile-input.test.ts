import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { afterAll, beforeAll, describe, expect, it } from "vitest";

let folder = "";
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "holdfast-hostile-"));
  // Bundled once: starting from the sources would take longer than the checks.
  await build({
    entryPoints: [fileURLToPath(new URL("../../main.ts", import.meta.url))],
    bundle: true,
    splitting: true,
    platform: "node",
    format: "esm",
    outdir: folder,
    outExtension: { ".js": ".mjs" },
    banner: { js: 'import { createRequire } from "node:module"; const require = createRequire(import.meta.url);' },
    logLevel: "error",
    // Otherwise esbuild fails if a parent folder has a malformed tsconfig.json.
    tsconfigRaw: {},
  });
});
afterAll(() => {
  rmSync(folder, { recursive: true });
});

/**
 * As users run it, with little memory and time: what grows with the input wouldn't survive. Processor time, of which the start takes less than a
 * second: how long it takes depends on what else the machine does.
 */
function check(file: string) {
  const limited = ["-c", 'ulimit -t 3 && exec "$@"', "sh", process.execPath, "--max-old-space-size=192"];
  return spawnSync("sh", [...limited, join(folder, "main.mjs"), "check", file], {
    encoding: "utf8",
    timeout: 600_000,
    env: { ...process.env, NO_COLOR: "1", COLUMNS: "" },
  });
}

const files: readonly (readonly [what: string, write: (file: string) => void, code: string])[] = [
  [
    "50 MB of YAML",
    (file) => {
      writeFileSync(file, "a: 1\n".repeat(10_000_000));
    },
    "file-unreadable",
  ],
  [
    "5 GB of nothing",
    (file) => {
      writeFileSync(file, "");
      truncateSync(file, 5_000_000_000);
    },
    "file-unreadable",
  ],
  [
    "a program",
    (file) => {
      writeFileSync(
        file,
        Buffer.from([0x7f, 0x45, 0x4c, 0x46, 2, 1, 1, 0, ...Array.from({ length: 60_000 }, (_, index) => index % 251)]),
      );
    },
    "file-unreadable",
  ],
  [
    "random bytes",
    (file) => {
      writeFileSync(file, Buffer.from(Array.from({ length: 200_000 }, (_, index) => 1 + ((index * 7919) % 255))));
    },
    "file-unreadable",
  ],
  [
    "UTF-16",
    (file) => {
      writeFileSync(file, Buffer.from("\ufeffkind: Fleet\n".repeat(1_000), "utf16le"));
    },
    "file-unreadable",
  ],
  [
    "a NUL in the middle",
    (file) => {
      writeFileSync(file, "kind: Fl\u0000eet\n");
    },
    "file-unreadable",
  ],
  [
    "15 MB on one line",
    (file) => {
      writeFileSync(file, "x".repeat(15_000_000));
    },
    "document-too-complex",
  ],
  [
    "a bomb of aliases",
    (file) => {
      writeFileSync(
        file,
        `a0: &a0 [x]\n${Array.from({ length: 40 }, (_, n) => `a${n + 1}: &a${n + 1} [*a${n}, *a${n}]`).join("\n")}\n`,
      );
    },
    "document-too-complex",
  ],
  [
    "a cycle",
    (file) => {
      writeFileSync(file, "apiVersion: &a [*a]\n");
    },
    "document-too-complex",
  ],
  [
    "deep nesting",
    (file) => {
      writeFileSync(file, `a: ${"[".repeat(100_000)}`);
    },
    "document-too-complex",
  ],
];

describe("holdfast check, given what is no fleet file", () => {
  it.each(files)("refuses %s with a code, soon, in little memory", (_, write, code) => {
    const file = join(folder, "hostile.yaml");
    write(file);
    const { status, stdout, stderr } = check(file);
    rmSync(file);
    expect([status, stdout]).toEqual([2, ""]);
    expect(stderr).toContain(`error[${code}]`);
    expect(stderr.length).toBeLessThan(4_000);
  });

  it.runIf(process.platform === "linux")("refuses a device that never ends, and a pipe without a writer", () => {
    const pipe = join(folder, "pipe");
    spawnSync("mkfifo", [pipe]);
    for (const file of ["/dev/zero", pipe]) {
      const { status, stderr } = check(file);
      expect(status).toBe(2);
      expect(stderr).toContain(`error[file-unreadable]: cannot read ${file}: it isn't a regular file`);
    }
  });
});
