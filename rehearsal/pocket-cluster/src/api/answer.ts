import type { IncomingMessage, ServerResponse } from "node:http";
import type { Duplex } from "node:stream";
import { ApiError, statusOf } from "../store/index.ts";

/** A handler's response. Bodies are already JSON text, so that encoded objects can be cached. */
export type Answer =
  | {
      readonly kind: "text";
      readonly status: number;
      readonly contentType: string;
      readonly body: string;
      readonly headers?: Readonly<Record<string, string | readonly string[]>>;
    }
  /** The handler writes to the response itself; it resolves when the stream has ended. */
  | { readonly kind: "stream"; readonly run: (response: ServerResponse) => Promise<void> }
  /** The handler takes over the connection. */
  | { readonly kind: "upgrade"; readonly run: (request: IncomingMessage, socket: Duplex, head: Buffer) => void };

export const JSON_TYPE = "application/json";
const PLAIN_TYPE = "text/plain; charset=utf-8";

export function jsonAnswer(status: number, value: unknown, contentType = JSON_TYPE): Answer {
  return { kind: "text", status, contentType, body: `${JSON.stringify(value)}\n` };
}

export function plainAnswer(status: number, body: string): Answer {
  return { kind: "text", status, contentType: PLAIN_TYPE, body };
}

/** Kubernetes' response for unknown paths and resources. */
export function pageNotFound(): Answer {
  return plainAnswer(404, "404 page not found\n");
}

export function errorAnswer(error: ApiError): Answer {
  const retry = error.details?.["retryAfterSeconds"];
  const answer = jsonAnswer(error.code, statusOf(error));
  if (answer.kind !== "text" || typeof retry !== "number") return answer;
  return { ...answer, headers: { "Retry-After": String(retry) } };
}

export function methodNotAllowed(): ApiError {
  return new ApiError(405, "MethodNotAllowed", "the server does not allow this method on the requested resource", {});
}

export function badRequest(message: string): ApiError {
  return new ApiError(400, "BadRequest", message);
}
