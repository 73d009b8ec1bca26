import { execFile, spawn } from "node:child_process";
import { stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { copyNative, type Binaries } from "./binaries.ts";
import type { AgentConfig } from "../config/config.ts";
import type { Owner } from "../storage/files.ts";

/**
 * User that PostgreSQL's programs run as. They refuse to run as root, and initdb needs a user with a name. Every system has an unprivileged user with the ID 65534.
 */
export interface RunAs {
  readonly binaries: Binaries;
  /** If present, the server's files must belong to this user. */
  readonly owner?: Owner;
  /** Command and arguments that start the program, for example `unshare`. */
  readonly prefix: readonly string[];
}

type Program = "initdb" | "postgres" | "pg_rewind";

/** Environment of PostgreSQL's programs. It excludes the agent's environment, which contains secrets. */
export const SERVER_ENVIRONMENT: NodeJS.ProcessEnv = { PATH: process.env["PATH"], LC_ALL: "C", TZ: "UTC" };

/** Returns the command line for one of PostgreSQL's programs. */
export function commandLine(
  { binaries, prefix }: RunAs,
  program: Program,
  args: readonly string[],
): { command: string; args: readonly string[] } {
  const path = join(binaries.folder, program);
  const [first, ...rest] = prefix;
  return first === undefined ? { command: path, args } : { command: first, args: [...rest, path, ...args] };
}

interface RunOptions {
  readonly cwd: string;
  readonly signal: AbortSignal;
  /** Text for the program's standard input. */
  readonly input?: string;
  /** Password for connections to other servers. */
  readonly password?: string | undefined;
}

/** Runs a program until it ends. Rejects if it fails. */
export async function runProgram(
  runAs: RunAs,
  program: Program,
  programArgs: readonly string[],
  { cwd, signal, input = "", password }: RunOptions,
): Promise<void> {
  const { command, args } = commandLine(runAs, program, programArgs);
  const child = spawn(command, args, {
    cwd,
    env: { ...SERVER_ENVIRONMENT, PGPASSWORD: password },
    stdio: ["pipe", "ignore", "pipe"],
    signal,
    ...(runAs.owner ?? {}),
  });
  let errorOutput = "";
  child.stderr.on("data", (chunk: Buffer) => (errorOutput = `${errorOutput}${chunk.toString()}`.slice(-2000)));
  // If the program exits early, writing to it fails. Its exit code gives the reason.
  child.stdin.on("error", () => undefined).end(input);
  const code = await new Promise<number | null>((resolve, reject) =>
    child.once("error", reject).once("close", resolve),
  );
  // In single-user mode, a failed statement is reported only on stderr. The message may repeat the statement, which has a password, so don't log it.
  if (code === 0 && !/\b(ERROR|FATAL|PANIC):/.test(errorOutput)) return;
  const reason = program === "postgres" ? "" : `: ${errorOutput.trim().split("\n").at(-1) ?? ""}`;
  throw new Error(`${program} failed${reason} (exit code ${code ?? "none"})`);
}

const NOBODY: Owner = { uid: 65534, gid: 65534 };
const UNSHARE = ["--user", "--map-user=65534", "--map-group=65534", "--"];

/**
 * Chooses the user for PostgreSQL. If the agent doesn't run as root: the same user. As root: the unprivileged user 65534, if that user can access the data and the
 * binaries (or a copy of them). Otherwise the same user in a separate user namespace, which is still root outside of it and can access everything.
 */
export async function chooseRunAs(binaries: Binaries, config: AgentConfig): Promise<RunAs> {
  if (process.getuid?.() !== 0) return { binaries, prefix: [] };
  if (await reachableByAll(config.dataFolder)) {
    if (await reachableByAll(binaries.folder)) return { binaries, owner: NOBODY, prefix: [] };
    const folder = await copyNative(binaries.folder, config).catch(() => undefined);
    if (folder !== undefined && (await reachableByAll(folder))) {
      return { binaries: { ...binaries, folder }, owner: NOBODY, prefix: [] };
    }
  }
  const works = await promisify(execFile)("unshare", [...UNSHARE, "true"]).then(
    () => true,
    () => false,
  );
  if (works) return { binaries, prefix: ["unshare", ...UNSHARE] };
  throw new Error(
    `PostgreSQL does not run as root, the user with ID 65534 cannot access ${config.dataFolder} or ${binaries.folder}, and this system ` +
      "has no user namespaces: run the agent as another user, or make those folders accessible (chmod o+x on each parent)",
  );
}

/** True if all users can access the folder and all of its parents. */
async function reachableByAll(folder: string): Promise<boolean> {
  for (let at = folder; ; at = dirname(at)) {
    if (((await stat(at)).mode & 0o001) === 0) return false;
    if (at === dirname(at)) return true;
  }
}
