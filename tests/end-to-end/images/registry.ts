import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";

export interface TestRegistry {
  /** HOST:PORT */
  readonly host: string;
  /** Environment variables with the registry's CA and credentials. */
  readonly environment: Readonly<Record<string, string>>;
  stop(): Promise<void>;
}

/** "a:password", as htpasswd -B stores it. */
const PASSWORD_HASH = "$2y$05$abcdefghijklmnopqrstuu5Shqoz/BEaWMDQuiAQFQ0q5MTmhgOK2";

/** Starts Debian's docker-registry with a private CA and authentication. */
export async function startRegistry(folder: string): Promise<TestRegistry> {
  const at = (name: string): string => join(folder, name);
  // prettier-ignore
  execFileSync("openssl", ["req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days", "2", "-subj", "/CN=registry", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", at("key.pem"), "-out", at("ca.crt")], { stdio: "ignore" });
  writeFileSync(at("htpasswd"), `tester:${PASSWORD_HASH}\n`);
  const configuration = {
    version: 0.1,
    log: { level: "info", formatter: "json" },
    storage: { filesystem: { rootdirectory: at("storage") } },
    auth: { htpasswd: { realm: "tests", path: at("htpasswd") } },
    http: { addr: "127.0.0.1:0", tls: { certificate: at("ca.crt"), key: at("key.pem") } },
  };
  writeFileSync(at("registry.json"), JSON.stringify(configuration));
  const server = spawn("docker-registry", ["serve", at("registry.json")], { stdio: ["ignore", "ignore", "pipe"] });
  const ended = once(server, "exit");
  const host = await listeningOn(server.stderr);
  mkdirSync(at("docker"));
  const auth = Buffer.from("tester:a:password").toString("base64");
  writeFileSync(at("docker/config.json"), JSON.stringify({ auths: { [host]: { auth } } }));
  return {
    host,
    environment: { NODE_EXTRA_CA_CERTS: at("ca.crt"), DOCKER_CONFIG: at("docker") },
    async stop() {
      server.kill();
      await ended;
    },
  };
}

async function listeningOn(output: NodeJS.ReadableStream): Promise<string> {
  let said = "";
  for await (const line of createInterface(output)) {
    said += line;
    const [, host] = /listening on (127\.0\.0\.1:\d+)/.exec(line) ?? [];
    if (host === undefined) continue;
    output.resume();
    return host;
  }
  throw new Error(`docker-registry ended: ${said}`);
}
