import { spawn } from "node:child_process";
import { once } from "node:events";
import { fstatSync } from "node:fs";
import { mkdtemp, open, rm } from "node:fs/promises";
import type { FileHandle } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

const OUTPUT_BYTES_MAX = 64_000_000;
const TIMEOUT_MS = 120_000;
const WATCH_MS = 100;
const INTERRUPTS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

export type ProgramResult =
  | { readonly kind: "done"; readonly output: string }
  | { readonly kind: "missing" }
  | { readonly kind: "failed"; readonly reason: string };

export interface ProgramCall {
  readonly program: string;
  readonly args: readonly string[];
  /** Working directory. */
  readonly folder: string;
  /** Standard input. */
  readonly input?: string;
  readonly timeoutMs?: number;
}

/**
 * Runs a program without a shell, then kills any processes that it left behind. Output goes to unlinked files, because a child process could keep a pipe
 * open.
 */
export async function runProgram(call: ProgramCall): Promise<ProgramResult> {
  const files = [await openUnnamed(), await openUnnamed(), await openUnnamed()] as const;
  const [input, output, messages] = files;
  try {
    await input.write(call.input ?? "", 0);
    const ended = await run(call, files);
    if (typeof ended !== "number") return ended;
    if (ended === 0) return { kind: "done", output: await textOf(output) };
    return { kind: "failed", reason: (await textOf(messages)).trim() || `it exited with code ${ended}` };
  } finally {
    await Promise.all(files.map((file) => file.close()));
  }
}

/** Returns the program's exit code, or the reason why there is none. */
async function run(
  { program, args, folder, timeoutMs = TIMEOUT_MS }: ProgramCall,
  files: readonly FileHandle[],
): Promise<number | ProgramResult> {
  // Use a separate process group, so that one signal also reaches the program's children.
  const child = spawn(program, args, { cwd: folder, stdio: files.map(({ fd }) => fd), detached: true });
  const killAll = (): void => {
    try {
      if (child.pid !== undefined) process.kill(-child.pid, "SIGKILL");
    } catch {
      // All processes have already exited.
    }
  };
  let excess: string | undefined;
  const began = performance.now();
  const watch = setInterval(() => {
    if (performance.now() - began > timeoutMs) excess = `no result after ${timeoutMs / 1000} s`;
    else if (files.some(({ fd }) => fstatSync(fd).size > OUTPUT_BYTES_MAX))
      excess = `it wrote more than ${OUTPUT_BYTES_MAX / 1e6} MB`;
    if (excess !== undefined) killAll();
  }, WATCH_MS);
  // Ctrl-C doesn't reach other process groups.
  const interrupt = (signal: NodeJS.Signals): void => {
    killAll();
    process.kill(process.pid, signal);
  };
  for (const signal of INTERRUPTS) process.once(signal, interrupt);
  try {
    const [code, signal] = (await once(child, "exit")) as [number | null, string | null];
    return code ?? { kind: "failed", reason: excess ?? `it was killed by ${signal ?? "a signal"}` };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    return code === "ENOENT" ? { kind: "missing" } : { kind: "failed", reason: message };
  } finally {
    clearInterval(watch);
    for (const signal of INTERRUPTS) process.off(signal, interrupt);
    killAll();
  }
}

/** Opens a file and unlinks it, so that it needs no cleanup. */
async function openUnnamed(): Promise<FileHandle> {
  const folder = await mkdtemp(join(tmpdir(), "holdfast-"));
  try {
    return await open(join(folder, "file"), "wx+", 0o600);
  } finally {
    await rm(folder, { recursive: true });
  }
}

async function textOf(file: FileHandle): Promise<string> {
  const { size } = await file.stat();
  const { buffer, bytesRead } = await file.read(Buffer.alloc(size), 0, size, 0);
  return buffer.toString("utf8", 0, bytesRead);
}
