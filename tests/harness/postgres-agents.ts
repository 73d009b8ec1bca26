import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { Agent, request, type RequestOptions } from "node:https";
import type { IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import { chmodSync, existsSync, mkdtempSync, readdirSync, readFileSync, readlinkSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";
import type { DatabaseState, DesiredDatabase, WritableUntil } from "@holdfast/postgres-agent/contract";
import { makeTlsFiles, tlsEnvironment } from "@holdfast/postgres-agent/testing/tls-files";
import type { TlsFiles } from "@holdfast/postgres-agent/tls";

export const SECRETS = {
  OWNER_PASSWORD: "Owner:pass\\word'1",
  SUPERUSER_PASSWORD: "Superuser-pass-2",
  REPLICATION_PASSWORD: "Replication:pass\\3",
  AGENT_TOKEN: "agent-token-4",
};

/** The shipped bundle, unless POSTGRES_AGENT overrides it. */
const bundle =
  process.env["POSTGRES_AGENT"] ?? join(import.meta.dirname, "../../packages/holdfast/dist/postgres-agent.js");

/** A few agents with their servers as real processes, each on its own loopback address. */
export class AgentFleet {
  readonly folder = mkdtempSync(join(tmpdir(), "postgres-agents-"));
  readonly #agents: AgentProcess[] = [];
  /** Test files that run at the same time have different process IDs, but may have the same VITEST_POOL_ID. Labs use 127.20 to 127.99. */
  readonly #network = `127.${200 + ((process.pid >> 8) % 32)}.${process.pid % 256}`;
  /** An unused address that the certificate covers. */
  readonly serviceAddress = `${this.#network}.6`;
  /** One certificate for all agents, which the tests reach by address. */
  readonly tls = makeTlsFiles([1, 2, 3, 4, 5, 6].map((number) => `${this.#network}.${number}`));

  constructor() {
    if (!existsSync(bundle)) throw new Error(`${bundle} is missing: run "npm run build" first`);
    // If the agent runs as root, PostgreSQL's unprivileged user needs access to this folder.
    chmodSync(this.folder, 0o755);
  }

  async add(name: string, environment: Record<string, string> = {}): Promise<AgentProcess> {
    const address = `${this.#network}.${this.#agents.length + 1}`;
    const agent = new AgentProcess(name, address, this.folder, this.tls, environment);
    this.#agents.push(agent);
    await agent.start();
    return agent;
  }

  get logs(): string {
    return this.#agents.map((agent) => agent.log).join("");
  }

  /** Returns the command lines of all processes whose working directory is in a data folder. */
  commandLines(): readonly string[] {
    return processesIn(this.folder).flatMap((pid) => {
      try {
        return readFileSync(`/proc/${pid}/cmdline`, "utf8");
      } catch {
        // The process has exited.
        return [];
      }
    });
  }

  async close(): Promise<void> {
    await Promise.all(this.#agents.map((agent) => agent.stop()));
    rmSync(this.folder, { recursive: true, force: true });
  }
}

export class AgentProcess {
  readonly name: string;
  readonly address: string;
  readonly dataFolder: string;
  log = "";
  #child: ChildProcess | undefined;

  readonly #environment: Record<string, string>;
  readonly tls: TlsFiles;
  readonly #connections: Agent;

  constructor(name: string, address: string, folder: string, tls: TlsFiles, environment: Record<string, string>) {
    this.#environment = { ...tlsEnvironment(tls), ...environment };
    this.tls = tls;
    // Close idle connections before the agent does, which could race with the next request.
    this.#connections = new Agent({ keepAlive: true, timeout: 2_000, ca: tls.authorities });
    this.name = name;
    this.address = address;
    this.dataFolder = join(folder, name);
  }

  get upstream(): { host: string; port: number } {
    return { host: this.address, port: 5432 };
  }

  async start(): Promise<void> {
    this.#child = this.#spawn({});
    await this.until("its agent answers", () => true);
  }

  /** Starts the agent with invalid settings, and returns its output. */
  async refuses(environment: Record<string, string>): Promise<string> {
    const before = this.log.length;
    const [code] = (await once(this.#spawn(environment), "close")) as [number];
    if (code !== 2) throw new Error(`it ended with code ${code}`);
    return this.log.slice(before);
  }

  #spawn(environment: Record<string, string>): ChildProcess {
    const child = spawn("/usr/bin/env", [...this.#onVolume(), process.execPath, bundle], {
      env: {
        PATH: process.env["PATH"] ?? "",
        DATA_DIR: this.dataFolder,
        NODE_NAME: this.name,
        LISTEN_ADDRESS: this.address,
        DATABASE: "ratings",
        OWNER: "ratings",
        ...SECRETS,
        ...this.#environment,
        ...environment,
      },
      stdio: ["ignore", "pipe", "pipe"],
    });
    for (const stream of [child.stdout, child.stderr])
      stream.on("data", (chunk: Buffer) => (this.log += chunk.toString()));
    return child;
  }

  /**
   * With VOLUME_MB in the environment its data folder is a volume of that size, which lasts as long as the process. Without root it is
   * mounted in a user namespace.
   */
  #onVolume(): readonly string[] {
    const size = this.#environment["VOLUME_MB"];
    if (size === undefined) return [];
    const isRoot = process.getuid?.() === 0;
    const asUser = isRoot ? "" : "unshare --user --map-user=1000 --map-group=1000";
    const mount = `mkdir -p "$DATA_DIR" && mount -t tmpfs -o size=${size}m,mode=0755${isRoot ? "" : ",uid=0"} tmpfs "$DATA_DIR"`;
    return ["unshare", isRoot ? "-m" : "-Urm", "sh", "-c", `${mount} && exec ${asUser} "$@"`, "sh"];
  }

  /** Waits for the next occurrence of a log message. Call it before the action that causes the message. */
  async nextLog(message: string): Promise<void> {
    const count = (): number => this.log.split(`"msg":"${message}"`).length;
    const before = count();
    while (count() === before) await sleep(5);
  }

  async call(
    method: string,
    path: string,
    body?: unknown,
    token = SECRETS.AGENT_TOKEN,
  ): Promise<{ status: number; body: unknown }> {
    return await callAgent({ host: this.address, path, agent: this.#connections, method }, token, body);
  }

  async setDesired(role: DesiredDatabase["role"], term: number, more: Partial<DesiredDatabase> = {}): Promise<void> {
    const answer = await this.call("PUT", "/v1/desired", { role, term, syncStandbys: [], standbys: [], ...more });
    if (answer.status !== 202)
      throw new Error(`${this.name} answered ${answer.status}: ${JSON.stringify(answer.body)}`);
  }

  /** Sends the desired state, and waits until the database reaches it. */
  async become(
    role: DesiredDatabase["role"],
    term: number,
    more: Partial<DesiredDatabase> = {},
  ): Promise<DatabaseState> {
    await this.setDesired(role, term, more);
    return await this.until(
      `it is ${role}`,
      (state) => state.role === role && state.reason === "" && (role !== "standby" || state.streaming === true),
    );
  }

  /** Returns a lease that expires `ms` from now on the agent's clock. */
  async leaseFor(ms: number): Promise<WritableUntil> {
    const { clock } = await this.state();
    return { clock: clock.id, untilMs: clock.nowMs + ms };
  }

  async state(): Promise<DatabaseState> {
    return (await this.call("GET", "/v1/state")).body as DatabaseState;
  }

  async until(what: string, holds: (state: DatabaseState) => boolean, withinMs = 60_000): Promise<DatabaseState> {
    const deadline = performance.now() + withinMs;
    let last: unknown;
    while (performance.now() < deadline) {
      try {
        const state = await this.state();
        if (holds(state)) return state;
        last = state;
      } catch (error) {
        last = error;
      }
      // On a busy machine, frequent requests would slow down the agent.
      await sleep(Math.max(10, (performance.now() - deadline + withinMs) / 50));
    }
    throw new Error(
      `${this.name}: not within ${withinMs} ms: ${what}; last: ${JSON.stringify(last)}\n${this.log.slice(-3000)}`,
    );
  }

  /** Connections to this agent's server are verified with these settings. */
  get ssl(): { ca: string } {
    return { ca: this.tls.authorities };
  }

  async connect(user: "ratings" | "postgres" = "ratings"): Promise<pg.Client> {
    const client = new pg.Client({
      host: this.address,
      port: 5432,
      user,
      password: user === "ratings" ? SECRETS.OWNER_PASSWORD : SECRETS.SUPERUSER_PASSWORD,
      database: "ratings",
      connectionTimeoutMillis: 30_000,
      ssl: this.ssl,
    });
    client.on("error", () => undefined);
    await client.connect();
    return client;
  }

  async query(sql: string, user?: "ratings" | "postgres"): Promise<readonly Record<string, unknown>[]> {
    const client = await this.connect(user);
    try {
      return (await client.query<Record<string, unknown>>(sql)).rows;
    } finally {
      await client.end();
    }
  }

  async count(table: string): Promise<number> {
    const [row] = await this.query(`select count(*)::int as rows from ${table}`, "postgres");
    return row?.["rows"] as number;
  }

  /** Returns the agent's and the server's processes, identified by their working directory. */
  processes(): readonly number[] {
    return processesIn(this.dataFolder);
  }

  postmaster(): number {
    return running(Number(readFileSync(join(this.dataFolder, "data/postmaster.pid"), "utf8").split("\n")[0]));
  }

  /** Suspends all processes to simulate a frozen machine. Suspends the server first. */
  freeze(): void {
    for (const pid of [...this.#serverProcesses(), this.#agent()]) signalIfRunning(pid, "SIGSTOP");
  }

  /** Resumes the agent, or all processes. */
  thaw(who: "agent" | "all"): void {
    const pids = who === "agent" ? [this.#agent()] : [this.#agent(), ...this.#serverProcesses()];
    for (const pid of pids) signalIfRunning(pid, "SIGCONT");
  }

  #agent(): number {
    return running(this.#child?.pid);
  }

  #serverProcesses(): readonly number[] {
    return this.processes().filter((pid) => pid !== this.#child?.pid);
  }

  /** Simulates a power loss: kills the agent and its server. */
  kill(): void {
    for (const pid of this.processes()) signalIfRunning(pid, "SIGKILL");
  }

  killAgent(): void {
    this.#child?.kill("SIGKILL");
  }

  async stop(): Promise<void> {
    const child = this.#child;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    child.kill("SIGTERM");
    await once(child, "exit");
  }

  async untilNoProcesses(withinMs = 60_000): Promise<void> {
    const deadline = performance.now() + withinMs;
    while (this.processes().length > 0) {
      if (performance.now() > deadline)
        throw new Error(`${this.name}: processes are left: ${this.processes().join(", ")}`);
      await sleep(10);
    }
  }
}

/** Sends a request to an agent. Rejects if its certificate isn't trusted. */
export async function callAgent(
  options: RequestOptions,
  token: string,
  body?: unknown,
): Promise<{ status: number; body: unknown }> {
  const sent = request({ port: 8432, headers: { authorization: `Bearer ${token}` }, ...options });
  // The agent may respond and close the connection before it has read the whole request.
  sent.on("error", () => undefined);
  sent.end(typeof body === "string" ? body : JSON.stringify(body));
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  return { status: response.statusCode ?? 0, body: JSON.parse(await text(response)) as unknown };
}

/** Checks a PID before it is signalled. With 0, kill(2) would signal the whole test run. */
function running(pid: number | undefined): number {
  if (pid === undefined || !Number.isInteger(pid) || pid <= 1) throw new Error(`no process: ${pid}`);
  return pid;
}

function signalIfRunning(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // The process has exited since it was listed.
  }
}

function processesIn(folder: string): readonly number[] {
  return readdirSync("/proc")
    .filter((entry) => /^\d+$/.test(entry))
    .map(Number)
    .filter((pid) => {
      try {
        const cwd = readlinkSync(`/proc/${pid}/cwd`);
        return cwd === folder || cwd.startsWith(`${folder}/`);
      } catch {
        return false;
      }
    });
}
