import { spawnSync } from "node:child_process";
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";

const bin = fileURLToPath(new URL("../bin/holdfast.js", import.meta.url));
const main = fileURLToPath(new URL("./main.ts", import.meta.url));

describe("the program that npx runs", () => {
  it("asks for a newer Node.js in one line", () => {
    const pretend = 'data:text/javascript,Object.defineProperty(process,"versions",{value:{node:"20.18.3"}})';
    const { status, stderr } = spawnSync(process.execPath, ["--import", pretend, bin, "check"], { encoding: "utf8" });
    expect([status, stderr]).toEqual([2, "holdfast needs Node.js 20.19 or newer; this is 20.18.3.\n"]);
  });

  it("says what to do where it is not built", () => {
    const folder = mkdtempSync(join(tmpdir(), "holdfast-bin-"));
    mkdirSync(join(folder, "bin"));
    writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
    copyFileSync(bin, join(folder, "bin/holdfast.js"));
    const { status, stderr } = spawnSync(process.execPath, [join(folder, "bin/holdfast.js"), "check"], {
      encoding: "utf8",
    });
    rmSync(folder, { recursive: true });
    expect([status, stderr]).toEqual([2, expect.stringContaining("npm ci")]);
  });

  it("runs check with the code that an earlier run compiled, unless the bundle has changed or the cache is unusable", () => {
    const folder = mkdtempSync(join(tmpdir(), "holdfast-bin-"));
    for (const name of ["bin", "dist"]) mkdirSync(join(folder, name));
    writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
    writeFileSync(join(folder, "dist/holdfast.js"), 'console.log("any other command");');
    const script = join(folder, "dist/check.cjs");
    writeFileSync(script, 'console.log(require("node:path").sep, process.argv[3]); // the end');
    copyFileSync(bin, join(folder, "bin/holdfast.js"));
    const run = (...words: string[]) => {
      const { stdout, stderr } = spawnSync(process.execPath, [join(folder, "bin/holdfast.js"), ...words], {
        encoding: "utf8",
      });
      return stdout + stderr;
    };
    const caches = () => readdirSync(join(folder, "dist")).filter((name) => name.endsWith(".cache"));

    expect(run("check", "a")).toBe("/ a\n");
    const [cache = "none"] = caches();
    const compiled = readFileSync(join(folder, "dist", cache));
    expect(run("check", "b")).toBe("/ b\n");
    expect([caches(), readFileSync(join(folder, "dist", cache))]).toEqual([[cache], compiled]);

    writeFileSync(join(folder, "dist", cache), compiled.subarray(0, 100));
    expect(run("check", "c")).toBe("/ c\n");
    expect(readFileSync(join(folder, "dist", cache)).length).toBe(compiled.length);

    // Another bundle of the same length and date: npm gives all files of a package the same date.
    const { atime, mtime } = statSync(script);
    writeFileSync(script, readFileSync(script, "utf8").replace("process.argv[3]", '"é",  "changed"'));
    utimesSync(script, atime, mtime);
    expect(run("check", "d")).toBe("/ é changed\n");

    // Nothing can be written where a folder stands.
    for (const name of caches()) {
      rmSync(join(folder, "dist", name));
      mkdirSync(join(folder, "dist", name));
    }
    expect(run("check", "d")).toBe("/ é changed\n");
    expect(run("render")).toBe("any other command\n");
    rmSync(folder, { recursive: true });
  });

  it("ends quietly when the reader of its output has gone", () => {
    const script = `"${process.execPath}" --import tsx "${main}" schema | head -n 1; echo "\${PIPESTATUS[0]}"`;
    const { stdout, stderr } = spawnSync("bash", ["-c", script], { encoding: "utf8" });
    expect([stdout, stderr]).toEqual(["{\n0\n", ""]);
  });
});
