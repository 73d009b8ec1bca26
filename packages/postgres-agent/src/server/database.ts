import { setTimeout as sleep } from "node:timers/promises";
import { prepareApplicationDatabase } from "../provisioning/application-database.ts";
import { CommitWaits } from "../replication/commit-waits.ts";
import type { AgentConfig } from "../config/config.ts";
import type { DesiredDatabase } from "../contract.ts";
import { DataFolder } from "./data-folder.ts";
import { makeSocketFolder } from "../provisioning/documentdb.ts";
import { Follower } from "../replication/follower.ts";
import { healthChecks, watchForHangs } from "./hang-detector.ts";
import { initialize } from "../provisioning/initialize.ts";
import { messageOf, type Log } from "../log.ts";
import { acceptsLogins } from "../provisioning/logins.ts";
import type { MemoryFile } from "../control/memory.ts";
import { endApplicationSessions, type Snapshot } from "./observe.ts";
import { admitsApplication, awaitedBy, type Observed, type Step } from "../rules/plan.ts";
import { ownLogin, prepareDatabase, promotionsOf, recordPromotion } from "../provisioning/prepare.ts";
import { findReplacement, InPlaceRestore } from "../replication/replacement.ts";
import type { RunAs } from "./run-as.ts";
import { PostgresServer } from "./server.ts";
import { ServerView } from "./server-view.ts";
import type { ServerSettings } from "./settings.ts";
import { dropOwnLogicalSlots, keepBackupSlots, keepSlots } from "../replication/slots.ts";
import { Volume } from "../storage/volume.ts";
import { VolumeWatch } from "../storage/volume-watch.ts";
import { WriteCopies } from "../replication/write-copies.ts";

/** Fencing must not wait for a slow checkpoint or an unresponsive standby. */
const FENCE_WITHIN_MS = 1_500;
const PROMOTE_WITHIN_MS = 60_000;

interface Loop {
  /** The desired state may change during any await. */
  readonly desired: () => DesiredDatabase | undefined;
  readonly wake: () => void;
  /** Cancels the current step if the lease has expired. */
  readonly checkLease: () => void;
  /** True if the service for writes certainly doesn't point to this server. */
  readonly isWithdrawn: () => boolean;
}

/** One PostgreSQL server with its data: observes it for plan.ts, and performs the planned steps. */
export class Database {
  readonly server: PostgresServer;
  readonly view: ServerView;
  readonly volume: Volume;
  readonly volumeWatch: VolumeWatch;
  readonly follower: Follower;
  readonly inPlace: InPlaceRestore;
  /** The `rotation` of the mounted Secrets whose logins this server accepts. */
  acceptedRotation: string | undefined;
  parameters: { readonly tried: boolean; readonly refused: string | undefined } = { tried: false, refused: undefined };
  readonly #config: AgentConfig;
  readonly #runAs: RunAs;
  readonly #log: Log;
  readonly #memory: MemoryFile;
  readonly #loop: Loop;
  readonly #data: DataFolder;
  readonly #copies: WriteCopies;
  readonly #commitWaits: CommitWaits;
  #prepared = "";
  /** ID of the promotion that made this server primary. */
  #promotion = "";
  #secretsVersion = 0;
  #settingsWritten = 0;

