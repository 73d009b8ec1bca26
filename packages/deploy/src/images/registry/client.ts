import { setTimeout as sleep } from "node:timers/promises";
import { EnvHttpProxyAgent, interceptors, request } from "undici";
import type { Dispatcher } from "undici";
import { HoldfastError } from "@holdfast/fleet/base";
import { credentialsFor } from "./credentials.ts";
import type { Credentials } from "./credentials.ts";
import { connectionProblem, isTransient, refusalProblem } from "./failures.ts";

export interface Call {
  readonly method: "GET" | "HEAD" | "POST" | "PUT";
  /** A registry path, or a full URL that the registry returned. */
  readonly path: string;
  /** For messages: "push to team/holdfast-controller". */
  readonly action: string;
  /** Required scopes, for example `repository:team/web:pull,push`. */
  readonly scopes: readonly string[];
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Uint8Array;
  /** Expected statuses, for example 404 for an existence check. Any other is an error. */
  readonly accept: readonly number[];
}

export interface Answer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly body: Uint8Array;
}

export interface ClientOptions {
  readonly plainHttp?: boolean;
  readonly signal?: AbortSignal;
}

const ATTEMPTS = 4;
const FIRST_PAUSE_MS = 500;

/** A transient failure: a broken connection, or a busy or restarting registry. */
class PassingFailure extends HoldfastError {}

/** Client for one registry. Handles authentication, and converts errors to problems with a next step. */
export class RegistryClient {
  readonly host: string;
  readonly #origin: string;
  readonly #signal: AbortSignal | undefined;
  readonly #dispatcher = new EnvHttpProxyAgent().compose(interceptors.redirect({ maxRedirections: 5 }));
  readonly #authorizations = new Map<string, string>();
  #credentials: Promise<Credentials | undefined> | undefined;

  constructor(host: string, { plainHttp = false, signal }: ClientOptions = {}) {
    this.host = host;
    this.#origin = `${plainHttp ? "http" : "https"}://${host === "docker.io" ? "registry-1.docker.io" : host}`;
    this.#signal = signal;
  }

  /** Retries an action after transient failures. Uploads restart from the beginning, because the registry may have kept a part. */
  async repeat<T>(action: () => Promise<T>): Promise<T> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await action();
      } catch (error) {
        if (!(error instanceof PassingFailure) || attempt === ATTEMPTS) throw error;
      }
      await sleep(FIRST_PAUSE_MS * 2 ** (attempt - 1), undefined, { signal: this.#signal });
    }
  }

  /** Makes one call, after logging in if the registry asks for it. */
  async call(call: Call): Promise<Answer> {
    const scope = call.scopes.join(" ");
    let answer = await this.#send(call, this.#authorizations.get(scope));
    if (answer.status === 401) {
      // Not logged in yet, or the token has expired.
      const authorization = await this.#logIn(String(answer.headers["www-authenticate"]), call.scopes);
      if (authorization !== undefined) {
        this.#authorizations.set(scope, authorization);
        answer = await this.#send(call, authorization);
      }
    }
    if (call.accept.includes(answer.status)) return answer;
    throw this.#refusal(call.action, answer);
  }

  async #send(call: Call, authorization: string | undefined): Promise<Answer> {
    const url = new URL(call.path, this.#origin);
    // An upload may go to another host, which must not receive the credentials.
    const trusted = url.host === new URL(this.#origin).host;
    return this.#request(url, {
      method: call.method,
      headers: { ...call.headers, ...(authorization !== undefined && trusted && { authorization }) },
      body: call.body ?? null,
    });
  }

  async #request(url: URL, options: Partial<Dispatcher.RequestOptions>): Promise<Answer> {
    try {
      const { statusCode, headers, body } = await request(url, {
        method: "GET",
        ...options,
        dispatcher: this.#dispatcher,
        ...(this.#signal && { signal: this.#signal }),
      });
      return { status: statusCode, headers, body: await body.bytes() };
    } catch (error) {
      this.#signal?.throwIfAborted();
      const problem = connectionProblem(url.host, error);
      throw isTransient(error)
        ? new PassingFailure([problem], { cause: error })
        : new HoldfastError([problem], { cause: error });
    }
  }

  #refusal(action: string, { status, body }: Answer): HoldfastError {
    const problem = refusalProblem({ host: this.host, action, status, body: Buffer.from(body).toString() });
    return status >= 500 || status === 429 ? new PassingFailure([problem]) : new HoldfastError([problem]);
  }

  /** https://distribution.github.io/distribution/spec/auth/token/ */
  async #logIn(challenge: string, scopes: readonly string[]): Promise<string | undefined> {
    const credentials = await (this.#credentials ??= credentialsFor(this.host));
    if (/^basic\b/i.test(challenge)) return credentials?.kind === "password" ? basic(credentials) : undefined;
    const { realm, service = "" } = parametersOf(challenge);
    if (realm === undefined) return undefined;
    const url = new URL(realm, this.#origin);
    const answer = await (credentials?.kind === "refresh-token"
      ? this.#exchange(url, credentials.token, service, scopes)
      : this.#askForToken(url, credentials, service, scopes));
    if (answer.status !== 200) throw this.#refusal("log in", answer);
    const { token, access_token } = JSON.parse(Buffer.from(answer.body).toString()) as Readonly<Record<string, string>>;
    return `Bearer ${token ?? access_token ?? ""}`;
  }

  #askForToken(
    realm: URL,
    credentials: Extract<Credentials, { kind: "password" }> | undefined,
    service: string,
    scopes: readonly string[],
  ): Promise<Answer> {
    realm.searchParams.set("service", service);
    for (const scope of scopes) realm.searchParams.append("scope", scope);
    return this.#request(realm, { headers: credentials ? { authorization: basic(credentials) } : {} });
  }

  #exchange(realm: URL, refreshToken: string, service: string, scopes: readonly string[]): Promise<Answer> {
    const body = new URLSearchParams({
      grant_type: "refresh_token",
      client_id: "holdfast",
      refresh_token: refreshToken,
      service,
      scope: scopes.join(" "),
    });
    const headers = { "content-type": "application/x-www-form-urlencoded" };
    return this.#request(realm, { method: "POST", headers, body: body.toString() });
  }
}

function basic({ username, password }: Extract<Credentials, { kind: "password" }>): string {
  return `Basic ${Buffer.from(`${username}:${password}`).toString("base64")}`;
}

function parametersOf(challenge: string): Readonly<Record<string, string>> {
  return Object.fromEntries(
    [...challenge.matchAll(/(\w+)="([^"]*)"/g)].map(([, name = "", value = ""]) => [name, value]),
  );
}
