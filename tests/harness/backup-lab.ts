import { existsSync, readdirSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";
import { connectKubeconfig } from "@holdfast/kubernetes/client";
import type { BackupStatus } from "@holdfast/postgres-agent/backup-contract";
import type { LabSession } from "./lab-session.ts";
import { storeUrls } from "./store-urls.ts";

const SITES = ["seattle", "portland"];
const PATIENCE_MS = 1_200_000;

/** Disasters and restores of the ratings example in a lab, for the benchmark and the end-to-end test. */
export class BackupLab {
  readonly #lab: LabSession;

  constructor(lab: LabSession) {
    this.#lab = lab;
  }

  /** Runs a command on the store and returns its output. Throws if it fails. */
  async run(command: string, ...options: readonly string[]): Promise<string> {
    const { exitCode, stdout, stderr } = await this.#lab.run(command, "ratings-db", this.#lab.file, ...options);
    if (exitCode !== 0) throw new Error(`holdfast ${command}: ${stdout}${stderr}`);
    return stdout;
  }

  /** Connects as the application at portland, where restored servers run by default. */
  async connect(service = "ratings-db-rw"): Promise<pg.Client> {
    const url = new URL((await storeUrls({ kubeconfig: await this.#kubeconfig("portland") })).readWrite);
    url.hostname = (await this.#read("portland", "Service", service, "spec"))["clusterIP"] ?? "";
    const client = new pg.Client(url.href).on("error", () => undefined);
    await client.connect();
    return client;
  }

  /** Returns the first value of the result. */
  async query(text: string, service?: string): Promise<unknown> {
    const client = await this.connect(service);
    return (await client.query<unknown[]>({ text, rowMode: "array" }).finally(() => client.end())).rows[0]?.[0];
  }

  /** Waits until both sites can restore to `time`. Default: any point in time. */
  async untilArchived(time = ""): Promise<void> {
    for (const site of SITES) {
      await until(`the archive of ${site} is complete`, async () => {
        const [archive] = (await this.#backupStatus(site)).targets ?? [];
        return (archive?.windows.at(-1)?.to ?? "") > time;
      });
    }
  }

  /** Cuts the power of both sites, and starts them with empty data volumes. */
  async loseVolumes(): Promise<void> {
    await Promise.all(SITES.map((site) => this.#lab.inflict("kill", site)));
    for (const site of SITES) {
      const volumes = join(this.#lab.folder, "lab/sites", site, "data/volumes");
      const data = readdirSync(volumes).find((name) => existsSync(join(volumes, name, "data/PG_VERSION")));
      if (data === undefined) throw new Error(`${site} has no data volume`);
      for (const name of readdirSync(join(volumes, data))) await rm(join(volumes, data, name), { recursive: true });
    }
    await Promise.all(SITES.map((site) => this.#lab.inflict("start", site)));
  }

  /** Follows docs/guide/restore.md, and resolves when the store accepts writes. */
  async replaceLost(): Promise<void> {
    // The restore is refused while a site's archive can't be read.
    const began = new Date().toISOString();
    for (const site of SITES)
      await until(`the backup pod of ${site} reports`, async () => ((await this.#backupStatus(site)).at ?? "") > began);
    const [to = ""] = (await this.run("restore", "--replace-lost")).split(":");
    await until("the store accepts writes", async () => {
      // The lease of the lost database may still count as serving, and expire later. The failover is refused until the server has the restored data.
      if ((await this.#lab.status()).stores[0]?.phase !== "serving")
        await this.run("failover", "--to", to, "--accept-data-loss", "--beyond-rpo").catch(() => undefined);
      return await this.#isWritable();
    });
  }

  async untilWritable(): Promise<void> {
    await until("the store accepts writes", () => this.#isWritable());
  }

  /** Waits until the standby has copied the restored data. Right after a restore, the register may still list it as in sync. */
  async untilReplicated(): Promise<void> {
    await this.query("create temporary table waits_for_standbys ()");
    await this.#lab.untilWhole(PATIENCE_MS);
  }

  #isWritable(): Promise<boolean> {
    return this.query("select txid_current()").then(Boolean, () => false);
  }

  async #backupStatus(site: string): Promise<Partial<BackupStatus>> {
    const data = await this.#read(site, "ConfigMap", "ratings-db-backups", "data");
    return JSON.parse(data["status.json"] ?? "{}") as Partial<BackupStatus>;
  }

  async #kubeconfig(site: string): Promise<string> {
    return (await this.#lab.status()).sites.find(({ name }) => name === site)?.kubeconfig ?? "";
  }

  async #read(site: string, kind: string, name: string, part: string): Promise<Readonly<Record<string, string>>> {
    const cluster = await connectKubeconfig(await this.#kubeconfig(site));
    const found = await cluster
      .get({ apiVersion: "v1", kind, namespace: "ratings", name })
      .finally(() => cluster.close());
    return (found?.[part] ?? {}) as Record<string, string>;
  }
}

async function until(what: string, holds: () => Promise<boolean>): Promise<void> {
  const deadline = performance.now() + PATIENCE_MS;
  while (!(await holds())) {
    if (performance.now() > deadline) throw new Error(`timed out waiting until ${what}`);
    await sleep(500);
  }
}
