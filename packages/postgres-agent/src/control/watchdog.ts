import { Worker } from "node:worker_threads";
import { SESSION_TITLE } from "../server/processes.ts";

/** The agent normally fences the server itself within this time after the expiry. */
const GRACE_MS = 50;
const [DEADLINE, PID] = [0, 1];

/** Code of the thread. It sends the same signals as `PostgresServer.beginStop`, and doesn't touch the data volume. */
const THREAD = `
const { readFileSync } = require("node:fs");
const { shared, title } = require("node:worker_threads").workerData;
const attempt = (action) => { try { return action(); } catch { return ""; } };
const read = (path) => attempt(() => readFileSync(path, "utf8"));
for (;;) {
  const deadline = Atomics.load(shared, ${DEADLINE});
  const leftMs = deadline === 0n ? Infinity : Number(deadline - process.hrtime.bigint()) / 1e6;
  if (leftMs > 0) Atomics.wait(shared, ${DEADLINE}, deadline, leftMs);
  else if (Atomics.compareExchange(shared, ${DEADLINE}, deadline, 0n) === deadline) {
    const pid = Number(Atomics.load(shared, ${PID}));
    if (pid === 0) continue;
    attempt(() => process.kill(pid, "SIGINT"));
    for (const child of read("/proc/" + pid + "/task/" + pid + "/children").match(/\\d+/g) ?? [])
      if (title.test(read("/proc/" + child + "/cmdline"))) attempt(() => process.kill(Number(child), "SIGTERM"));
  }
}`;

/**
 * Stops the server when its lease expires, even if the agent's main thread is blocked. That happens if the data volume hangs while the agent writes to
 * it. Open sessions could otherwise keep reading cached data after another site has taken over.
 */
export class Watchdog {
  readonly #shared = new BigInt64Array(new SharedArrayBuffer(16));

  constructor() {
    new Worker(THREAD, { eval: true, workerData: { shared: this.#shared, title: SESSION_TITLE } }).unref();
  }

  /** Sets the process ID of the postmaster to stop. Undefined: no server can be writable. */
  guard(pid: number | undefined): void {
    Atomics.store(this.#shared, PID, BigInt(pid ?? 0));
  }

  /** `untilMs`: expiry of the lease, in terms of `performance.now()`. Undefined: it never expires. */
  setExpiry(untilMs: number | undefined): void {
    const leftNs = (ms: number) => BigInt(Math.ceil((ms + GRACE_MS - performance.now()) * 1e6));
    Atomics.store(this.#shared, DEADLINE, untilMs === undefined ? 0n : leftNs(untilMs) + process.hrtime.bigint());
    Atomics.notify(this.#shared, DEADLINE);
  }
}
