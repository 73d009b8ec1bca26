import { chmodSync, existsSync, readFileSync, renameSync, statSync } from "node:fs";
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import type { AgentConfig } from "../config/config.ts";
import { chownTree, makeEmptyFolder, syncFolder, syncTree, writeDurably } from "../storage/files.ts";
import type { RunAs } from "./run-as.ts";
import {
  FILES,
  renderAccess,
  renderPasswordFile,
  renderSettings,
  settingsRevision,
  type ServerSettings,
} from "./settings.ts";
import { tlsPaths, type TlsFiles } from "../config/tls.ts";

const SET_ASIDE = "set-aside-";
/** PostgreSQL ignores the text of this file. It removes the file at a promotion. */
const RECOVERY_MARK = "standby.signal";
const REWOUND = "rewound";

/**
 * Manages the folders of one server:
 *   data/        current data of the server        data.new/    copy in progress; can be deleted
 *   data.ready/  complete copy, becomes data/      data.old/    previous data; can be deleted
 *   data.next/   complete copy; becomes data.ready/ when data/ has been set aside
 *   set-aside-<time>/  data of a former primary with writes that no other server has. Only an operator deletes it.
 * Each transition is a rename, so the names show how far an interrupted operation got.
 */
export class DataFolder {
  readonly path: string;
  readonly #config: AgentConfig;
  readonly #runAs: RunAs;
  #written = "";
  #certificates: TlsFiles | undefined;
  /** The password that the upstream accepted last. During a rotation it may be the older one. */
  #replicationPassword: string | undefined;

  constructor(config: AgentConfig, runAs: RunAs) {
    this.path = join(config.dataFolder, "data");
    this.#config = config;
    this.#runAs = runAs;
  }

  get hasData(): boolean {
    return existsSync(join(this.path, "PG_VERSION"));
  }

  /** Folder in which a new database is created. `adopt` then moves it to its final place. */
  get making(): string {
    return `${this.path}.new`;
  }

