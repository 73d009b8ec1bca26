import { Agent, request } from "node:https";
import type { RequestOptions } from "node:https";
import type {
  AgentAddress,
  DatabaseConnector,
  DatabaseControl,
  DatabaseState,
  DesiredDatabase,
} from "../../ports/index.ts";

const ANSWER_OCTETS_MAX = 256 * 1024;
/** Error codes for a rejected certificate. The certificate authority may have been rotated. */
const NOT_TRUSTED = /CERT|ISSUER|VERIFY/;

/**
 * Connects to PostgreSQL agents over HTTPS, with a bearer token and one keep-alive connection each. `timeoutMs` limits each whole request, so that a
 * hung agent can't block the controller. After timeouts it grows to four times that value, because a busy agent would otherwise never complete a request.
 */
export function agentConnector({ timeoutMs: shortestMs = 1000 } = {}): DatabaseConnector & { close(): void } {
  const connections = new Agent({ keepAlive: true, maxSockets: 4 });
  const timeouts = new Map<string, number>();
  return {
    connect: (agent): DatabaseControl => ({
      state: (signal) => ask(agent, "GET", "/v1/state", undefined, signal),
      setDesired: (desired: DesiredDatabase, signal) =>
        ask(agent, "PUT", "/v1/desired", JSON.stringify(desired), signal),
    }),
    close: () => connections.destroy(),
  };

  async function ask(
    { host, port, name, authorities, token }: AgentAddress,
    method: "GET" | "PUT",
    path: string,
    body: string | undefined,
    signal: AbortSignal,
  ): Promise<DatabaseState> {
    const operation = `${method} ${path} of the agent at ${host}:${port}`;
    const headers = {
      authorization: `Bearer ${token}`,
      ...(body !== undefined && {
        "content-type": "application/json",
        "content-length": String(Buffer.byteLength(body)),
      }),
    };
    const timeoutMs = timeouts.get(name) ?? shortestMs;
    const limit = limited(signal, timeoutMs);
    const verify = { ca: authorities, servername: name };
    const options = { host, port, method, path, headers, ...verify, agent: connections, signal: limit.signal };
    const { status, text } = await exchange(options, body)
      .catch((cause: unknown) => {
        const slow = limit.signal.aborted && !signal.aborted;
        if (slow) timeouts.set(name, Math.min(2 * timeoutMs, 4 * shortestMs));
        const reason = slow ? `no answer within ${timeoutMs} ms` : reasonOf(cause);
        const failure = new Error(`${operation} failed: ${reason}`, { cause });
        throw NOT_TRUSTED.test(reason) ? Object.assign(failure, { code: "unauthorized" }) : failure;
      })
      .finally(limit.end);
    // Shrink the timeout again. It halves every 70 responses.
    timeouts.set(name, Math.max(shortestMs, Math.floor(0.99 * timeoutMs)));
    if (status !== 200 && status !== 202) {
      const refusal = new Error(`${operation} was refused with ${status}${errorMessageOf(text)}`);
      throw status === 401 ? Object.assign(refusal, { code: "unauthorized" }) : refusal;
    }
    const state = parseState(text);
    if (state === undefined) throw new Error(`${operation} returned an invalid state`);
    return state;
  }
}

/** Aborts with `signal` or after the timeout. AbortSignal.any would leak memory with a long-lived signal. */
function limited(signal: AbortSignal, timeoutMs: number): { readonly signal: AbortSignal; readonly end: () => void } {
  const give = new AbortController();
  const stop = () => give.abort();
  const timer = setTimeout(stop, timeoutMs);
  signal.addEventListener("abort", stop, { once: true });
  if (signal.aborted) stop();
  return {
    signal: give.signal,
    end: () => {
      clearTimeout(timer);
      signal.removeEventListener("abort", stop);
    },
  };
}

function exchange(options: RequestOptions, body: string | undefined): Promise<{ status: number; text: string }> {
  return new Promise((resolve, reject) => {
    const sent = request(options, (response) => {
      const chunks: Buffer[] = [];
      let octets = 0;
      response.on("data", (chunk: Buffer) => {
        octets += chunk.length;
        if (octets > ANSWER_OCTETS_MAX) sent.destroy(new Error("the response is too long"));
        chunks.push(chunk);
      });
      response.on("end", () =>
        resolve({ status: response.statusCode ?? 0, text: Buffer.concat(chunks).toString("utf8") }),
      );
      response.on("error", reject);
    });
    sent.on("error", reject);
    sent.end(body);
  });
}

function reasonOf(cause: unknown): string {
  const { code, message } = cause as NodeJS.ErrnoException;
  return code ?? message;
}

const WHY_MAX = 500;

/** Extracts the agent's error message. For a 409, it distinguishes a stale request from an expired lease. */
function errorMessageOf(text: string): string {
  try {
    const { problems } = JSON.parse(text) as { problems?: unknown };
    return Array.isArray(problems) && problems.length > 0 ? `: ${problems.join("; ").slice(0, WHY_MAX)}` : "";
  } catch {
    return "";
  }
}

const ROLES: ReadonlySet<string> = new Set<DatabaseState["role"]>([
  "primary",
  "standby",
  "fenced",
  "starting",
  "cloning",
  "stopped",
]);

/** Validates the fields that decisions depend on. The others are only displayed. */
function parseState(text: string): DatabaseState | undefined {
  try {
    const state = JSON.parse(text) as Partial<DatabaseState>;
    const good =
      ROLES.has(state.role ?? "") &&
      Number.isSafeInteger(state.term) &&
      Number.isSafeInteger(state.revision) &&
      Number.isSafeInteger(state.settledRevision) &&
      typeof state.clock?.id === "string" &&
      typeof state.clock.nowMs === "number" &&
      Array.isArray(state.syncStandbys) &&
      Array.isArray(state.replicas);
    return good ? (state as DatabaseState) : undefined;
  } catch {
    return undefined;
  }
}
