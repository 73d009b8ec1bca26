import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { constants, getPriority, setPriority } from "node:os";
import type { Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import type { ContainerLog } from "./container-log.ts";
import { isBelow, killProcesses } from "./processes.ts";

export interface ProcessPlan {
  readonly command: readonly [string, ...string[]];
  readonly environment: Readonly<Record<string, string>>;
  /** Rewrites container paths in a string to host paths. */
  readonly relocate: (text: string) => string;
  /** Working directory: inside the container's own folder or one of its volumes. */
  readonly workingFolder: string;
  /** Processes with this working directory belong to the container. */
  readonly ownFolder: string;
  /** Volume folders, which other containers may also use as their working directory. */
  readonly sharedFolders: readonly string[];
  /** Contains the working directories of all the site's processes. */
  readonly siteFolder: string;
  /** Niceness relative to the site's process, as in nice(1). */
  readonly niceness: number;
}

export interface ProcessExit {
  /** For a signal, the exit code is 128 plus its number. */
  readonly exitCode: number;
  readonly signal?: number;
}

const SIGNAL_NUMBERS: Readonly<Record<string, number>> = {
  SIGHUP: 1,
  SIGINT: 2,
  SIGQUIT: 3,
  SIGILL: 4,
  SIGABRT: 6,
  SIGBUS: 7,
  SIGFPE: 8,
  SIGKILL: 9,
  SIGSEGV: 11,
  SIGPIPE: 13,
  SIGALRM: 14,
  SIGTERM: 15,
};

/** One run of a container's program. */
export class ContainerProcess {
  readonly pid: number;
  /** Resolves when the program and its child processes have exited and its output is written. */
  readonly exited: Promise<ProcessExit>;
  readonly #child: ChildProcess;

  /** Resolves when the process has started. Rejects if it can't start, for example if the program is missing. */
  static async start(plan: ProcessPlan, log: ContainerLog): Promise<ContainerProcess> {
    const [program, ...args] = plan.command;
    // Stay in the site's process group, so that killing the site kills this process.
    const child = spawn(program, args, {
      cwd: plan.workingFolder,
      env: { ...plan.environment },
      stdio: ["ignore", "pipe", "pipe"],
    });
    await new Promise<void>((resolve, reject) => {
      child.once("spawn", resolve);
      child.once("error", reject);
    });
    lowerPriority(child.pid, plan.niceness);
    return new ContainerProcess(child, plan, log);
  }

  private constructor(child: ChildProcess, plan: ProcessPlan, log: ContainerLog) {
    this.#child = child;
    this.pid = child.pid ?? 0;
    child.on("error", () => undefined); // Sending a signal fails if the process has exited. The `exit` event handles that.
    const outputs = [pump(child.stdout, "stdout", log), pump(child.stderr, "stderr", log)];
    this.exited = new Promise<ProcessExit>((resolve) =>
      child.once("exit", (code, signal) => resolve(exitOf(code, signal))),
    ).then(async (exit) => {
      await killLeftovers(plan);
      // The pipes close when all processes have exited. The timeout covers a pipe that another process inherited.
      await Promise.race([Promise.all(outputs), sleep(500, undefined, { ref: false })]);
      child.stdout?.destroy();
      child.stderr?.destroy();
      await log.end();
      return exit;
    });
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal);
  }
}

/** Lowers the CPU priority of a process. */
function lowerPriority(pid: number | undefined, niceness: number): void {
  if (pid === undefined || niceness === 0) return;
  try {
    setPriority(pid, Math.min(constants.priority.PRIORITY_LOW, getPriority() + niceness));
  } catch {
    // Best effort: the process may have exited.
  }
}

function exitOf(code: number | null, signal: NodeJS.Signals | null): ProcessExit {
  if (signal === null) return { exitCode: code ?? 0 };
  const number = SIGNAL_NUMBERS[signal] ?? 0;
  return { exitCode: 128 + number, signal: number };
}

async function pump(output: Readable | null, stream: "stdout" | "stderr", log: ContainerLog): Promise<void> {
  if (output === null) return;
  output.setEncoding("utf8");
  try {
    for await (const chunk of output) if (!log.write(stream, chunk as string)) await log.drained();
  } catch {
    // The pipe was destroyed, because another process held it open after the container ended.
  }
}

/**
 * Kills leftover child processes, as a container runtime would. In shared volumes it kills only orphans, because other processes there may belong to
 * another container.
 */
async function killLeftovers({ ownFolder, sharedFolders, siteFolder }: ProcessPlan): Promise<void> {
  await killProcesses(siteFolder, ({ folder, parent }, all) => {
    if (isBelow(folder, ownFolder)) return true;
    return sharedFolders.some((shared) => isBelow(folder, shared)) && parent !== process.pid && !all.has(parent);
  }).catch(() => undefined); // A process is in uninterruptible sleep. The site retries at its next start.
}
