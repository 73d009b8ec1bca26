import { open } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { close, connect, type Login } from "./session.ts";

const EVERY_MS = 1_000;
/**
 * Consecutive failures until a server counts as hung. Each connection has a timeout of five seconds, so this takes about ten seconds. It is a count, not a
 * duration, because after a freeze of the whole machine a healthy server would exceed any duration.
 */
export const FAILURES_MAX = 2;
export const DISK_TICKS_MAX = 10;

export interface HealthChecks {
  /** Opens a new connection and runs a query. Resolves to false if there was no response in time. */
  connect(): Promise<boolean>;
  /** Writes to the data volume and flushes it. */
  write(): Promise<void>;
}

/**
 * Detects a server that hangs. A response on the agent's existing session isn't enough: if the postmaster process is stopped, existing sessions still
 * respond, but new clients can't connect. If the disk hangs, queries that need no disk still respond.
 */
export class HangDetector {
  readonly #checks: HealthChecks;
  #failures = 0;
  #writing: Promise<void> | undefined;
  #ticks = 0;

  constructor(checks: HealthChecks) {
    this.#checks = checks;
  }

  /** Returns why the server counts as hung, or undefined. Call it regularly while the server runs. */
  async check(): Promise<string | undefined> {
    // Only one write at a time, because each blocks one of Node's few threads.
    this.#writing ??= this.#checks
      .write()
      .catch(() => undefined)
      .finally(() => {
        this.#writing = undefined;
        this.#ticks = 0;
      });
    this.#ticks += 1;
    this.#failures = (await this.#checks.connect()) ? 0 : this.#failures + 1;
    if (this.#ticks >= DISK_TICKS_MAX) return "its disk doesn't respond";
    if (this.#failures >= FAILURES_MAX) return "it accepts no connections";
    return undefined;
  }

  forget(): void {
    this.#failures = this.#ticks = 0;
  }
}

/** Calls `login` for each check, because passwords change while the server runs. */
export function healthChecks(login: () => Login, dataFolder: string): HealthChecks {
  return {
    connect: async () => {
      try {
        const client = await connect(login());
        await client.query("select 1").finally(() => close(client));
        return true;
      } catch (error) {
        // An error with a code is a response, such as "connection refused", "too many clients" or "the database system is starting up".
        return (error as { code?: unknown }).code !== undefined;
      }
    },
    write: async () => {
      const file = await open(join(dataFolder, "agent.probe"), "w", 0o600);
      try {
        await file.write("written to see whether the disk responds\n");
        await file.sync();
      } finally {
        await file.close();
      }
    },
  };
}

/** Checks the server while `isUp` returns true, and calls `onHung` whenever it hangs. */
export async function watchForHangs(
  checks: HealthChecks,
  isUp: () => boolean,
  onHung: (why: string) => void,
  signal: AbortSignal,
): Promise<void> {
  const detector = new HangDetector(checks);
  while (!signal.aborted) {
    const why = isUp() ? await detector.check() : undefined;
    if (!isUp()) detector.forget();
    else if (why !== undefined) onHung(why);
    await sleep(EVERY_MS, undefined, { signal, ref: false }).catch(() => undefined);
  }
}
