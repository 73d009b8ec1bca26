import { readFile, readdir, readlink } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";

export interface ProcessEntry {
  readonly pid: number;
  readonly parent: number;
  readonly folder: string;
}

/**
 * Lists processes whose working directory is inside `folder`. That is more reliable than the environment or the process group, because programs
 * rarely leave their folder.
 */
export async function processesBelow(folder: string): Promise<readonly ProcessEntry[]> {
  const pids = (await readdir("/proc")).filter((entry) => /^\d+$/.test(entry)).map(Number);
  const entries = await Promise.all(
    pids.map(async (pid) => {
      try {
        const cwd = await readlink(`/proc/${pid}/cwd`);
        return isBelow(cwd, folder) ? { pid, parent: (await readStat(pid)).parent, folder: cwd } : undefined;
      } catch {
        return undefined; // The process has exited, or belongs to another user.
      }
    }),
  );
  return entries.filter((entry) => entry !== undefined && entry.pid !== process.pid) as ProcessEntry[];
}

/** Kills the selected processes below `folder` and their children, until none is left. */
export async function killProcesses(
  folder: string,
  select: (entry: ProcessEntry, all: ReadonlyMap<number, ProcessEntry>) => boolean,
): Promise<void> {
  const deadline = performance.now() + 5000;
  for (let waitMs = 1; ; waitMs = Math.min(2 * waitMs, 50)) {
    const all = new Map((await processesBelow(folder)).map((entry) => [entry.pid, entry]));
    const chosen = new Set([...all.values()].filter((entry) => select(entry, all)).map(({ pid }) => pid));
    for (let grown = true; grown;) {
      const before = chosen.size;
      for (const { pid, parent } of all.values()) if (chosen.has(parent)) chosen.add(pid);
      grown = chosen.size > before;
    }
    if (chosen.size === 0) return;
    if (performance.now() > deadline)
      throw new Error(`processes ${[...chosen].join(", ")} are still running after SIGKILL`);
    for (const pid of chosen) sendSignal(pid, "SIGKILL");
    await sleep(waitMs);
  }
}

export function isBelow(path: string, folder: string): boolean {
  return path === folder || path.startsWith(`${folder}/`);
}

export function sendSignal(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // The process has already exited.
  }
}

/** Returns a process and all its descendants. */
export async function processTree(pid: number): Promise<readonly number[]> {
  const result = [pid];
  for (const member of result) {
    const children = await readFile(`/proc/${member}/task/${member}/children`, "utf8").catch(() => "");
    for (const child of children.split(" ")) if (child.trim() !== "") result.push(Number(child));
  }
  return result;
}

/** Clock ticks per second and bytes per page on Linux. */
const TICKS_PER_SECOND = 100;
const PAGE_BYTES = 4096;

export interface ProcessUsage {
  /** Sum of running processes and their reaped children. */
  readonly cpuSeconds: number;
  readonly memoryBytes: number;
}

/** Returns the CPU and memory usage of a process tree. Pages that children share with their parent (a database's buffers) count once. */
export async function usageOf(pid: number): Promise<ProcessUsage> {
  let cpuSeconds = 0;
  let memoryBytes = 0;
  for (const member of await processTree(pid)) {
    try {
      const { cpuTicks } = await readStat(member);
      const [, resident = 0, shared = 0] = (await readFile(`/proc/${member}/statm`, "utf8")).split(" ").map(Number);
      cpuSeconds += cpuTicks / TICKS_PER_SECOND;
      memoryBytes += (member === pid ? resident : resident - shared) * PAGE_BYTES;
    } catch {
      // The process has exited.
    }
  }
  return { cpuSeconds, memoryBytes };
}

/** Reads the fields of proc_pid_stat(5) that follow the command name, which may contain spaces and parentheses. */
async function readStat(pid: number): Promise<{ readonly parent: number; readonly cpuTicks: number }> {
  const text = await readFile(`/proc/${pid}/stat`, "utf8");
  const fields = text
    .slice(text.lastIndexOf(")") + 2)
    .split(" ")
    .map(Number);
  const [utime = 0, stime = 0, childrenUtime = 0, childrenStime = 0] = fields.slice(11, 15);
  return { parent: fields[1] ?? 0, cpuTicks: utime + stime + childrenUtime + childrenStime };
}
