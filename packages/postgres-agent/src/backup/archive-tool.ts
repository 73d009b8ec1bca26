import { messageOf } from "../log.ts";
import { backupsFor } from "./archive.ts";
import { Archiver, type ArchiverParts, type ArchiveSource } from "./archiver.ts";
import { chooseArchive, findConflictingArchive, readArchives, type StoredArchive } from "./catalogue.ts";
import type { ArchiveStatus } from "./contract.ts";
import { restore, type RestoreParts } from "./restore.ts";
import { keysFor, type Keys } from "./sealing.ts";
import { NothingToRestore, type BackupTool, type Restored, type RestoreOptions } from "./tool.ts";

type Parts = RestoreParts & Omit<ArchiverParts, "server">;

/** Timeout for listing a target's objects. A hung target must not block a restore from another one. */
const LIST_WITHIN_MS = 60_000;

/** holdfast's own backup tool: full base backups and WAL in PostgreSQL's format (docs/reference/backup-format.md). */
export class ArchiveTool implements BackupTool {
  readonly #parts: Parts;
  readonly #archivers: readonly Archiver[];
  readonly #sources: readonly ArchiveSource[];

  /** `volume` has the backups of other sites. It is only read. */
  constructor(parts: Parts, targets: readonly ArchiveSource[], volume?: ArchiveSource) {
    const { server } = parts.plan;
    this.#parts = parts;
    this.#sources = volume ? [volume, ...targets] : targets;
    this.#archivers = server ? targets.map((target) => new Archiver(target, { ...parts, server })) : [];
  }

  get status(): readonly ArchiveStatus[] {
    return this.#archivers.map(({ status }) => status);
  }

  async run(signal: AbortSignal): Promise<void> {
    await Promise.all(this.#archivers.map((archiver) => archiver.run(signal)));
  }

  async takeNow(signal: AbortSignal): Promise<readonly string[]> {
    const taking = this.#archivers.filter(({ status }) => status.relieved !== true);
    if (taking.length === 0) throw new Error("backups are taken from another site's server instead of this one");
    await Promise.all(taking.map((archiver) => archiver.takeNow(signal)));
    return taking.map(({ name }) => name);
  }

  async restore(options: RestoreOptions): Promise<Restored> {
    const { moment, from, archive, signal } = options;
    const sources = this.#sources.filter(({ name }) => from === undefined || name === from);
    if (sources.length === 0)
      throw new Error(`this site reads only the targets ${this.#sources.map(({ name }) => name).join(", ")}`);
    if (options.isRehearsal !== true) await Promise.all(this.#archivers.map((archiver) => archiver.catchUp()));
    const problems: string[] = [];
    const found: (StoredArchive & { readonly name: string; readonly keys: Keys })[] = [];
    for (const source of sources) {
      const { name, open } = source;
      const keys = keysFor(source, this.#parts.keys);
      try {
        const limited = AbortSignal.any([signal, AbortSignal.timeout(LIST_WITHIN_MS)]);
        const archives = await readArchives(await open(), this.#parts.plan.store, keys, limited);
        found.push(...archives.map((each) => ({ name, keys, ...each })));
      } catch (error) {
        problems.push(`can't read ${name}: ${messageOf(error)}`);
      }
    }
    const wanted = found.filter(({ id }) => archive === undefined || id === archive);
    const best = chooseArchive(wanted, moment);
    if (best === undefined) {
      if (problems.length > 0) throw new Error(problems.join("; "));
      if (wanted.some(({ catalogue }) => catalogue.backups.length > 0 && backupsFor(catalogue, undefined).length === 0))
        throw new Error("the backups can't be restored, because their WAL is missing");
      const before = moment === undefined ? "" : ` from before ${moment.toISOString()}`;
      throw new NothingToRestore(`there is no backup${before}. \`holdfast backups\` shows what can be restored`);
    }
    const rival = options.isRehearsal === true ? undefined : findConflictingArchive(wanted, best, moment);
    if (rival) problems.push(`another database of this store has later changes: see --archive ${rival.id}`);
    try {
      const restored = await restore({ ...this.#parts, keys: best.keys }, { ...options, ...best });
      const warnings = [restored.warning ?? [], problems].flat();
      return { ...restored, target: best.name, warning: warnings.join("; ") || undefined };
    } catch (error) {
      signal.throwIfAborted();
      const other = wanted.find(({ id, name }) => id === best.id && name !== best.name);
      const hint = other === undefined ? "" : `. Try the other copy with --from ${other.name}`;
      throw new Error(`${best.name}: ${messageOf(error)}${hint}`, { cause: error });
    }
  }
}
