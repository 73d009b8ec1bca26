import { once } from "node:events";
import { createServer } from "node:http";
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { digestOf } from "../oci.ts";

/** A minimal registry with token authentication, like Docker Hub, Azure and Harbor. The end-to-end tests use a real one. */
export class FakeRegistry {
  readonly blobs = new Map<string, Uint8Array>();
  readonly manifests = new Map<string, Uint8Array>();
  readonly #server: Server = createServer((request, response) => void this.#answer(request, response));
  /** Number of uploads to interrupt. */
  interruptions = 0;
  /** Credentials, as "user:password". */
  account = "";
  readonly scopesAsked: string[] = [];

  async start(): Promise<string> {
    this.#server.listen(0, "127.0.0.1");
    await once(this.#server, "listening");
    return this.host;
  }

  get host(): string {
    return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  async stop(): Promise<void> {
    this.#server.close();
    this.#server.closeAllConnections();
    await once(this.#server, "close");
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = new URL(request.url ?? "", `http://${this.host}`);
    const send = (status: number, headers: Record<string, string> = {}, body: string | Uint8Array = ""): void =>
      void response.writeHead(status, headers).end(body);
    if (url.pathname === "/token") {
      const { authorization = "" } = request.headers;
      this.scopesAsked.push(...url.searchParams.getAll("scope"));
      if (authorization !== `Basic ${Buffer.from(this.account).toString("base64")}`) {
        send(401, {}, JSON.stringify({ errors: [{ message: "unknown account" }] }));
        return;
      }
      send(200, {}, JSON.stringify({ token: "granted" }));
      return;
    }
    if (request.headers.authorization !== "Bearer granted") {
      send(401, { "www-authenticate": `Bearer realm="http://${this.host}/token",service="tests"` });
      return;
    }
    const [, kind = "", name = ""] = /\/(blobs|manifests|referrers)\/(.+)$/.exec(url.pathname) ?? [];
    if (request.method === "POST") {
      send(202, { location: `/v2/team/web/blobs/uploads/${this.blobs.size}?state=1` });
      return;
    }
    if (request.method === "PUT") {
      if (this.interruptions > 0 && kind === "blobs") {
        this.interruptions--;
        return void request.socket.destroy();
      }
      const body = await buffer(request);
      const key = url.searchParams.get("digest") ?? name;
      if (kind === "blobs" && digestOf(body) !== key) {
        send(400);
        return;
      }
      (kind === "blobs" ? this.blobs : this.manifests).set(key, body);
      send(201);
      return;
    }
    const found = (kind === "blobs" ? this.blobs : this.manifests).get(name);
    if (found === undefined) send(404);
    else send(200, {}, request.method === "HEAD" ? "" : found);
  }
}