  constructor(config: AgentConfig, runAs: RunAs, log: Log, memory: MemoryFile, loop: Loop) {
    this.#memory = memory;
    this.#loop = loop;
    this.#config = config;
    this.#runAs = runAs;
    this.#log = log;
    this.#data = new DataFolder(config, runAs);
    this.server = new PostgresServer(this.#data.path, runAs, log, loop.wake);
    this.view = new ServerView(this.server, () => ownLogin(config), log);
    this.volume = new Volume(config.dataFolder);
    const parts = { config, runAs, data: this.#data, volume: this.volume, log };
    this.volumeWatch = new VolumeWatch(parts, () => this.view.last?.inRecovery === false);
    this.#copies = new WriteCopies(config.dataFolder, memory);
    this.#commitWaits = new CommitWaits(log, loop.wake);
    this.inPlace = new InPlaceRestore(config);
    this.follower = new Follower({ ...parts, memory, copies: this.#copies });
  }

  get #desired(): DesiredDatabase | undefined {
    return this.#loop.desired();
  }

  get admitsApplication(): boolean {
    const { position, replayPosition, receiving } = this.view.last ?? {};
    const hasReplayedAll = receiving === false && position !== undefined && position === replayPosition;
    const isReplaying = !hasReplayedAll && this.server.markedForRecovery;
    const servesReads = this.follower.servesReads && this.#loop.isWithdrawn();
    return admitsApplication(this.#desired, { servesReads, isReplaying });
  }

  /** Cleans up after the previous agent. Then watches the volume and the server until `ended`. */
  async open(ended: AbortSignal): Promise<void> {
    await this.server.clearOrphans();
    await this.#data.repair();
    await this.volumeWatch.check();
    void this.volumeWatch.run(ended);
    void this.#watchForHangs(ended);
  }

  async #watchForHangs(ended: AbortSignal): Promise<void> {
    const login = () => ({ ...ownLogin(this.#config), name: "holdfast-agent-probe" });
    const checks = healthChecks(login, this.#config.dataFolder);
    const isUp = (): boolean => this.view.last !== undefined;
    const kill = (why: string): void => {
      this.server.kill(why);
      this.view.disconnect();
      this.#loop.wake();
    };
    await watchForHangs(checks, isUp, kill, ended);
  }

  /** Observes the server, but stops waiting for it when the loop is woken, because a request to fence must not wait for a hanging server. */
  async observe(woken: Promise<void>): Promise<Observed> {
    const toBePrimary = this.#desired?.role === "primary";
    const toBeFenced = !toBePrimary && this.view.mayBeWritable;
    const snapshot = toBeFenced ? undefined : await Promise.race([this.view.read(0), woken.then(() => undefined)]);
    const isAlive = this.server.isAlive;
    const last = snapshot ?? this.view.last;
    this.follower.watchStreaming(snapshot?.streaming === true);
    return {
      hasData: this.#data.hasData,
      server: !isAlive ? "stopped" : snapshot === undefined ? "starting" : "running",
      inRecovery:
        toBePrimary || !isAlive ? (last?.inRecovery ?? this.server.markedForRecovery) : !this.view.mayBeWritable,
      settingsInEffect: this.hasSettings(snapshot),
      prepared: this.#prepared === this.#preparation(),
      receiving: snapshot?.receiving ?? false,
      hasForbiddenSessions: !this.admitsApplication && (snapshot?.applicationSessions ?? 0) > 0,
      replaceable: (await this.#findReplacement()) !== undefined,
      restoresInPlace: this.inPlace.upstream !== undefined,
      upstream: this.follower.verdict,
    };
  }

  /** Looks for restored data if this server should have data but has none. A standby gets its data from the upstream, and a new store starts empty. */
  async #findReplacement(): Promise<DesiredDatabase["upstream"]> {
    const { role, term = 0, initialize = term <= 1 } = this.#desired ?? {};
    const isLost = !this.#data.hasData && (role === "fenced" || (role === "primary" && !initialize));
    return isLost ? (await findReplacement(this.#config))?.upstream : undefined;
  }

  /** Checks for a pending in-place restore of this primary. */
  async checkForRestore(): Promise<void> {
    const isPrimary = (): boolean => this.#desired?.role === "primary";
    if (!(await this.inPlace.check(() => this.view.session(), isPrimary))) return;
    this.follower.reset();
    this.#loop.wake();
  }

  /** True if the snapshot shows the settings for the desired state. */
  hasSettings(snapshot: Snapshot | undefined): boolean {
    return this.#data.inEffect(this.#settings(), snapshot?.settingsRevision ?? "");
  }

  /** True if commits certainly wait for the listed standbys. */
  doCommitsWait({ role, syncStandbys }: DesiredDatabase): boolean {
    return role !== "primary" || syncStandbys.length === 0 || this.#commitWaits.confirm(ownLogin(this.#config));
  }

  /** Records the standbys' progress. Returns false while a synchronous standby is catching up. */
  watchCopies({ role, syncStandbys }: DesiredDatabase): boolean {
    const { last } = this.view;
    if (role !== "primary" || last === undefined) return true;
    return this.#copies.observe(syncStandbys, last, String(this.#settingsWritten), this.#promotion);
  }

  /** After a change of the Secrets, a primary sets the new passwords (`#preparation`), and a standby finds out which password its upstream accepts. */
  useSecrets(): void {
    this.#secretsVersion += 1;
    this.follower.examineAgain();
    this.#log.info({ rotation: this.#config.rotation }, "the mounted Secrets changed");
  }

  /** Checks if the server accepts all logins of the mounted Secrets. A standby receives the passwords with the primary's WAL. */
  async acceptsSecrets(): Promise<boolean> {
    const { rotation } = this.#config;
    if (this.acceptedRotation === rotation) return true;
    try {
      if (!(await acceptsLogins(await this.view.session(), this.#config))) return false;
      this.acceptedRotation = rotation;
      return true;
    } catch (error) {
      this.#log.debug({ error: messageOf(error) }, "can't check the logins");
      return false;
    }
  }

  async perform(step: Exclude<Step, { kind: "settled" | "wait" }>, signal: AbortSignal): Promise<void> {
    this.#recordNewestWrites();
    switch (step.kind) {
      case "initialize":
        await this.#initialize(signal);
        break;
      case "clone":
        await this.#clone(signal);
        break;
      case "enter-recovery":
        this.#data.markForRecovery();
        break;
      case "start":
        await this.#start(signal);
        break;
      case "stop":
        this.view.disconnect();
        await this.server.stop(FENCE_WITHIN_MS);
        break;
      case "configure":
        await this.#configure(signal);
        break;
      case "end-sessions":
        await endApplicationSessions(await this.view.session());
        break;
      case "examine-upstream":
        await this.#examineUpstream(signal);
        break;
      case "promote":
        await this.#promote(signal);
        break;
      case "prepare":
        await this.#prepare();
    }
  }

  #recordNewestWrites(): void {
    const desired = this.#desired;
    if (desired?.role === "primary") this.#copies.restrictTo(desired.syncStandbys);
  }

  async #initialize(signal: AbortSignal): Promise<void> {
    const { passwords, templateFolder } = this.#config;
    const wanted = {
      folder: this.#data.making,
      superuserPassword: passwords.superuser,
      ...(templateFolder ? { templateFolder } : {}),
    };
    await initialize(this.#runAs, wanted, signal);
    signal.throwIfAborted();
    this.#memory.save({ promotionUnrecorded: true });
    await this.#data.adopt({ keepsOld: false });
  }

  async #clone(signal: AbortSignal): Promise<void> {
    const upstream = this.inPlace.upstream ?? this.#desired?.upstream ?? (await this.#findReplacement());
    if (upstream !== undefined) await this.follower.replaceData(upstream, signal).finally(() => this.inPlace.end());
  }

  async #start(signal: AbortSignal): Promise<void> {
    if (this.#desired?.role === "standby" && !this.follower.tryStart()) return;
    await this.#tryParameters();
    const { syncStandbys } = await this.#writeSettings();
    if (this.#config.options.documentdb === true) await makeSocketFolder(this.#data.path, this.#runAs.owner);
    await this.server.start(signal);
    this.#commitWaits.started(syncStandbys);
  }

  /** Checks the parameters from the fleet file. Invalid ones must not prevent the database from starting. */
  async #tryParameters(): Promise<void> {
    if (this.parameters.tried || Object.keys(this.#config.options.parameters).length === 0) return;
    await this.#writeSettings();
    const refused = await this.server.refusedSettings();
    this.parameters = { tried: true, refused };
    if (refused === undefined) return;
    this.#log.error(
      { reason: refused },
      "PostgreSQL rejects the parameters from the fleet file: starting without them",
    );
  }

  async #writeSettings(): Promise<ServerSettings> {
    const settings = this.#settings();
    this.#recordNewestWrites();
    this.#settingsWritten += 1;
    if (settings.syncStandbys.length === 0) this.#commitWaits.emptied();
    await this.#data.writeSettings(settings);
    return settings;
  }

  async #configure(signal: AbortSignal): Promise<void> {
    const settings = await this.#writeSettings();
    this.server.reload();
    for (let tries = 0; tries < 100; tries += 1) {
      await sleep(5);
      signal.throwIfAborted();
      if (this.#data.inEffect(settings, (await this.view.read(0))?.settingsRevision ?? "")) return;
    }
    throw new Error("the server didn't apply its new settings");
  }

  async #examineUpstream(signal: AbortSignal): Promise<void> {
    const upstream = this.#desired?.upstream;
    const snapshot = await this.view.read(0);
    if (upstream === undefined || snapshot?.position === undefined)
      throw new Error("the server's WAL position isn't known yet");
    await this.follower.examine(upstream, snapshot.position, signal);
  }

  async #promote(signal: AbortSignal): Promise<void> {
    this.#memory.save({ promotionUnrecorded: true });
    const session = await this.view.session();
    this.#throwIfCanceled(signal);
    this.view.expectPromotion();
    const began = performance.now();
    // A promotion first replays the received WAL, which may wait for running queries. So end the sessions.
    await endApplicationSessions(session);
    await session.query("select pg_promote(false)");
    for (;;) {
      const snapshot = await this.view.read(0);
      this.#throwIfCanceled(signal);
      if (snapshot?.inRecovery === false) break;
      if (performance.now() - began > PROMOTE_WITHIN_MS) throw new Error("the server didn't finish recovery in time");
      await sleep(10);
    }
    this.#log.info({ ms: Math.round(performance.now() - began) }, "promoted the server");
  }

  /** Throws if the action was canceled. Also checks the lease, because its timer may be late. */
  #throwIfCanceled(signal: AbortSignal): void {
    this.#loop.checkLease();
    signal.throwIfAborted();
  }

  async #prepare(): Promise<void> {
    const preparation = this.#preparation();
    const desired = this.#desired;
    const client = await this.view.session();
    if (desired?.role === "primary") {
      await prepareDatabase(client, this.#config);
      await prepareApplicationDatabase(client, this.#config, this.#runAs.binaries.major);
      if (this.#memory.current.promotionUnrecorded || (await promotionsOf(client)).length === 0) {
        const timeline = (await this.view.read(0))?.timeline;
        if (timeline === undefined) throw new Error("the server doesn't respond");
        await recordPromotion(client, desired.term, this.#config.nodeName, timeline);
        this.#memory.save({ promotionUnrecorded: false });
      }
      this.#promotion = (await promotionsOf(client)).at(-1) ?? "";
    } else if (this.#runAs.binaries.major >= 17) await dropOwnLogicalSlots(client);
    await keepSlots(client, desired?.role === "primary" ? desired.standbys : []);
    // If backups are configured, the backup program manages its slots.
    if (this.#config.restoredHost === undefined) await keepBackupSlots(client, []);
    this.#prepared = preparation;
  }

  /** Identifies what the database is prepared for: this start of the server, the current Secrets, role and standbys. */
  #preparation(): string {
    const { role, standbys } = this.#desired ?? {};
    return JSON.stringify([this.server.starts, this.#secretsVersion, role, role === "primary" ? standbys : []]);
  }

  #settings(): ServerSettings {
    return {
      following: this.#desired?.role === "standby" ? this.follower.following : { kind: "nobody" },
      syncStandbys: awaitedBy(this.#desired),
      admitsApplication: this.admitsApplication,
      ignoresParameters: this.parameters.refused !== undefined,
      volumeBytes: this.volumeWatch.sizeBytes,
    };
  }
}
