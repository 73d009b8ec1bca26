import { execFile, spawn, type ChildProcess } from "node:child_process";
import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { ServerLog, type Log } from "../log.ts";
import { killServerProcesses, sendSignal, sessionsOf } from "./processes.ts";
import { commandLine, SERVER_ENVIRONMENT, type RunAs } from "./run-as.ts";

/** How long an immediate shutdown may take, in milliseconds. A healthy server needs only a few. */
const ABORT_WITHIN_MS = 500;

interface Running {
  readonly pid: number;
  /** Resolves when the postmaster and all of its children are gone. */
  readonly gone: Promise<void>;
  /** True if the server was asked to stop. */
  stopping: boolean;
  /** True if all processes received SIGKILL. A process that waits for a disk exits only when the disk responds. */
  killed: boolean;
}

/** Starts and stops the PostgreSQL server of a data folder, and reports if it exits unexpectedly. */
export class PostgresServer {
  readonly #folder: string;
  readonly #runAs: RunAs;
  readonly #log: Log;
  readonly #messages: ServerLog;
  readonly #onExit: () => void;
  #running: Running | undefined;
  #starts = 0;
  #lastError = "";

  constructor(folder: string, runAs: RunAs, log: Log, onExit: () => void) {
    this.#folder = folder;
    this.#runAs = runAs;
    this.#log = log;
    this.#messages = new ServerLog(log);
    this.#onExit = onExit;
  }

  get isAlive(): boolean {
    return this.#running !== undefined && !this.#running.killed;
  }

  /** Process ID of the postmaster, if it runs. */
  get pid(): number | undefined {
    return this.#running?.pid;
  }

  /** Number of starts. A restart invalidates all earlier observations. */
  get starts(): number {
    return this.#starts;
  }

  /** The server's last message before it exited unexpectedly, if it explains why. Cleared when the server is healthy again. */
  get lastError(): string {
    return this.#lastError;
  }

  clearLastError(): void {
    this.#lastError = "";
  }