  /** Completes or cleans up an operation that was interrupted when the agent was killed, and sets the owner of the data. */
  async repair(): Promise<void> {
    await this.#swap();
    await rm(this.making, { recursive: true, force: true });
    await rm(`${this.path}.old`, { recursive: true, force: true });
    if (!existsSync(this.path)) return;
    // A volume's fsGroup makes everything group-writable, and PostgreSQL doesn't start on such a folder.
    const { mode, uid: owner } = statSync(this.path);
    if ((mode & 0o7777) !== 0o700) chmodSync(this.path, 0o700);
    const uid = this.#runAs.owner?.uid ?? process.getuid?.();
    if (uid !== undefined && owner !== uid)
      await chownTree(this.path, this.#runAs.owner ?? { uid, gid: process.getgid?.() ?? uid });
  }

  /** Replaces the old database with the new, complete one. The old one is deleted or set aside. */
  async adopt({ keepsOld }: { readonly keepsOld: boolean }): Promise<void> {
    renameSync(this.making, `${this.path}.${keepsOld ? "next" : "ready"}`);
    await this.#swap();
  }

  /** Replaces the old database with a copy of the upstream, which starts in recovery. `isRewound`: `pg_rewind` made it from the old one. */
  async adoptCopy({ keepsOld, isRewound = false }: { keepsOld: boolean; isRewound?: boolean }): Promise<void> {
    writeDurably(join(this.making, RECOVERY_MARK), isRewound ? REWOUND : "");
    if (this.#runAs.owner !== undefined) await chownTree(this.making, this.#runAs.owner);
    await syncTree(this.making);
    await this.adopt({ keepsOld });
  }

  /** True from `adoptCopy` until `markForRecovery` or a promotion. */
  get isRewound(): boolean {
    const mark = join(this.path, RECOVERY_MARK);
    return existsSync(mark) && readFileSync(mark, "utf8") === REWOUND;
  }

  #newSetAsidePath(): string {
    const time = new Date().toISOString().slice(0, 19).replaceAll(":", "");
    return join(this.#config.dataFolder, `${SET_ASIDE}${time}Z`);
  }

  /** Names of the folders that were set aside, oldest first. */
  async setAside(): Promise<readonly string[]> {
    const names = await readdir(this.#config.dataFolder).catch(() => []);
    return names.filter((name) => name.startsWith(SET_ASIDE)).sort();
  }

  /** Deletes the current data. */
  async discard(): Promise<void> {
    renameSync(this.path, `${this.path}.old`);
    await rm(`${this.path}.old`, { recursive: true, force: true });
  }

  /** Makes a complete copy the current data, if there is one. */
  async #swap(): Promise<void> {
    if (existsSync(`${this.path}.next`)) {
      if (this.hasData) renameSync(this.path, this.#newSetAsidePath());
      renameSync(`${this.path}.next`, `${this.path}.ready`);
    }
    if (!existsSync(`${this.path}.ready`)) return;
    await rm(`${this.path}.old`, { recursive: true, force: true });
    if (existsSync(this.path)) renameSync(this.path, `${this.path}.old`);
    renameSync(`${this.path}.ready`, this.path);
    syncFolder(this.#config.dataFolder);
    await rm(`${this.path}.old`, { recursive: true, force: true });
  }

  /** Makes the server start in recovery, that is read-only. */
  markForRecovery(): void {
    writeDurably(join(this.path, RECOVERY_MARK), "", this.#runAs.owner);
  }

  /**
   * True if a server that reports this revision uses these settings and will keep them. The file must have them as well: otherwise newer settings were written
   * that the server is about to read.
   */
  inEffect(settings: ServerSettings, reported: string): boolean {
    const wanted = settingsRevision(this.#render(settings));
    return reported === wanted && this.#written === wanted;
  }

  /** Writes all files that the agent manages. Without an upstream there is no password file, so the server can't connect to one. */
  async writeSettings(settings: ServerSettings): Promise<void> {
    const write = (name: string, text: string): void => {
      const path = join(this.path, name);
      // Skip unchanged files, because each flush delays a failover.
      if (!existsSync(path) || readFileSync(path, "utf8") !== text) writeDurably(path, text, this.#runAs.owner);
    };
    if (settings.following.kind === "nobody") await rm(join(this.path, FILES.replicationPassword), { force: true });
    else this.#writePassword();
    const { tls } = this.#config;
    if (this.#certificates !== tls) await writeCertificates(this.#config, this.#runAs);
    this.#certificates = tls;
    write(FILES.access, renderAccess(this.#config, settings));
    write(FILES.names, "");
    // Settings from ALTER SYSTEM, here or on the server that this was cloned from, would override ours.
    write("postgresql.auto.conf", "");
    const text = this.#render(settings);
    write(FILES.settings, text);
    this.#written = settingsRevision(text);
  }

  /** Sets the password for the server's next connection to its upstream. */
  usePassword(accepted: string): void {
    if (accepted === this.#replicationPassword) return;
    this.#replicationPassword = accepted;
    if (existsSync(join(this.path, FILES.replicationPassword))) this.#writePassword();
  }

  #writePassword(): void {
    const password = this.#replicationPassword ?? this.#config.passwords.replication;
    writeDurably(join(this.path, FILES.replicationPassword), renderPasswordFile(password), this.#runAs.owner);
  }

  #render(settings: ServerSettings): string {
    return renderSettings(this.#config, this.#runAs.binaries.major, this.path, settings);
  }
}

/** Writes the certificates to the paths in our settings. */
export async function writeCertificates(
  { dataFolder, tls }: Pick<AgentConfig, "dataFolder" | "tls">,
  { owner }: Pick<RunAs, "owner">,
): Promise<void> {
  const { folder, ...paths } = tlsPaths(dataFolder);
  if (!existsSync(folder)) await makeEmptyFolder(folder, owner);
  for (const [file, path] of Object.entries(paths)) writeDurably(path, tls[file as keyof typeof paths], owner);
}
