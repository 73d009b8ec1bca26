import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Readable, Writable } from "node:stream";
import type { ProcessPlan } from "./container-process.ts";

export interface CommandRequest {
  /** The program and its arguments, with paths as the container sees them. */
  readonly command: readonly string[];
  /** Whether to allocate a terminal. */
  readonly tty: boolean;
}

export interface RunningCommand {
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
  /** Resolves with the exit code when the program has ended and its output was read. Never rejects. */
  readonly ended: Promise<number>;
  readonly kill: () => void;
}

/** Runs a command with a container's environment, working directory and volumes. */
export function runCommand(plan: ProcessPlan, { command, tty }: CommandRequest): RunningCommand {
  const root = plan.environment["CONTAINER_ROOT"] ?? "/";
  const isTar = command[0] === "tar";
  const words = command.map(isTar ? (word) => belowRoot(word, root) : plan.relocate);
  // The shell reports a missing program. Node.js can't allocate a terminal, so use `script`, which every distribution has.
  const program = tty
    ? ["script", "--quiet", "--return", "--flush", "--command", words.map(quote).join(" "), "/dev/null"]
    : ["/bin/sh", "-c", 'exec "$@"', "sh", ...words];
  const child = spawn(program[0] ?? "", program.slice(1), {
    cwd: isTar ? root : plan.workingFolder,
    env: { ...plan.environment, ...(tty && { TERM: "xterm", SHELL: "/bin/sh" }) },
    stdio: ["pipe", "pipe", "pipe"],
  });
  const ended = new Promise<number>((resolve) => {
    child.once("error", () => resolve(127));
    child.once("close", (code) => resolve(code ?? 137));
  });
  return { stdin: child.stdin, stdout: child.stdout, stderr: child.stderr, ended, kill: () => child.kill("SIGHUP") };
}

/**
 * `kubectl cp` runs tar, and expects the container's paths in the archive. tar strips the leading slash, so paths can be made relative to the
 * container's root.
 */
function belowRoot(word: string, root: string): string {
  return word.startsWith("/") && existsSync(join(root, word)) ? word.slice(1) || "." : word;
}

function quote(word: string): string {
  return `'${word.replaceAll("'", `'\\''`)}'`;
}
