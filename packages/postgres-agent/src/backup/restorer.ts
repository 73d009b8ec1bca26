import { existsSync, readFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import type { AgentConfig } from "../config/config.ts";
import { writeDurably } from "../storage/files.ts";
import { messageOf, type Log } from "../log.ts";
import { offerReplacement } from "../provisioning/prepare.ts";
import type { BackupRequest, BackupStatus, RehearsalStatus, RestoredStatus } from "./contract.ts";
import { replaceInPlace } from "./in-place.ts";
import type { BackupPlan } from "./plan.ts";
import { verifyAllData, runChecks } from "./rehearse.ts";
import { isDue } from "./schedule.ts";
import { NothingToRestore, type BackupTool, type Restored } from "./tool.ts";

interface Parts {
  readonly config: AgentConfig;
  readonly plan: BackupPlan;
  readonly log: Log;
  readonly onChange: () => void;
}

type RestoreArguments = Omit<BackupRequest, "id" | "kind" | "startBy">;

/** Port of the server in a test restore. It differs from the port of a restored server, because both may run at the same time. */
const REHEARSAL_PORT = 5433;
const NOTHING_YET_MS = 30_000;
/** A failed test restore is repeated every hour, so that its alert ends when the cause is gone. */
const AFTER_FAILURE = "0 * * * *";

/** Runs servers with restored data on this program's own volume: one for an operator's restore, and temporarily one for test restores. */
export class Restorer {
  readonly #parts: Parts;
  readonly #tool: BackupTool;
  #restored: Restored | undefined;
  #restoredStatus: RestoredStatus | undefined;
  #latest: { readonly cancel: AbortController; readonly ended: Promise<unknown> } | undefined;
  #rehearsal: RehearsalStatus | undefined;
  #rehearsing: Promise<string> | undefined;
  #rehearseNotBefore = 0;

  constructor(parts: Parts, tool: BackupTool) {
    this.#parts = parts;
    this.#tool = tool;
    const record = this.#path("rehearsal.json");
    if (existsSync(record)) this.#rehearsal = JSON.parse(readFileSync(record, "utf8")) as RehearsalStatus;
  }

  get status(): Pick<BackupStatus, "restored" | "rehearsal"> {
    return {
      ...(this.#restoredStatus && { restored: this.#restoredStatus }),
      ...(this.#rehearsal && { rehearsal: this.#rehearsal }),
    };
  }

  /** Starts a server with the data from a point in time, or with the latest data. It replaces an earlier one. */
  async restore(args: RestoreArguments): Promise<string> {
    return await this.#exclusively(async (signal) => {
      const toTime = args.toTime === undefined ? {} : { toTime: args.toTime };
      try {
        await this.#delete();
        this.#setRestored({ state: "restoring", target: "", ...toTime });
        return await this.#restore(args, signal);
      } catch (error) {
        await this.#delete();
        this.#setRestored({ state: "failed", target: "", ...toTime, message: messageOf(error) });
        throw error;
      }
    });
  }

  async #restore(
    { toTime, from, archive, replacesLost, inPlace }: RestoreArguments,
    signal: AbortSignal,
  ): Promise<string> {
    const { config, plan } = this.#parts;
    const restored = await this.#tool.restore({
      moment: toTime === undefined ? undefined : new Date(toTime),
      from,
      archive,
      folder: this.#path("restored"),
      port: config.postgresPort,
      onExit: () =>
        this.#setRestored({ state: "failed", target: "", message: "the restored server exited unexpectedly" }),
      signal,
    });
    this.#restored = restored;
    const { target, backup, warning } = restored;
    const lastCommit = restored.lastCommit?.toISOString();
    const details = [
      lastCommit && `. Last restored transaction: ${lastCommit}`,
      warning && `. Warning: ${warning}`,
    ].join("");
    if ((inPlace === true || replacesLost === true) && warning !== undefined && from === undefined)
      throw new Error(`${warning}. The store is unchanged. To use this data anyway, add --from ${target}`);
    if (inPlace === true) {
      if (plan.server === undefined) throw new Error(`${config.nodeName} has no server for ${plan.store}`);
      const isFinal = await replaceInPlace(config, plan.server, restored, signal);
      await this.#delete();
      const caveat = isFinal
        ? ""
        : ". Warning: a failover undoes this until `holdfast status` shows the standbys streaming";
      return `${plan.store} now has the restored data${details}${caveat}`;
    }
    if (replacesLost === true) {
      const client = await restored.connect();
      await offerReplacement(client, config.nodeName).finally(() => client.end());
    }
    this.#setRestored({
      state: "running",
      target,
      backup,
      ...(toTime && { toTime }),
      ...(lastCommit && { lastCommit }),
    });
    return `a server with the restored data runs as ${plan.store}-restored${details}`;
  }

  /** Stops the restored server and deletes its data. */
  async endRestored(): Promise<string> {
    await this.#exclusively(() => this.#delete());
    return "the restored server and its data are deleted";
  }

  /** Cancels the previous action and waits for it to finish, because all actions use the same folder. */
  #exclusively<T>(action: (signal: AbortSignal) => Promise<T>): Promise<T> {
    this.#latest?.cancel.abort(new Error("a later request canceled this restore"));
    const cancel = new AbortController();
    const result = Promise.resolve(this.#latest?.ended).then(() => action(cancel.signal));
    this.#latest = { cancel, ended: result.catch(() => undefined) };
    return result;
  }

  async #delete(): Promise<void> {
    await this.#restored?.stop();
    this.#restored = undefined;
    await rm(this.#path("restored"), { recursive: true, force: true });
    this.#setRestored(undefined);
  }

  /** The first test restore runs as soon as there is a backup. */
  rehearseWhenDue(schedule: string, signal: AbortSignal): void {
    if (this.#rehearsing !== undefined || performance.now() < this.#rehearseNotBefore) return;
    const last = this.#rehearsal;
    if (last && !isDue(last.state === "passed" ? schedule : AFTER_FAILURE, new Date(last.at), new Date())) return;
    this.#rehearseNotBefore = performance.now() + NOTHING_YET_MS;
    this.rehearse(signal).catch((error: unknown) => {
      if (!(error instanceof NothingToRestore))
        this.#parts.log.error({ error: String(error) }, "the test restore failed");
    });
  }

  /** Tests the newest backup on this site's volume and in each external target: restores it to an isolated server, reads all data, and deletes the server. */
  async rehearse(signal: AbortSignal): Promise<string> {
    this.#rehearsing ??= this.#rehearse(signal).finally(() => (this.#rehearsing = undefined));
    return await this.#rehearsing;
  }

  async #rehearse(signal: AbortSignal): Promise<string> {
    const { config, plan } = this.#parts;
    const at = new Date().toISOString();
    const passed: Required<Omit<RehearsalStatus, "state" | "at" | "message" | "tested">>[] = [];
    const tested = new Set(this.#rehearsal?.tested);
    let failure: { readonly target: string; readonly error: unknown } | undefined;
    const external = plan.targets.filter(({ kind }) => kind !== "site").map(({ name }) => name);
    for (const target of [config.nodeName, ...external]) {
      try {
        passed.push(await this.#test(target, signal));
        tested.add(target);
      } catch (error) {
        // A target may be new, but backups that were tested before must not disappear.
        if (error instanceof NothingToRestore && !tested.has(target)) continue;
        if (signal.aborted) throw error;
        failure ??= { target, error };
      }
    }
    if (failure !== undefined) {
      const { target, error } = failure;
      this.#setRehearsal({ state: "failed", at, target, message: messageOf(error), tested: [...tested] });
      throw error;
    }
    const [first] = passed;
    if (first === undefined) throw new NothingToRestore("this site has no backup to test yet");
    const target = passed.map((each) => each.target).join(", ");
    this.#setRehearsal({ state: "passed", at, ...first, target, tested: [...tested] });
    return `restored ${first.backup} from ${target} and read ${first.rows} rows of ${first.tables} tables`;
  }

  async #test(target: string, signal: AbortSignal) {
    const { config, plan } = this.#parts;
    const began = performance.now();
    const folder = this.#path("rehearsal");
    let restored: Restored | undefined;
    try {
      restored = await this.#tool.restore({ from: target, isRehearsal: true, folder, port: REHEARSAL_PORT, signal });
      const { backup, comparedTables, warning } = restored;
      if (warning !== undefined) throw new Error(warning);
      const reading = await verifyAllData(restored);
      await runChecks(restored, config, plan.checks ?? []);
      return { target, backup, comparedTables, ...reading, tookMs: Math.round(performance.now() - began) };
    } finally {
      await restored?.stop();
      await rm(folder, { recursive: true, force: true });
    }
  }

  async close(): Promise<void> {
    await Promise.all([this.#rehearsing?.catch(() => undefined), this.endRestored()]);
  }

  #path(name: string): string {
    return join(this.#parts.config.dataFolder, name);
  }

  #setRestored(status: RestoredStatus | undefined): void {
    this.#restoredStatus = status;
    this.#parts.onChange();
  }

  #setRehearsal(status: RehearsalStatus): void {
    this.#rehearsal = status;
    this.#parts.onChange();
    writeDurably(this.#path("rehearsal.json"), JSON.stringify(status));
  }
}
