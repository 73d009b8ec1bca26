import { setTimeout as sleep } from "node:timers/promises";
import type { Client } from "pg";
import { TimelineEnded, WalStream } from "../replication/base-backup/wal-stream.ts";
import { retryAfterMs } from "../replication/clone.ts";
import type { AgentConfig } from "../config/config.ts";
import { messageOf, type Log } from "../log.ts";
import { formatLsn } from "../replication/lsn.ts";
import { close, connect } from "../server/session.ts";
import { backupSlotName, keepBackupSlots } from "../replication/slots.ts";
import { examineUpstream, resolveUpstream, timelineHistory, withUpstream } from "../replication/upstream.ts";
import { isContinuous, runOf, SEGMENT_BYTES, windowsOf } from "./archive.ts";
import { CatalogueReader, endOf, listWal, readArchives, type Catalogue } from "./catalogue.ts";
import type { ArchiveStatus } from "./contract.ts";
import type { BackupPlan } from "./plan.ts";
import { countRows, type RowCounts } from "./row-counts.ts";
import { advanceSlot, endOfWal, ensureSlot, isOverLimit, isArchivedByPrimary } from "./source-server.ts";
import { isDue } from "./schedule.ts";
import { keysFor, seal, suffixFor, type Keys } from "./sealing.ts";
import { clockOfTarget, prune } from "./prune.ts";
import { below } from "./target-below.ts";
import { takeBackup } from "./take-backup.ts";
import type { BackupTarget, StoredObject } from "./targets/target.ts";
import { WalArchive } from "./wal-archive.ts";
import { archiveStartPoint } from "./wal-start.ts";

/** Times in ticks. A tick is a second, except in tests. */
const TICKS = {
  /** How often an archiving site checks whether the primary has taken over its target, and a relieved one reads the archive again. */
  relieved: 20,
  retryMax: 5,
  /** How often the archive is read again, to notice objects that were deleted. */
  reread: 240,
  /** The archive counts as lagging if it lacks commits older than this. */
  behind: 60,
  /** How long an upload may block the stream while the slot is over its limit. `stalledMax` always applies. */
  stalled: 10,
  stalledMax: 330,
};
const TOO_SLOW = "the target is too slow or doesn't respond";
const NOT_CONNECTED = "this site's server isn't connected to the primary";
const LAGGING = "this site's server lags behind the primary";
const CATCH_UP_MS = 5_000;

export interface ArchiverParts {
  readonly tickMs: number;
  readonly config: AgentConfig;
  readonly plan: BackupPlan;
  readonly server: NonNullable<BackupPlan["server"]>;
  readonly keys: Keys;
  readonly log: Log;
  readonly onChange: () => void;
}

/** A backup target, identified by its name in the fleet file. */
export interface ArchiveSource {
  readonly name: string;
  readonly isEncrypted?: boolean;
  /** Opens the target with its current credentials. */
  readonly open: () => Promise<BackupTarget>;
}

interface Session {
  readonly client: Client;
  /** The target with the archives of all databases. */
  readonly whole: BackupTarget;
  readonly target: BackupTarget;
  readonly catalogue: CatalogueReader;
  readonly signal: AbortSignal;
}

/** Archives this site's server to one target: WAL continuously, and base backups on schedule. */
export class Archiver {
  readonly name: string;
  readonly #open: () => Promise<BackupTarget>;
  readonly #parts: ArchiverParts;
  #status: Omit<ArchiveStatus, "target" | "problem"> = { windows: [], backups: [] };
  /** Each activity clears only its own problem: WAL may be archived while base backups fail. */
  readonly #problems = new Map<"wal" | "backup" | "lag", NonNullable<ArchiveStatus["problem"]>>();
  #database: string | undefined;
  /** False from a gap in the WAL until the next base backup. */
  #isContinuous = false;
  #failures = 0;
  #takeNotBefore = 0;
  readonly #requests: ((error?: Error) => void)[] = [];
  readonly #catchingUp: (() => void)[] = [];

  constructor(source: ArchiveSource, parts: ArchiverParts) {
    this.name = source.name;
    this.#open = source.open;
    this.#parts = { ...parts, keys: keysFor(source, parts.keys) };
  }

