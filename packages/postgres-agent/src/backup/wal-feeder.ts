import { chownSync } from "node:fs";
import { mkdir, readdir, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Owner } from "../storage/files.ts";
import { parseWalObject, SEGMENT_BYTES } from "./archive.ts";
import fetchScript from "./fetch.sh" with { type: "text" };
import { unseal, type Keys } from "./sealing.ts";
import type { BackupTarget, StoredObject } from "./targets/target.ts";

const POLL_MS = 20;
/** Number of segments to prefetch. */
const AHEAD = 3;

/** Provides WAL files from an archive to a server during a restore. */
export class WalFeeder {
  readonly #folder: string;
  /** User that the server runs as, if it isn't ours. */
  readonly #owner: Owner | undefined;
  readonly #target: BackupTarget;
  readonly #keys: Keys;
  readonly #objects: ReadonlyMap<string, StoredObject>;
  readonly #fetching = new Map<string, Promise<Buffer | undefined>>();

  constructor(
    folder: string,
    owner: Owner | undefined,
    target: BackupTarget,
    keys: Keys,
    wal: readonly StoredObject[],
  ) {
    this.#folder = folder;
    this.#owner = owner;
    this.#target = target;
    this.#keys = keys;
    this.#objects = new Map(
      wal.map((object) => [/^wal\/([^/]+?)\.gz(?:\.age)?$/.exec(object.name)?.[1] ?? "", object]),
    );
  }

  get restoreCommand(): string {
    return `sh "${join(this.#folder, "fetch.sh")}" "%f" "%p"`;
  }

  async prepare(): Promise<void> {
    await rm(this.#folder, { recursive: true, force: true });
    for (const name of ["", "wanted", "ready", "missing"]) {
      await mkdir(join(this.#folder, name), { mode: 0o700 });
      if (this.#owner !== undefined) chownSync(join(this.#folder, name), this.#owner.uid, this.#owner.gid);
    }
    await writeFile(join(this.#folder, "fetch.sh"), fetchScript, { mode: 0o755 });
  }

  /**
   * Serves files until the signal aborts. Rejects if a file can't be read. It must not be reported as missing, because the server would then end its
   * recovery too early.
   */
  async run(signal: AbortSignal): Promise<void> {
    try {
      while (!signal.aborted) {
        for (const name of await readdir(join(this.#folder, "wanted"))) {
          const content = await this.#fetch(name, signal);
          this.#fetching.delete(name);
          await rm(join(this.#folder, "wanted", name));
          const result = join(this.#folder, content === undefined ? "missing" : "ready", name);
          await writeFile(`${this.#folder}/next`, content ?? "", { mode: 0o600 });
          if (this.#owner !== undefined) chownSync(`${this.#folder}/next`, this.#owner.uid, this.#owner.gid);
          await rename(`${this.#folder}/next`, result);
          this.#fetchAhead(name, signal);
        }
        await sleep(POLL_MS, undefined, { signal }).catch(() => undefined);
      }
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      await rm(this.#folder, { recursive: true, force: true, maxRetries: 3 });
    }
  }

  #fetchAhead(name: string, signal: AbortSignal): void {
    const names = [...this.#objects.keys()];
    const at = names.indexOf(name);
    if (at < 0 || !/^[0-9A-F]{24}$/.test(name)) return;
    for (const next of names.slice(at + 1, at + 1 + AHEAD)) {
      // The later request for this file reports the error.
      if (/^[0-9A-F]{24}$/.test(next)) this.#fetch(next, signal).catch(() => undefined);
    }
  }

  async #fetch(name: string, signal: AbortSignal): Promise<Buffer | undefined> {
    const begun = this.#fetching.get(name) ?? this.#read(name, signal);
    this.#fetching.set(name, begun);
    const content = await begun.catch((error: unknown) => {
      this.#fetching.delete(name);
      throw error;
    });
    return content;
  }

  async #read(name: string, signal: AbortSignal): Promise<Buffer | undefined> {
    const object = this.#objects.get(name) ?? this.#objects.get(`${name}.partial`);
    if (object === undefined) return undefined;
    const sealed = await this.#target.get(object.name, signal);
    // The full segment may have replaced the partial one in the meantime.
    const whole = object.name.replace(".partial", "");
    const [found, from] = sealed === undefined ? [await this.#target.get(whole, signal), whole] : [sealed, object.name];
    if (found === undefined) throw new Error(`${object.name} has disappeared from the archive`);
    const content = await unseal(from, found, this.#keys).catch((error: unknown) => {
      throw new Error(`${from} is damaged: ${error instanceof Error ? error.message : String(error)}`, {
        cause: error,
      });
    });
    if (parseWalObject({ ...object, name: from }) === undefined) return content;
    return Buffer.concat([content, Buffer.alloc(Number(SEGMENT_BYTES) - content.length)]);
  }
}
