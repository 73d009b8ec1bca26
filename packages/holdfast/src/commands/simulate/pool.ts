import { fork } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import type { SimulationResult } from "@holdfast/simulator";
import type { Chunk, SimulateChunk, Task } from "./chunk.ts";
import type { ChildMessage } from "./child.ts";

export interface PoolOptions {
  readonly chunks: Iterable<Chunk>;
  /** Called after each chunk. */
  readonly onResult: (result: SimulationResult) => void;
}

/** Simulates the chunks in this process, yielding to the terminal and Ctrl-C in between. */
export async function simulateHere(simulate: SimulateChunk, { chunks, onResult }: PoolOptions): Promise<void> {
  for (const chunk of chunks) {
    const result = await simulate(chunk);
    onResult(result);
    if (result.failed) return;
    await new Promise((resolve) => setImmediate(resolve));
  }
}

/**
 * Simulates on several cores with copies of this program. Chunks are assigned in order. After a failure, only running chunks are completed, so the
 * failed run with the lowest number is always among the results.
 */
export async function simulateInChildren(count: number, task: Task, { chunks, onResult }: PoolOptions): Promise<void> {
  const left = chunks[Symbol.iterator]();
  let failed = false;
  const work = (child: ChildProcess): Promise<void> =>
    new Promise((resolve, reject) => {
      const next = (): void => {
        const chunk = failed ? undefined : left.next();
        if (chunk === undefined || chunk.done === true) {
          child.disconnect();
          resolve();
        } else child.send(chunk.value);
      };
      child.on("message", (message: ChildMessage) => {
        if (message.kind === "broken") {
          reject(new Error(message.reason));
          return;
        }
        if (message.kind === "result") {
          failed ||= message.result.failed !== undefined;
          onResult(message.result);
        }
        next();
      });
      child.once("error", reject);
      child.once("exit", (code) => reject(new Error(`a simulation process exited with code ${String(code)}`)));
    });
  const children = Array.from({ length: count }, () => startChild(task));
  const forget = killChildrenOnSignal(children);
  try {
    await Promise.all(children.map(work));
  } finally {
    forget();
    for (const child of children) child.kill();
  }
}

const ENDS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

/**
 * Kills the children when the parent receives a signal, then re-raises it. A busy child would otherwise keep running until its chunk is done.
 * It has nothing to clean up.
 */
function killChildrenOnSignal(children: readonly ChildProcess[]): () => void {
  const end = (signal: NodeJS.Signals): void => {
    for (const child of children) child.kill("SIGKILL");
    forget();
    process.kill(process.pid, signal);
  };
  const forget = (): void => {
    for (const signal of ENDS) process.removeListener(signal, end);
  };
  for (const signal of ENDS) process.once(signal, end);
  return forget;
}

function startChild({ file, store, seed, intensity }: Task): ChildProcess {
  const [script = ""] = process.argv.slice(1);
  const args = ["simulate", file, "--child", "--seed", seed, "--intensity", String(intensity)];
  // Uses structured clones, because a result holds a Map.
  const options = { serialization: "advanced", stdio: ["ignore", "ignore", "inherit", "ipc"] } as const;
  return fork(script, [...args, ...(store === undefined ? [] : ["--store", store])], {
    ...options,
    stdio: [...options.stdio],
  });
}
