import type { Log } from "../log.ts";
import type { BackupAnswer, BackupRequest, BackupStatus } from "./contract.ts";

/** The status is written at least this often, and immediately after a change. */
const WRITE_EVERY_MS = 15_000;
const EXPIRED =
  "the request expired before the backup program could start it. Nothing was changed. Run the command again";

interface ConfigMap {
  readonly data?: { readonly "status.json"?: string; readonly "request.json"?: string };
}

/** Sends a request for the store's ConfigMap to the API server. */
type AskConfigMap = (method: "GET" | "PATCH", body?: ConfigMap) => Promise<ConfigMap | undefined>;

/** Exchanges requests and the status through a ConfigMap (contract.ts). */
export class StatusExchange {
  readonly #ask: AskConfigMap;
  readonly #site: string;
  readonly #log: Log;
  #isChanged = true;
  #wroteAt = -Infinity;
  #isKnown = false;
  #request: BackupRequest | undefined;
  #answer: BackupAnswer | undefined;
  #lastError = "";

  constructor(ask: AskConfigMap, site: string, log: Log) {
    this.#ask = ask;
    this.#site = site;
    this.#log = log;
  }

  readonly changed = (): void => {
    this.#isChanged = true;
  };

  /** Starts the latest request, unless it was started before. */
  executeRequest(action: (request: BackupRequest) => Promise<string>): void {
    const request = this.#request;
    if (request === undefined || request.id === this.#answer?.id) return;
    const answer = (state: BackupAnswer["state"], message: string): void => {
      // A later request has replaced this one.
      if (state !== "accepted" && this.#answer?.id !== request.id) return;
      this.#answer = { id: request.id, state, message };
      this.#log.info({ request: request.kind, state }, message);
      this.changed();
    };
    // An abandoned restore must not replace the data days later. A request without a valid time counts as expired.
    if (!(Date.now() <= Date.parse(request.startBy))) {
      this.#answer = { id: request.id, state: "failed", message: EXPIRED };
      this.#log.warn({ request: request.kind }, EXPIRED);
      this.changed();
      return;
    }
    answer("accepted", `started the request: ${request.kind}`);
    action(request).then(
      (message) => answer("done", message),
      (error: unknown) => answer("failed", error instanceof Error ? error.message : String(error)),
    );
  }

  /** Reads the latest request, and writes the status if it is due. If the API server is down, backups continue. */
  async exchange(status: Omit<BackupStatus, "site" | "at" | "answer">): Promise<void> {
    try {
      const configMap = await this.#ask("GET");
      this.#read(configMap);
      if (!this.#isChanged && performance.now() - this.#wroteAt < WRITE_EVERY_MS) return;
      this.#isChanged = false;
      this.#wroteAt = performance.now();
      const answer = this.#answer && { answer: this.#answer };
      const written: BackupStatus = { site: this.#site, at: new Date().toISOString(), ...status, ...answer };
      await this.#ask("PATCH", { data: { "status.json": JSON.stringify(written) } });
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
