import { spawn, spawnSync } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { connectKubeconfig } from "@holdfast/kubernetes/client";
import { renderKubeconfig } from "@holdfast/pocket-cluster/api";

const missing = ["etcd", "kube-apiserver"].filter((program) => spawnSync(program, ["--version"]).status !== 0);
export const skipWithoutKubernetes = missing.length > 0 && process.env["HOLDFAST_CI"] === undefined;
if (skipWithoutKubernetes)
  console.warn(`skipped: tests with Kubernetes' own API server, which need ${missing.join(" and ")}`);

const READY_TRIES_MAX = 300;

/** Kubernetes' own API server with its etcd, from the PATH. Nothing runs pods or controllers. `open` takes the range of the Services' addresses. */
export class KubernetesApiServer {
  /** The path of a file with an administrator's credentials. */
  readonly kubeconfig: string;
  readonly cluster: Awaited<ReturnType<typeof connectKubeconfig>>;
  readonly #start: () => ChildProcess;
  readonly #etcd: ChildProcess;
  readonly #folder: string;
  #server: ChildProcess;

  static async open(serviceAddresses = "10.96.0.0/16"): Promise<KubernetesApiServer> {
    const folder = mkdtempSync(join(tmpdir(), "holdfast-api-server-"));
    const [client, peer, api] = await freePorts(3);
    const etcdUrl = `http://127.0.0.1:${client}`;
    const peerUrl = `http://127.0.0.1:${peer}`;
    const etcd = spawn(
      "etcd",
      [
        `--data-dir=${join(folder, "etcd")}`,
        `--listen-client-urls=${etcdUrl}`,
        `--advertise-client-urls=${etcdUrl}`,
        `--listen-peer-urls=${peerUrl}`,
        `--initial-advertise-peer-urls=${peerUrl}`,
        `--initial-cluster=default=${peerUrl}`,
        "--unsafe-no-fsync",
      ],
      { stdio: "ignore" },
    );
    const token = randomUUID();
    writeFileSync(join(folder, "tokens.csv"), `${token},admin,admin,system:masters\n`, { mode: 0o600 });
    const { privateKey, publicKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
    writeFileSync(join(folder, "accounts.key"), privateKey.export({ type: "pkcs8", format: "pem" }), { mode: 0o600 });
    writeFileSync(join(folder, "accounts.pub"), publicKey.export({ type: "spki", format: "pem" }));
    const start = (): ChildProcess =>
      spawn(
        "kube-apiserver",
        [
          `--etcd-servers=${etcdUrl}`,
          "--bind-address=127.0.0.1",
          `--secure-port=${api}`,
          `--cert-dir=${join(folder, "certificates")}`,
          `--token-auth-file=${join(folder, "tokens.csv")}`,
          "--allow-privileged",
          "--authorization-mode=RBAC",
          `--service-cluster-ip-range=${serviceAddresses}`,
          "--service-account-issuer=https://kubernetes.default.svc",
          `--service-account-signing-key-file=${join(folder, "accounts.key")}`,
          `--service-account-key-file=${join(folder, "accounts.pub")}`,
          // The controller that creates each namespace's account doesn't run here.
          "--disable-admission-plugins=ServiceAccount",
        ],
        { stdio: "ignore" },
      );
    const server = start();
    const certificate = join(folder, "certificates/apiserver.crt");
    const kubeconfig = join(folder, "kubeconfig");
    const cluster = await retry(async () => {
      if (server.exitCode !== null) throw new Error(`kube-apiserver ended with ${server.exitCode}`);
      const access = renderKubeconfig({
        cluster: "kubernetes",
        user: "admin",
        server: `https://127.0.0.1:${api}`,
        authorityCertificate: readFileSync(certificate, "utf8"),
        credential: { token },
      });
      writeFileSync(kubeconfig, access, { mode: 0o600 });
      const connected = await connectKubeconfig(kubeconfig);
      await connected.get({ apiVersion: "v1", kind: "Namespace", name: "default" }).then((found) => {
        if (found === undefined) throw new Error("the API server has no default namespace yet");
      });
      return connected;
    });
    return new KubernetesApiServer(cluster, folder, etcd, server, start);
  }

  private constructor(
    cluster: KubernetesApiServer["cluster"],
    folder: string,
    etcd: ChildProcess,
    server: ChildProcess,
    start: () => ChildProcess,
  ) {
    this.cluster = cluster;
    this.kubeconfig = join(folder, "kubeconfig");
    this.#folder = folder;
    this.#etcd = etcd;
    this.#server = server;
    this.#start = start;
  }

  async stop(): Promise<void> {
    await end(this.#server);
  }

  async resume(): Promise<void> {
    this.#server = this.#start();
    await retry(() => this.cluster.get({ apiVersion: "v1", kind: "Namespace", name: "default" }));
  }

  async close(): Promise<void> {
    this.cluster.close();
    await end(this.#server);
    await end(this.#etcd);
    rmSync(this.#folder, { recursive: true, force: true });
  }
}

async function end(program: ChildProcess): Promise<void> {
  if (program.exitCode !== null || program.signalCode !== null) return;
  const ended = once(program, "exit");
  program.kill("SIGKILL");
  await ended;
}

/** Polls, because the server doesn't signal when it is ready. */
async function retry<T>(attempt: () => Promise<T>): Promise<T> {
  for (let tries = 1; ; tries += 1) {
    try {
      return await attempt();
    } catch (error) {
      if (tries === READY_TRIES_MAX) throw error;
      await sleep(200);
    }
  }
}

async function freePorts(count: number): Promise<readonly number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, "127.0.0.1"));
  await Promise.all(servers.map((server) => once(server, "listening")));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  return ports;
}
