import { contactProblemOf } from "@holdfast/fleet/contacts";
import { ClusterError, clusterErrorCode } from "../port/index.ts";

/** Error response of the API server: https://kubernetes.io/docs/reference/kubernetes-api/common-definitions/status/ */
interface StatusBody {
  readonly kind?: string;
  readonly reason?: string;
  readonly message?: string;
}

export function errorOfAnswer(operation: string, status: number, text: string): ClusterError {
  const message = messageOf(text) ?? `the API server returned status ${status}`;
  return new ClusterError(clusterErrorCode(status, message), describeRefusal(operation, status, message));
}

function describeRefusal(operation: string, status: number, message: string): string {
  if (status === 401) return "401 Unauthorized: the login has expired, or was revoked";
  // The server's message already names the user, the verb and the object.
  if (status === 403 && message.includes("forbidden")) return message;
  return `${operation}: ${message}`;
}

/** Returns the message of a Status. Ignores other bodies, such as a proxy's error page. */
function messageOf(text: string): string | undefined {
  try {
    const body = JSON.parse(text) as StatusBody;
    return body.kind === "Status" ? (body.message ?? body.reason) : undefined;
  } catch {
    return undefined;
  }
}

interface Attempt {
  readonly server: URL;
  readonly signal?: AbortSignal | undefined;
}

/** Converts a connection error. Aborts are returned unchanged, so that callers can distinguish them from failures. */
export function errorOfFailure({ server, signal }: Attempt, error: unknown): unknown {
  if (signal?.aborted) return signal.reason;
  if (error instanceof ClusterError) return error;
  const { kind, text } = contactProblemOf(error, server.hostname);
  const verb = kind.startsWith("certificate") ? "trust" : "reach";
  return new ClusterError("unreachable", `can't ${verb} the API server at ${server.host}: ${text}`, { cause: error });
}
