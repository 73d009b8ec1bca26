import { execFileSync, spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ImageConfig, ImageIndex, ImageManifest } from "../../../packages/deploy/src/images/oci.ts";

/** A container of an image that skopeo wrote to a folder, with the restrictions of our manifests. It shares the machine's network. */
export class Container {
  readonly #id: string;
  readonly #process: ChildProcess;
  readonly ended: Promise<unknown[]>;
  log = "";

  constructor(layout: string, id: string, environment: Readonly<Record<string, string>>, volume: string) {
    const bundle = unpack(layout);
    const specification = specificationOf(bundle.config, environment, volume);
    writeFileSync(join(bundle.folder, "config.json"), JSON.stringify(specification));
    this.#id = id;
    this.#process = spawn("runc", ["run", "--bundle", bundle.folder, id]);
    this.ended = once(this.#process, "close");
    for (const stream of [this.#process.stdout, this.#process.stderr])
      stream?.on("data", (chunk: Buffer) => (this.log += chunk.toString()));
  }

  async stop(): Promise<void> {
    execFileSync("runc", ["delete", "--force", this.#id], { stdio: "ignore" });
    await this.ended;
  }
}

function unpack(layout: string): { readonly folder: string; readonly config: ImageConfig } {
  const blob = (digest: string): string => join(layout, "blobs", digest.replace(":", "/"));
  const read = (path: string): unknown => JSON.parse(readFileSync(path, "utf8"));
  const [top] = (read(join(layout, "index.json")) as ImageIndex).manifests;
  const manifest = read(blob(top?.digest ?? "")) as ImageManifest;
  const root = join(layout, "rootfs");
  mkdirSync(root);
  for (const { digest } of manifest.layers) execFileSync("tar", ["-xzpf", blob(digest), "-C", root]);
  return { folder: layout, config: read(blob(manifest.config.digest)) as ImageConfig };
}

/** https://github.com/opencontainers/runtime-spec/blob/main/config.md */
function specificationOf(image: ImageConfig, environment: Readonly<Record<string, string>>, volume: string): object {
  const { User = "0:0", Entrypoint = [], Env = [], WorkingDir = "/" } = image.config ?? {};
  const [uid, gid] = User.split(":").map(Number);
  return {
    ociVersion: "1.0.2",
    root: { path: "rootfs", readonly: true },
    process: {
      user: { uid, gid },
      args: Entrypoint,
      cwd: WorkingDir,
      env: [...Env, ...Object.entries(environment).map(([name, value]) => `${name}=${value}`)],
      noNewPrivileges: true,
    },
    mounts: [
      { destination: "/proc", type: "proc", source: "proc" },
      { destination: "/dev", type: "tmpfs", source: "tmpfs", options: ["nosuid", "mode=755"] },
      { destination: "/dev/shm", type: "tmpfs", source: "shm", options: ["mode=1777"] },
      { destination: "/tmp", type: "tmpfs", source: "tmpfs", options: ["mode=1777"] },
      { destination: "/data", type: "bind", source: volume, options: ["bind", "rw"] },
    ],
    linux: { namespaces: [{ type: "pid" }, { type: "mount" }, { type: "ipc" }, { type: "uts" }] },
  };
}
