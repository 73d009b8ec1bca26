import { execFile, spawn } from "node:child_process";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { LabClient } from "@holdfast/lab";
import type { LabStatus, LabVerb } from "@holdfast/lab";
import { findDocumentdb } from "../../rehearsal/lab/src/documentdb/installed.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const command = join(root, "packages/holdfast/bin/holdfast.js");

const POLL_MS = 150;
const TIMEOUT_MS = 120_000;

/** The ratings example for a benchmark's `--engine`. */
export function exampleWith(engine: string): string {
  const folder = { postgresql: "ratings", documentdb: "ratings-mongodb" }[engine];
  if (folder === undefined) throw new Error(`--engine must be postgresql or documentdb, not "${engine}"`);
  return join(root, "examples", folder, "holdfast.yaml");
}

export interface CommandOutcome {
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Controls a lab through the command line, in a separate state folder. */
export class LabSession {
  readonly folder: string;
  readonly port: number;
  readonly file: string;
  readonly #program: string;

  static async create(options: {
    readonly port: number;
    readonly file?: string;
    /** Content of the fleet file, instead of `file`. */
    readonly text?: string;
    readonly folder?: string;
    /** The holdfast program to run. Defaults to the one in this checkout. */
    readonly program?: string;
  }): Promise<LabSession> {
    const { port, text, file = exampleWith("postgresql"), program = command } = options;
    const folder = options.folder ?? (await mkdtemp(join(tmpdir(), "holdfast-lab-")));
    if (text === undefined) return new LabSession(folder, port, file, program);
    // A lab refuses other files in its state folder.
    await writeFile(`${folder}.yaml`, text);
    return new LabSession(folder, port, `${folder}.yaml`, program);
  }

  private constructor(folder: string, port: number, file: string, program: string) {
    this.folder = folder;
    this.port = port;
    this.file = file;
    this.#program = program;
  }

  get url(): string {
    return `http://127.0.0.1:${this.port}`;
  }

  get environment(): NodeJS.ProcessEnv {
    // `lab install` puts DocumentDB into the user's state folder, not into this one.
    const documentdb = findDocumentdb(process.env);
    // Node.js would parse these certificates at the start of every command.
    const { NODE_EXTRA_CA_CERTS: _, ...inherited } = process.env;
    return { ...inherited, HOLDFAST_DOCUMENTDB_BIN_DIR: documentdb, HOLDFAST_LAB_DIR: this.folder, NO_COLOR: "1" };
  }

  /** Runs `holdfast ARGS`; never rejects. */
  run(...args: readonly string[]): Promise<CommandOutcome> {
    return new Promise((resolve) => {
      execFile(
        process.execPath,
        [this.#program, ...args],
        { env: this.environment, maxBuffer: 64 * 1024 * 1024 },
        (error, stdout, stderr) => {
          resolve({ exitCode: error === null ? 0 : Number(error.code ?? 1), stdout, stderr });
        },
      );
    });
  }

  /** Runs a command and parses its JSON output. Throws if the exit code isn't 0. */
  async json<T>(...args: readonly string[]): Promise<T> {
    const outcome = await this.run(...args, "--format", "json");
    if (outcome.exitCode !== 0)
      throw new Error(`holdfast ${args.join(" ")}: exit ${outcome.exitCode}\n${outcome.stdout}\n${outcome.stderr}`);
    return JSON.parse(outcome.stdout) as T;
  }

  up(...extra: readonly string[]): Promise<LabStatus> {
    return this.json<LabStatus>("lab", "up", this.file, "--detach", "--port", String(this.port), ...extra);
  }

  /** Starts the lab in the foreground, like `npm start`. The caller must stop it. */
  upInForeground(): ReturnType<typeof spawn> {
    return spawn(process.execPath, [this.#program, "lab", "up", this.file, "--port", String(this.port)], {
      env: this.environment,
      stdio: ["ignore", "pipe", "pipe"],
    });
  }

  /** Queries the supervisor directly, because starting a command for each poll would use more CPU than the lab. */
  status(): Promise<LabStatus> {
    return new LabClient(this.environment).status();
  }

  /** Calls the supervisor directly, so that a command's startup doesn't distort the measurement. */
  async inflict(verb: LabVerb, ...sites: readonly string[]): Promise<void> {
    await new LabClient(this.environment).order(verb, sites);
  }

  order(...args: readonly string[]): Promise<{ readonly text: string; readonly tookMs?: number }> {
    return this.json("lab", ...args);
  }

  /** Resolves with the first status that fulfils the condition. */
  async until(condition: (status: LabStatus) => boolean, timeoutMs = TIMEOUT_MS): Promise<LabStatus> {
    const deadline = performance.now() + timeoutMs;
    for (;;) {
      const status = await this.status();
      if (condition(status)) return status;
      if (performance.now() > deadline)
        throw new Error(`condition not met after ${timeoutMs} ms: ${summaryOf(status)}`);
      await sleep(POLL_MS);
    }
  }

  /** Resolves when the condition has been true at every poll for `forMs`. */
  async untilSteady(condition: (status: LabStatus) => boolean, forMs: number): Promise<void> {
    let since = performance.now();
    await this.until((status) => {
      const now = performance.now();
      if (!condition(status)) since = now;
      return now - since >= forMs;
    });
  }

  /** Waits until all standbys are in sync and all pods are ready. */
  untilWhole(timeoutMs = TIMEOUT_MS): Promise<LabStatus> {
    return this.until(
      (status) =>
        status.sites.every(
          (site) => site.state === "running" && site.pods.length > 0 && site.pods.every((pod) => pod.ready),
        ) &&
        status.stores.every(
          ({ durability, syncStandbys, sites }) =>
            durability === "replicated" && syncStandbys.length === sites.length - 1 && sites.length > 1,
        ),
      timeoutMs,
    );
  }

  /** Ends the faults that are still in effect. */
  async repair(): Promise<void> {
    const { sites, links } = await this.status();
    for (const { between, state } of links) if (state === "cut") await this.inflict("heal", ...between);
    for (const { name, state } of sites) {
      if (state === "frozen") await this.inflict("thaw", name);
      if (state === "down") await this.inflict("start", name);
    }
  }

  async down(): Promise<void> {
    await this.run("lab", "down");
  }

  async dispose(): Promise<void> {
    await this.down();
    for (const path of [this.folder, `${this.folder}.yaml`]) await rm(path, { recursive: true, force: true });
  }
}

/** The whole status has hundreds of lines, which would hide other failures in a log. */
function summaryOf({ sites, stores, answeredBy, events }: LabStatus): string {
  const states = sites.map(({ name, state, pods }) => ({ name, state, notReady: pods.filter(({ ready }) => !ready) }));
  return JSON.stringify({ sites: states, stores, answeredBy, events: events.slice(-6) });
}