  get status(): ArchiveStatus {
    const problem = this.#problems.get("wal") ?? this.#problems.get("backup") ?? this.#problems.get("lag");
    const { archivedUntil = "", windows: stored } = this.#status;
    const windows = stored.map(({ from, to }, index) => {
      const grows = this.#isContinuous && index === stored.length - 1 && archivedUntil > from;
      return { from, to: grows ? archivedUntil : to };
    });
    return { target: this.name, ...this.#status, windows, ...(problem && { problem }) };
  }

  /** Takes a base backup as soon as possible. Resolves when it is complete. */
  async takeNow(signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    const error = await new Promise<Error | undefined>((resolve) => this.#requests.push(resolve));
    if (error !== undefined) throw new Error(`${this.name}: ${messageOf(error)}`, { cause: error });
  }

  /** Archives the newest commits immediately, so that a restore can include them. Gives up after a few seconds. */
  async catchUp(): Promise<void> {
    if (this.#problems.has("wal") || this.#status.relieved) return;
    const caughtUp = new Promise<void>((resolve) => this.#catchingUp.push(resolve));
    await Promise.race([caughtUp, sleep(CATCH_UP_MS, undefined, { ref: false })]);
  }

  async run(signal: AbortSignal): Promise<void> {
    let failures = 0;
    while (!signal.aborted) {
      await this.#archive(signal).catch(async (error: unknown) => {
        failures = this.#problems.has("wal") ? failures + 1 : 1;
        if (!(error instanceof TimelineEnded)) {
          for (const done of this.#requests.splice(0)) done(error as Error);
          if (!signal.aborted) this.#setProblem("wal", error);
        }
        await this.#wait(Math.min(failures, TICKS.retryMax), signal).catch(() => undefined);
      });
    }
  }

  async #wait(ticks: number, signal: AbortSignal): Promise<void> {
    await sleep(ticks * this.#parts.tickMs, undefined, { signal, ref: false });
  }

  /** Archives over one connection to the server until an error occurs. The next call reads the archive again and continues. */
  async #archive(signal: AbortSignal): Promise<void> {
    const { config, plan, keys, tickMs } = this.#parts;
    const whole = await this.#open();
    // Do this before connecting, so that the status shows what can be restored even if the server is down.
    if (this.#status.backups.length === 0) await this.#describeAll(whole, undefined, signal);
    const upstream = await resolveUpstream(this.#parts.server);
    await withUpstream(config, upstream, signal, async (client) => {
      const source = await examineUpstream(client);
      if (BigInt(source.walSegmentBytes) !== SEGMENT_BYTES)
        throw new Error("the server's WAL segment size isn't 16 MB");
      const [database] = source.promotions;
      if (database === undefined) throw new Error("the database is still being created");
      if (database !== this.#database) await this.#describeAll(whole, database, signal);
      // A database with the same name, for example from a deleted fleet, has a separate archive.
      const target = below(whole, `${plan.store}/${database}/`);
      const session: Session = { client, whole, target, catalogue: new CatalogueReader(target, keys), signal };
      const slot = backupSlotName(this.name);
      await keepBackupSlots(
        client,
        plan.targets.map(({ name }) => name),
      );
      const kept = await ensureSlot(client, slot);
      const wal = await listWal(target, keys, signal);
      const { gap, ...from } = archiveStartPoint(wal, { ...source, kept });
      if (await this.#isArchivedByPrimary(client)) {
        await advanceSlot(client, slot, from.position);
        this.#describe(await session.catalogue.read(signal), { relieved: true });
        this.#problems.clear();
        for (const done of this.#requests.splice(0)) done(new Error("the primary takes the backups now. Try again"));
        // Take over immediately after a promotion.
        for (let tick = 0; tick < TICKS.relieved && (await this.#isArchivedByPrimary(client)); tick += 1)
          await this.#wait(1, signal);
        return;
      }
      await this.#storeHistories(session, wal, source.timeline);
      if (gap) this.#parts.log.warn({ target: this.name }, "WAL is missing in the archive: taking a base backup");
      const ended = new AbortController();
      const following = AbortSignal.any([signal, ended.signal]);
      await withUpstream(config, upstream, following, async (walClient) => {
        const onProblem = (error: unknown): void => this.#setProblem("wal", error);
        const archive = new WalArchive(target, keys, from, { onProblem, tickMs }, following);
        const stream = new WalStream(walClient, from, slot, archive);
        this.#parts.log.info({ target: this.name, from: formatLsn(from.position) }, "archiving WAL");
        try {
          const running = { ...session, signal: following };
          await Promise.race([
            stream.failed,
            this.#watch(running, archive, stream),
            this.#takeWhenDue(running, archive, gap),
          ]);
        } finally {
          ended.abort();
          await stream.close();
        }
      });
    });
  }

  async #isArchivedByPrimary(client: Client): Promise<boolean> {
    return await isArchivedByPrimary(
      client,
      this.#parts.plan.targets.find(({ name }) => name === this.name)?.senders ?? [],
    );
  }

  /** Describes the archive of the server's database and those of earlier ones. If the database is unknown, describes the newest archive. */
  async #describeAll(whole: BackupTarget, database: string | undefined, signal: AbortSignal): Promise<void> {
    const found = await readArchives(whole, this.#parts.plan.store, this.#parts.keys, signal);
    const archives = found.toSorted((a, b) => endOf(a.catalogue) - endOf(b.catalogue));
    if (database !== undefined) {
      const earlier = archives
        .filter(({ id }) => id !== database)
        .flatMap(({ id, catalogue }) => describeWindows(catalogue).map((window) => ({ archive: id, ...window })));
      this.#status = { windows: [], backups: [], earlier };
      this.#database = database;
    }
    const own = archives.findLast(({ id }) => id === (this.#database ?? id));
    if (own !== undefined) this.#describe(own.catalogue);
  }

  /**
   * Tracks the time up to which all commits are archived. It queries the server, because the stream shows only how much was sent, not how much is left.
   * Resolves when the primary archives in place of this server.
   */
  async #watch({ client, signal }: Session, archive: WalArchive, stream: WalStream): Promise<void> {
    let archivedTick = 0;
    let progress = { stored: archive.stored, tick: 0 };
    for (let tick = 1; ; tick += 1) {
      const waiting = this.#catchingUp.splice(0);
      const seen = await endOfWal(client);
      const isUrgent = waiting.length > 0;
      // During a long outage, one position per minute is enough.
      if (seen && (isUrgent || tick - archivedTick < TICKS.behind || tick % TICKS.behind === 0)) {
        void archive.untilStored(seen.end, isUrgent).then(() => {
          archivedTick = tick;
          this.#set({ archivedUntil: seen.at.toISOString() });
          this.#setProblem("wal", undefined);
          for (const done of waiting) done();
        });
      }
      const reason = seen === undefined ? NOT_CONNECTED : seen.isLagging ? LAGGING : TOO_SLOW;
      this.#setProblem("lag", tick - archivedTick > TICKS.behind ? reason : undefined);
      const { stored } = archive;
      if (stored !== progress.stored || (seen?.end ?? stored) <= stored) progress = { stored, tick };
      // To free a slot, a checkpoint ends its WAL sender and waits for it. The sender can't exit while we don't read, so the server's volume would fill up.
      const stalled = tick - progress.tick;
      if (stalled > TICKS.stalledMax) throw new Error(TOO_SLOW);
      if (stalled > TICKS.stalled && (await isOverLimit(client, backupSlotName(this.name)))) throw new Error(TOO_SLOW);
      stream.flushSoon();
      await this.#wait(1, signal);
      const mayEnd = tick % TICKS.relieved === 0 && this.#status.taking === undefined;
      if (mayEnd && (await this.#isArchivedByPrimary(client))) return;
    }
  }

  async #takeWhenDue(session: Session, archive: WalArchive, gap: boolean): Promise<never> {
    const { plan, keys, log, tickMs } = this.#parts;
    const { signal } = session;
    let hasGap = gap;
    if (gap) this.#isContinuous = false;
    const read = async (): Promise<Catalogue> => {
      const found = await session.catalogue.read(signal);
      this.#isContinuous = !hasGap && isContinuous(found);
      this.#describe(found);
      return found;
    };
    let catalogue = await read();
    for (let tick = 1; ; tick += 1) {
      const last = catalogue.backups.at(-1);
      const requests = this.#requests.splice(0);
      const isMissing = !this.#isContinuous;
      const isTime = isMissing || isDue(plan.schedule, last && new Date(last.startedAt), new Date());
      if (!isTime) this.#setProblem("backup", undefined);
      if (requests.length > 0 || (isTime && performance.now() >= this.#takeNotBefore)) {
        try {
          await this.#take(session, archive, isMissing || requests.length > 0);
          hasGap = false;
          catalogue = await read();
          if (!isContinuous(catalogue)) throw new Error("the archive lacks WAL that the new backup needs");
          this.#failures = 0;
          for (const done of requests) done();
        } catch (error) {
          for (const done of requests) done(error as Error);
          signal.throwIfAborted();
          this.#setProblem("backup", `the base backup failed: ${messageOf(error)}`);
          this.#failures += 1;
          this.#takeNotBefore = performance.now() + (retryAfterMs(this.#failures, Math.random()) * tickMs) / 1_000;
        }
        // Prune after a failure too, because the target may be full.
        await prune(session.whole, { ...plan, keys }, clockOfTarget, log, signal);
        catalogue = await read();
      } else if (tick % TICKS.reread === 0) catalogue = await read();
      await this.#wait(1, signal);
    }
  }

  /** Returns undefined if the server rejects the application's login. The backup is valid without the counts. */
  async #countRows(): Promise<RowCounts | undefined> {
    const { config, server, plan, log } = this.#parts;
    if (plan.rehearsal === undefined) return undefined;
    try {
      const { address, port, name } = await resolveUpstream(server);
      const client = await connect({
        ...{ host: address, port, database: config.database, name: `${config.nodeName}/backup` },
        ...{ user: config.login ?? config.owner, password: config.passwords.owner },
        verify: { name, authorities: config.tls.authorities },
      });
      return await countRows(client).finally(() => close(client));
    } catch (error) {
      log.warn({ error: messageOf(error) }, "can't count the rows for the test restore");
      return undefined;
    }
  }

  async #take({ target, signal }: Session, archive: WalArchive, isUrgent: boolean): Promise<void> {
    const { config, plan, keys, log } = this.#parts;
    const since = new Date().toISOString();
    const upstream = await resolveUpstream(this.#parts.server);
    this.#set({ taking: { since, receivedBytes: 0 } });
    try {
      const { id, databaseBytes } = await withUpstream(config, upstream, signal, (client) =>
        takeBackup(client, {
          site: config.nodeName,
          target,
          keys,
          options: {
            checkpoint: isUrgent ? "fast" : "spread",
            ...(plan.maxRateKb === undefined ? {} : { maxRateKb: plan.maxRateKb }),
          },
          progress: (receivedBytes) => (this.#status = { ...this.#status, taking: { since, receivedBytes } }),
          walArchived: (end) => archive.reach(end),
          countRows: () => this.#countRows(),
          signal,
        }),
      );
      log.info({ target: this.name, backup: id, databaseBytes }, "took a base backup");
    } finally {
      const { taking: _, ...rest } = this.#status;
      this.#status = rest;
    }
  }

  /** Stores the timeline history files. PostgreSQL reads them one after the other during a restore, so none may be missing. */
  async #storeHistories(
    { client, target, signal }: Session,
    wal: readonly StoredObject[],
    newest: number,
  ): Promise<void> {
    const stored = new Set(wal.map(({ name }) => name));
    for (let timeline = 2; timeline <= newest; timeline += 1) {
      const name = `wal/${timeline.toString(16).toUpperCase().padStart(8, "0")}.history${suffixFor(this.#parts.keys)}`;
      if (stored.has(name)) continue;
      const text = await timelineHistory(client, timeline).catch((error: unknown) => {
        // This server was never on that timeline.
        if (timeline === newest) throw error;
        return undefined;
      });
      if (text !== undefined) await target.put(name, await seal(Buffer.from(text), this.#parts.keys), signal);
    }
  }

  #describe(catalogue: Catalogue, { relieved }: { readonly relieved?: true } = {}): void {
    const { relieved: _, ...status } = this.#status;
    this.#status = {
      ...status,
      ...(relieved && { relieved }),
      windows: describeWindows(catalogue),
      backups: catalogue.backups
        .filter((backup) => runOf(backup, catalogue) !== undefined)
        .map(({ id, site, endedAt, databaseBytes, storedBytes }) => ({
          id,
          site,
          endedAt,
          databaseBytes,
          storedBytes,
        })),
    };
    this.#parts.onChange();
  }

  #set(change: Partial<ArchiveStatus>): void {
    this.#status = { ...this.#status, ...change };
  }

  /** Records a problem, or clears it if there is no error. */
  #setProblem(activity: "wal" | "backup" | "lag", error: unknown): void {
    const known = this.#problems.get(activity);
    const message = error === undefined ? undefined : messageOf(error);
    if (known?.message === message) return;
    if (message === undefined) this.#problems.delete(activity);
    else {
      this.#parts.log.warn({ target: this.name, problem: message }, "the archive can't be kept up to date");
      this.#problems.set(activity, { message, since: known?.since ?? new Date().toISOString() });
    }
    this.#parts.onChange();
  }
}

function describeWindows(catalogue: Catalogue): ArchiveStatus["windows"] {
  return windowsOf(catalogue).map(({ from, to }) => ({ from: from.toISOString(), to: to.toISOString() }));
}
