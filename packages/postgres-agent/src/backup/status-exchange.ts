import { askCluster } from "../cluster-api.ts";
import type { Log } from "../log.ts";
import type { BackupAnswer, BackupRequest, BackupStatus } from "./contract.ts";

/** The status is written at least this often, and immediately after a change. */
const WRITE_EVERY_MS = 15_000;

interface ConfigMap {
  readonly data?: { readonly "status.json"?: string; readonly "request.json"?: string };
}

/** Exchanges requests and the status through a ConfigMap (contract.ts). */
export class StatusExchange {
  readonly #environment: NodeJS.ProcessEnv;
  readonly #site: string;
  readonly #log: Log;
  #isChanged = true;
  #wroteAt = -Infinity;
  #isKnown = false;
  #request: BackupRequest | undefined;
  #answer: BackupAnswer | undefined;
  #lastError = "";

  constructor(environment: NodeJS.ProcessEnv, site: string, log: Log) {
    this.#environment = environment;
    this.#site = site;
    this.#log = log;
  }

  readonly changed = (): void => {
    this.#isChanged = true;
  };

  /** Starts the latest request, unless it was started before. */
  carryOut(action: (request: BackupRequest) => Promise<string>): void {
    const request = this.#request;
    if (request === undefined || request.id === this.#answer?.id) return;
    const answer = (state: BackupAnswer["state"], message: string): void => {
      // A later request has replaced this one.
      if (state !== "accepted" && this.#answer?.id !== request.id) return;
      this.#answer = { id: request.id, state, message };
      this.#log.info({ request: request.kind, state }, message);
      this.changed();
    };
    answer("accepted", `started the request: ${request.kind}`);
    action(request).then(
      (message) => answer("done", message),
      (error: unknown) => answer("failed", error instanceof Error ? error.message : String(error)),
    );
  }

  /** Reads the latest request, and writes the status if it is due. If the API server is down, backups continue. */
  async exchange(status: Omit<BackupStatus, "site" | "at" | "answer">): Promise<void> {
    const path = this.#environment["BACKUP_MAP"] ?? "";
    try {
      const configMap = await askCluster<ConfigMap>(this.#environment, "GET", path);
      this.#read(configMap);
      if (!this.#isChanged && performance.now() - this.#wroteAt < WRITE_EVERY_MS) return;
      this.#isChanged = false;
      this.#wroteAt = performance.now();
      const answer = this.#answer && { answer: this.#answer };
      const written: BackupStatus = { site: this.#site, at: new Date().toISOString(), ...status, ...answer };
      await askCluster(this.#environment, "PATCH", path, { data: { "status.json": JSON.stringify(written) } });
      this.#lastError = "";
    } catch (error) {
      this.#isChanged = true;
      if (this.#lastError === "")
        this.#log.warn({ error: String(error) }, "can't read requests from the cluster or write the status");
      this.#lastError = String(error);
    }
  }

  #read(configMap: ConfigMap | undefined): void {
    this.#request = parse(configMap?.data?.["request.json"]) as BackupRequest | undefined;
    if (this.#isKnown) return;
    this.#isKnown = true;
    const answer = (parse(configMap?.data?.["status.json"]) as BackupStatus | undefined)?.answer;
    // A request that was in progress when this program restarted has failed.
    this.#answer =
      answer?.state === "accepted"
        ? { ...answer, state: "failed", message: "the backup program restarted in the meantime. Try again" }
        : answer;
  }
}

/** Returns undefined if the text isn't valid, because an operator may edit the ConfigMap manually. */
function parse(text: string | undefined): object | undefined {
  try {
    const value = JSON.parse(text ?? "") as unknown;
    return typeof value === "object" && value !== null ? value : undefined;
  } catch {
    return undefined;
  }
}
