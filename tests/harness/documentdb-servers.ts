import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { connect, createServer, type AddressInfo, type Socket } from "node:net";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { MongoClient, type MongoClientOptions } from "mongodb";
import { makeTlsFiles } from "@holdfast/postgres-agent/testing/tls-files";
import type { TlsFiles } from "@holdfast/postgres-agent/tls";
import { findDocumentdb } from "../../rehearsal/lab/src/documentdb/installed.ts";
import { AgentFleet, SECRETS, type AgentProcess } from "./postgres-agents.ts";

const gatewayBundle = join(import.meta.dirname, "../../packages/holdfast/dist/mongodb-gateway.js");

/** Folder of the PostgreSQL binaries with DocumentDB. CI installs them; elsewhere these tests are skipped without them. */
export const documentdbPrograms = findDocumentdb(process.env);
export const skipWithoutDocumentdb = documentdbPrograms === undefined && process.env["HOLDFAST_CI"] === undefined;

/** A primary and a standby with DocumentDB, and a gateway that reaches the primary through a simulated Service. */
export class DocumentdbServers {
  readonly #fleet = new AgentFleet();
  readonly #service = new Service();
  #gateway: ChildProcess | undefined;
  #gatewayPort = 0;
  #term = 1;
  seattle!: AgentProcess;
  portland!: AgentProcess;

  /** `extra` is added to the environment of both agents. */
  async start(extra: Record<string, string> = {}): Promise<void> {
    const environment = {
      POSTGRES_BIN_DIR: documentdbPrograms ?? "",
      DATABASE_OPTIONS: '{"documentdb":true}',
      ...extra,
    };
    this.seattle = await this.#fleet.add("seattle", environment);
    this.portland = await this.#fleet.add("portland", environment);
    await this.seattle.become("primary", 1, { standbys: ["portland"] });
    await this.portland.become("standby", 1, { upstream: this.seattle.upstream });
    await this.seattle.become("primary", 1, { revision: 1, standbys: ["portland"], syncStandbys: ["portland"] });
    await this.#service.listen(this.#fleet.serviceAddress);
    this.#service.target = this.seattle.address;
    await this.startGateway();
  }

  /** Makes the other server primary, as the controllers do after the loss of a site. */
  async failOver(from: AgentProcess, to: AgentProcess): Promise<void> {
    this.#term += 1;
    this.#service.target = undefined;
    await to.become("primary", this.#term, { standbys: [from.name] });
    this.#service.target = to.address;
  }

  /** Kills the primary, makes the other server primary, and brings the first one back as its standby. */
  async moveAway(): Promise<void> {
    const isSeattle = this.#service.target === this.seattle.address;
    const [from, to] = isSeattle ? [this.seattle, this.portland] : [this.portland, this.seattle];
    from.kill();
    await this.failOver(from, to);
    await from.start();
    await this.rejoin(from, to);
  }

  /** Brings a server back as the other's standby, and makes commits wait for it. */
  async rejoin(server: AgentProcess, primary: AgentProcess): Promise<void> {
    await server.become("standby", this.#term, { upstream: primary.upstream });
    await primary.become("primary", this.#term, { revision: 1, standbys: [server.name], syncStandbys: [server.name] });
  }

  /** Authorities that clients trust. */
  get authorities(): string {
    return join(this.#fleet.folder, "ca.crt");
  }

  get #tlsFolder(): string {
    return join(this.#fleet.folder, "tls");
  }

  get certificate(): TlsFiles {
    return this.#fleet.tls;
  }

  /** Makes a certificate for the gateway's address, from another authority. */
  makeCertificate(): TlsFiles {
    return makeTlsFiles([this.#fleet.serviceAddress]);
  }

  /** Replaces the gateway's Secret, as a renewal does. */
  useCertificate({ certificate, key }: TlsFiles): void {
    writeFileSync(join(this.#tlsFolder, "tls.crt"), certificate);
    writeFileSync(join(this.#tlsFolder, "tls.key"), key);
  }

  async startGateway(environment: Record<string, string> = {}): Promise<void> {
    const password = encodeURIComponent(SECRETS.OWNER_PASSWORD);
    this.#gatewayPort ||= await freePort();
    writeFileSync(this.authorities, this.#fleet.tls.authorities);
    mkdirSync(this.#tlsFolder, { recursive: true });
    this.useCertificate(this.#fleet.tls);
    const gateway = spawn(process.execPath, [gatewayBundle], {
      env: {
        POD_IP: this.#fleet.serviceAddress,
        PORT: String(this.#gatewayPort),
        HTTP_PORT: String(await freePort()),
        DATABASE_URL: `postgresql://ratings:${password}@${this.#fleet.serviceAddress}:${this.#service.port}/ratings`,
        PGSSLMODE: "verify-full",
        NODE_EXTRA_CA_CERTS: this.authorities,
        DATABASE_CONNECTIONS: "8",
        TLS_DIR: this.#tlsFolder,
        ...environment,
      },
      stdio: ["ignore", "pipe", "inherit"],
    });
    this.#gateway = gateway;
    await new Promise<void>((resolve, reject) => {
      gateway.stdout.on("data", (chunk: Buffer) => chunk.includes('"listening"') && resolve());
      gateway.once("exit", () => reject(new Error("the gateway ended")));
    });
  }

  signalGateway(signal: "SIGSTOP" | "SIGCONT"): void {
    this.#gateway?.kill(signal);
  }

  async killGateway(): Promise<void> {
    this.#gateway?.kill("SIGKILL");
    if (this.#gateway?.exitCode === null) await once(this.#gateway, "exit");
  }

  url(database: string, password = SECRETS.OWNER_PASSWORD): string {
    const login = `ratings:${encodeURIComponent(password)}`;
    const address = `${this.#fleet.serviceAddress}:${this.#gatewayPort}`;
    return `mongodb://${login}@${address}/${database}?loadBalanced=true&tls=true&tlsCAFile=${this.authorities}`;
  }

  client(options: MongoClientOptions = {}): MongoClient {
    return new MongoClient(this.url("shop"), options);
  }

  async close(): Promise<void> {
    await this.killGateway();
    this.#service.close();
    await this.#fleet.close();
  }
}

/** Simulates a Service: forwards new connections to one address, or refuses them. Existing connections are unaffected. */
class Service {
  target: string | undefined;
  readonly #sockets = new Set<Socket>();
  readonly #server = createServer((socket) => {
    if (this.target === undefined) return void socket.destroy();
    const onward = connect(5432, this.target);
    for (const each of [socket, onward]) {
      this.#sockets.add(each);
      each
        .on("error", () => undefined)
        .on("close", () => {
          this.#sockets.delete(each);
          for (const other of [socket, onward]) other.destroy();
        });
    }
    socket.pipe(onward).pipe(socket);
  });

  async listen(address: string): Promise<void> {
    this.#server.listen(0, address);
    await once(this.#server, "listening");
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }
}

export async function freePort(): Promise<number> {
  const server = createServer().listen(0);
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  server.close();
  await once(server, "close");
  return port;
}
