#!/usr/bin/env node
// Starts `npx holdfast` and `kubectl holdfast`. This file must load on any Node.js since 12, so that an old one prints a sentence and not a stack trace:
// it imports whole modules, because a name that a module doesn't export is a syntax error, and doesn't use `await`.
import fs from "node:fs";
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";
import v8 from "node:v8";
import vm from "node:vm";
import zlib from "node:zlib";

const bundle = new URL("../dist/holdfast.js", import.meta.url);
/** `check` alone: it is run on every save, so its start counts. */
const checkBundle = fileURLToPath(new URL("../dist/check.cjs", import.meta.url));
const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);

if (major < 20 || (major === 20 && minor < 19)) {
  fail(`holdfast needs Node.js 20.19 or newer; this is ${process.versions.node}.`);
} else if (!fs.existsSync(bundle)) {
  fail("holdfast is not built yet. In the root of the repository run: npm ci (which builds it), or npm run build.");
} else if (process.argv[2] === "check" && fs.existsSync(checkBundle)) {
  runCompiled(checkBundle);
} else {
  import(bundle.href);
}

/**
 * Runs a bundle with the code that V8 compiled in an earlier run, if there is any. The cache's name contains a checksum of the bundle, because V8 itself
 * compares only the length of the text, and npm gives all files of a package the same date.
 */
function runCompiled(file) {
  const text = fs.readFileSync(file, "utf8");
  const cache = `${file}-${zlib.crc32(text).toString(16)}-${v8.cachedDataVersionTag()}.cache`;
  const cachedData = readIfExists(cache);
  const script = new vm.Script(`(function (require) {${text}\n})`, {
    filename: file,
    cachedData,
    importModuleDynamically: vm.constants.USE_MAIN_CONTEXT_DEFAULT_LOADER,
  });
  if (cachedData === undefined || script.cachedDataRejected) keepCompiled(script, cache);
  script.runInThisContext()(createRequire(file));
}

/** At the end, when every function that was needed has been compiled. A folder that cannot be written is no reason to fail. */
function keepCompiled(script, cache) {
  process.once("exit", (code) => {
    if (code === 2) return;
    try {
      fs.writeFileSync(`${cache}.${process.pid}`, script.createCachedData());
      fs.renameSync(`${cache}.${process.pid}`, cache);
    } catch {
      // The next run compiles again.
    }
  });
}

function readIfExists(file) {
  try {
    return fs.readFileSync(file);
  } catch {
    return undefined;
  }
}

function fail(message) {
  process.stderr.write(`${message}\n`);
  process.exitCode = 2;
}