  /** True if the server would start in recovery, that is read-only. PostgreSQL checks for a file, which it removes at a promotion. */
  get markedForRecovery(): boolean {
    return existsSync(join(this.#folder, "standby.signal"));
  }

  /** Kills server processes that a previous agent left behind, so that no process uses the data folder. */
  async clearOrphans(): Promise<void> {
    const killed = await killServerProcesses(this.#folder);
    if (killed > 0) this.#log.warn({ processes: killed }, "killed a server that a previous agent left behind");
    // On Linux all processes were found, so the lock file is stale. Its process ID may belong to another program now.
    if (process.platform === "linux") await rm(join(this.#folder, "postmaster.pid"), { force: true });
  }

  /** Validates the settings with PostgreSQL, without starting the server. Returns the error, if any. */
  async refusedSettings(): Promise<string | undefined> {
    const { command, args } = commandLine(this.#runAs, "postgres", ["-D", this.#folder, "-C", "port"]);
    const options = { cwd: this.#folder, env: SERVER_ENVIRONMENT, timeout: 10_000, ...(this.#runAs.owner ?? {}) };
    return await promisify(execFile)(command, [...args], options).then(
      () => undefined,
      (error: unknown) =>
        /(?:LOG|FATAL|ERROR):\s+(.*)/.exec((error as { stderr?: string }).stderr ?? "")?.[1] ?? String(error),
    );
  }

  /** Resolves when the process runs, which may be before it accepts connections. The signal cancels only steps that haven't started. */
  async start(signal: AbortSignal): Promise<void> {
    if (this.#running !== undefined)
      throw new Error(this.isAlive ? "the server is already running" : "the old server hasn't exited yet");
    await this.clearOrphans();
    signal.throwIfAborted();
    const { command, args } = commandLine(this.#runAs, "postgres", ["-D", this.#folder]);
    const child = spawn(command, args, {
      cwd: this.#folder,
      env: SERVER_ENVIRONMENT,
      stdio: ["ignore", "ignore", "pipe"],
      ...(this.#runAs.owner ?? {}),
    });
    await new Promise((resolve, reject) => child.once("spawn", resolve).once("error", reject));
    const pid = child.pid ?? 0;
    createInterface({ input: child.stderr }).on("line", (line) => this.#messages.take(line, performance.now()));
    const watcher = startOrphanGuard(pid, this.#folder);
    const running: Running = { pid, stopping: false, killed: false, gone: this.#whenGone(child, watcher) };
    this.#running = running;
    this.#starts += 1;
    this.#log.info({ pid, recovery: this.markedForRecovery }, "started the server");
  }

  async #whenGone(child: ChildProcess, watcher: ChildProcess): Promise<void> {
    const how = await new Promise<string>((resolve) =>
      child.once("exit", (code, name) => resolve(name ?? `code ${code ?? 0}`)),
    );
    watcher.stdin?.end("\n");
    // The children of a killed postmaster run for another second or two, and still respond to clients.
    await this.#killAll();
    const asked = this.#running?.stopping ?? false;
    this.#running = undefined;
    const exitReason = this.#messages.takeExitReason();
    if (asked) this.#log.info({ how }, "the server stopped");
    else {
      this.#log.error({ how }, "the server exited unexpectedly");
      if (exitReason !== "") this.#lastError = exitReason;
    }
    this.#onExit();
  }

  /** Retries until all processes are gone. A process that waits for a disk exits only when the disk responds. */
  async #killAll(): Promise<void> {
    for (;;) {
      try {
        await killServerProcesses(this.#folder);
        return;
      } catch (error) {
        this.#log.error({ error: String(error) }, "server processes are still running");
      }
    }
  }

  /** Kills a server that hangs. If a suspended process resumed later, there could be a second primary. */
  kill(why: string): void {
    const running = this.#running;
    if (running === undefined || running.killed) return;
    this.#log.error({ why }, "the server hangs: killing it");
    running.killed = true;
    this.#lastError = why;
    for (const pid of [running.pid, ...sessionsOf(running.pid)]) sendSignal(pid, "SIGKILL");
    void this.#killAll();
  }

  /** Makes the server reload its settings. */
  reload(): void {
    if (this.#running !== undefined) sendSignal(this.#running.pid, "SIGHUP");
  }

  /**
   * Starts an immediate stop without waiting for it: the server accepts no new sessions, and existing ones end before their next statement. It signals the
   * sessions directly as well as the postmaster. After a freeze of all processes, a session could otherwise run a waiting statement before the postmaster
   * handles its signal.
   */
  beginStop(): void {
    const running = this.#running;
    if (running === undefined) return;
    running.stopping = true;
    sendSignal(running.pid, "SIGINT");
    for (const pid of sessionsOf(running.pid)) sendSignal(pid, "SIGTERM");
  }

  /**
   * Stops the server. It ends all sessions immediately, so commits that wait for a standby are not acknowledged. Then it writes a checkpoint and sends the
   * remaining WAL to the standbys. If that takes longer than `withinMs`, it is killed, and replays its WAL at the next start.
   */
  async stop(withinMs: number): Promise<void> {
    const running = this.#running;
    if (running === undefined) return;
    this.beginStop();
    if (await settlesWithin(running.gone, withinMs)) return;
    sendSignal(running.pid, "SIGQUIT");
    if (await settlesWithin(running.gone, ABORT_WITHIN_MS)) return;
    this.#log.warn("the server didn't stop in time: killing it");
    sendSignal(running.pid, "SIGKILL");
    await running.gone;
  }
}

/**
 * Starts a shell process that stops the server if the agent is killed. Otherwise no process could fence the server. The shell reads from a pipe to the
 * agent: a line means that the server has stopped; if the pipe closes without one, the agent is gone, and the shell stops the server immediately.
 */
function startOrphanGuard(pid: number, folder: string): ChildProcess {
  const watcher = spawn("/bin/sh", ["-c", WATCH, "postgres-watcher", String(pid)], {
    cwd: join(folder, ".."),
    env: SERVER_ENVIRONMENT,
    stdio: ["pipe", "ignore", "ignore"],
  });
  watcher.on("error", () => undefined).unref();
  watcher.stdin.on("error", () => undefined);
  return watcher;
}

/** Script of the watcher. It ignores signals to the process group, because the agent handles those and stops the server itself. */
const WATCH = `trap "" INT TERM HUP; read -r _ || kill -QUIT "$1"`;

async function settlesWithin(promise: Promise<void>, ms: number): Promise<boolean> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<boolean>((resolve) => (timer = setTimeout(() => resolve(false), ms)));
  return await Promise.race([promise.then(() => true), late]).finally(() => clearTimeout(timer));
}
