import { open, stat } from "node:fs/promises";
import { readFileSync } from "node:fs";
import { packageConflicts } from "@holdfast/deploy/manifests";
import { formatPath, parseFleetDocument } from "@holdfast/fleet";
import type { ParsedFleet } from "@holdfast/fleet";
import { HoldfastError } from "@holdfast/fleet/base";
import type { Problem } from "@holdfast/fleet/base";
import type { SourceReader } from "../errors/problems.ts";

const LARGEST_FILE_BYTES = 16_000_000;

/** Reads and parses a fleet file. Throws a HoldfastError with all problems. */
export async function loadFleet(file: string): Promise<ParsedFleet> {
  const parsed = parseFleetDocument(await readText(file), file);
  if (parsed.ok) return parsed.value;
  const [first, ...rest] = parsed.error;
  if (first === undefined) throw new Error("a fleet was rejected without a reason");
  throw new HoldfastError([first, ...rest]);
}

/** Like `loadFleet`, but also loads the objects of the application's packages, to check, render or apply manifests. */
export async function loadFleetWithPackages(file: string): Promise<ParsedFleet> {
  const parsed = await loadFleet(file);
  if (parsed.fleet.application.packages.length === 0) return parsed;
  const { loadPackages } = await import("@holdfast/deploy/packages");
  const loaded = await loadPackages(parsed);
  const [first, ...rest] = packageConflicts(loaded.fleet).map(({ index, message }): Problem => {
    const path = ["application", "packages", index];
    const hint = "Rename one of them, or remove it from the package.";
    return { code: "duplicate-name", message, hint, at: loaded.document.positionOf(path), path: formatPath(path) };
  });
  if (first !== undefined) throw new HoldfastError([first, ...rest]);
  return loaded;
}

async function readText(file: string): Promise<string> {
  try {
    const status = await stat(file);
    if (status.isDirectory())
      throw unreadable(
        file,
        "it is a folder",
        `Specify a file in it, for example ${file.replace(/\/$/, "")}/holdfast.yaml.`,
      );
    // Reading a pipe might block forever, and a device might never end.
    if (!status.isFile()) throw unreadable(file, "it isn't a regular file", "Save the output to a file, and use that.");
    if (status.size > LARGEST_FILE_BYTES) throw tooLarge(file);
    return decodeText(file, await readBounded(file));
  } catch (error) {
    if (error instanceof HoldfastError) throw error;
    const code = (error as NodeJS.ErrnoException).code;
    if (code === "ENOENT")
      throw unreadable(file, "the file doesn't exist", "Check the path, or create a fleet file with: holdfast init");
    if (code === "EACCES" || code === "EPERM")
      throw unreadable(file, "permission denied", "Check the file's permissions.");
    throw unreadable(file, code ?? "reading failed", undefined, error);
  }
}

/** The file may have grown since its size was read, and some files in /proc report a size of 0. */
async function readBounded(file: string): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  const handle = await open(file);
  for await (const chunk of handle.createReadStream() as AsyncIterable<Uint8Array>) {
    size += chunk.length;
    if (size > LARGEST_FILE_BYTES) throw tooLarge(file);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

function tooLarge(file: string): HoldfastError {
  return unreadable(file, `it is larger than ${LARGEST_FILE_BYTES / 1e6} MB`);
}

/** Rejects binary files, for which the YAML parser would print pages of errors. */
function decodeText(file: string, bytes: Uint8Array): string {
  const hint = "Use a YAML or JSON file in UTF-8.";
  if (bytes.includes(0)) throw unreadable(file, "it is a binary file (it contains zero bytes)", hint);
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    throw unreadable(file, "it is not UTF-8 text", hint);
  }
}

function unreadable(file: string, reason: string, hint?: string, cause?: unknown): HoldfastError {
  const problem: Problem = {
    code: "file-unreadable",
    message: `cannot read ${file}: ${reason}`,
    ...(hint === undefined ? {} : { hint }),
  };
  return new HoldfastError([problem], { cause });
}

/** Reads each file that a problem refers to once, for its source lines. */
export function sourceReader(): SourceReader {
  const known = new Map<string, readonly string[] | undefined>();
  return (file) => {
    if (!known.has(file)) known.set(file, readLines(file));
    return known.get(file);
  };
}

function readLines(file: string): readonly string[] | undefined {
  try {
    return readFileSync(file, "utf8").split(/\r?\n/);
  } catch {
    return undefined;
  }
}
