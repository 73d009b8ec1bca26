import { readFileSync } from "node:fs";
import { request } from "node:https";
import { join } from "node:path";

const REQUEST_TIMEOUT_MS = 2_000;
const ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";

type Method = "GET" | "DELETE" | "PATCH";

/**
 * Sends a request to the API server of this cluster. Returns undefined if the object doesn't exist. Reads the token each time, because Kubernetes rotates
 * it.
 */
export async function callApiServer<T>(
  environment: NodeJS.ProcessEnv,
  method: Method,
  path: string,
  body?: object,
): Promise<T | undefined> {
  const { status, text } = await exchange(environment, method, path, body);
  if (status === 404) return undefined;
  if (status !== 200) throw new Error(`the API server returned ${status}: ${text}`);
  // Parse here, because an error in the event handler below would crash the process.
  return JSON.parse(text) as T;
}

function exchange(
  environment: NodeJS.ProcessEnv,
  method: Method,
  path: string,
  body: object | undefined,
): Promise<{ readonly status: number; readonly text: string }> {
  const account = join(environment["CONTAINER_ROOT"] ?? "", ACCOUNT);
  const type = method === "PATCH" ? "application/merge-patch+json" : "application/json";
  const text = body && JSON.stringify(body);
  return new Promise((resolve, reject) => {
    const sent = request(
      {
        host: environment["KUBERNETES_SERVICE_HOST"],
        port: environment["KUBERNETES_SERVICE_PORT"],
        ca: readFileSync(join(account, "ca.crt")),
        method,
        path,
        headers: {
          authorization: `Bearer ${readFileSync(join(account, "token"), "utf8").trim()}`,
          accept: "application/json",
          // Node sets no Content-Length for a DELETE, so the server would parse the body as the next request.
          ...(text && { "content-type": type, "content-length": Buffer.byteLength(text) }),
        },
        signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
      },
      (answer) => {
        const chunks: Buffer[] = [];
        answer.on("data", (chunk: Buffer) => chunks.push(chunk));
        answer.on("error", reject);
        answer.on("end", () =>
          resolve({ status: answer.statusCode ?? 0, text: Buffer.concat(chunks).toString("utf8") }),
        );
      },
    );
    sent.on("error", reject);
    sent.end(text);
  });
}
