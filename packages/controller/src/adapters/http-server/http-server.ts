import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { ConnectionLimit } from "@holdfast/fleet/base";
import type { RequestHandler } from "../../ports/index.ts";

const CONNECTIONS = { total: 64, perClient: 16 };
/** Timeout for idle connections. By default, Node.js checks for them only every 30 s. */
const QUIET_MS = 5_000;
const TIMEOUT_CHECK_MS = 1_000;

/** Serves GET and HEAD requests with a handler. Rejects if the address or port isn't available. */
export async function serveHttp(options: {
  readonly address: string;
  readonly port: number;
  readonly handle: RequestHandler;
  /** Called for handler and socket errors. The server keeps running. */
  readonly onError: (error: unknown) => void;
}): Promise<{ readonly port: number; close(): Promise<void> }> {
  const limit = new ConnectionLimit(CONNECTIONS);
  const timeouts = {
    requestTimeout: QUIET_MS,
    headersTimeout: QUIET_MS,
    connectionsCheckingInterval: TIMEOUT_CHECK_MS,
  };
  const tryTo = (handle: () => ReturnType<RequestHandler>): ReturnType<RequestHandler> => {
    try {
      return handle();
    } catch (error) {
      // An uncaught error in an event handler would crash the process.
      options.onError(error);
      return plain(500, "internal error");
    }
  };
  const server = createServer(timeouts, (request, response) => {
    limit.touch(request.socket);
    const method = request.method ?? "";
    const [path = "/"] = (request.url ?? "/").split("?");
    const answer =
      method === "GET" || method === "HEAD"
        ? (tryTo(() => options.handle(path)) ?? plain(404, "not found"))
        : plain(405, "only GET and HEAD");
    response.writeHead(answer.status, {
      "content-type": answer.contentType,
      "content-length": Buffer.byteLength(answer.body),
      "cache-control": "no-store",
      ...(answer.status === 405 && { allow: "GET, HEAD" }),
    });
    response.end(method === "HEAD" ? undefined : answer.body);
  });
  server.on("connection", (socket) => limit.admit(socket));
  server.listen({ host: options.address, port: options.port });
  await once(server, "listening");
  server.on("error", options.onError);
  return {
    port: (server.address() as AddressInfo).port,
    close: async () => {
      const closed = once(server, "close");
      server.close();
      server.closeAllConnections();
      await closed;
    },
  };
}

function plain(status: number, text: string): NonNullable<ReturnType<RequestHandler>> {
  return { status, contentType: "text/plain; charset=utf-8", body: `${text}\n` };
}
