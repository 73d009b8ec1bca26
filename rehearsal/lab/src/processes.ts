import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { delimiter, join } from "node:path";
import { killProcesses, processesBelow, sendSignal } from "@holdfast/pocket-cluster";

/**
 * Sends a signal to every process whose working directory is below the site's folder. Repeats until it finds no new process, because a process may
 * fork before the signal arrives.
 */
export async function signalAll(folder: string, signal: "SIGSTOP" | "SIGCONT"): Promise<number> {
  const signalled = new Set<number>();
  for (let pass = 0; pass < 10; pass += 1) {
    const fresh = (await pidsBelow(folder)).filter((pid) => !signalled.has(pid));
    if (fresh.length === 0) break;
    for (const pid of fresh) {
      signalled.add(pid);
      sendSignal(pid, signal);
    }
  }
  return signalled.size;
}

/** Simulates a power cut: when this resolves, no process runs below the folder. Stops all processes first, so that they fail at the same moment. */
export async function killAll(folder: string): Promise<number> {
  const count = await signalAll(folder, "SIGSTOP");
  await killProcesses(folder, () => true);
  return count;
}

/** Memory of all processes below the folder and of `others`, in bytes (proportional set size, which counts shared pages once). */
export async function proportionalSetSize(folder: string, others: readonly number[] = []): Promise<number> {
  const sizes = await Promise.all(
    [...(await pidsBelow(folder)), ...others].map(async (pid) => {
      try {
        const match = /^Pss:\s+(\d+) kB$/m.exec(await readFile(`/proc/${pid}/smaps_rollup`, "utf8"));
        return Number(match?.[1] ?? 0) * 1024;
      } catch {
        return 0;
      }
    }),
  );
  return sizes.reduce((sum, size) => sum + size, 0);
}

async function pidsBelow(folder: string): Promise<readonly number[]> {
  return (await processesBelow(folder)).map(({ pid }) => pid);
}

export function isOnPath(program: string): boolean {
  return (process.env["PATH"] ?? "")
    .split(delimiter)
    .some((folder) => folder !== "" && existsSync(join(folder, program)));
}
