import { lookup } from "node:dns/promises";
import { request } from "node:https";
import { signRequest } from "./signature.ts";
import type { BackupTarget, StoredObject } from "./target.ts";
import { OBJECTS_PATH } from "./volume-server.ts";

export interface VolumeLocation {
  readonly host: string;
  readonly port: number;
  /** Name that the server's certificate must have. It identifies the site, whatever its address is. */
  readonly serverName: string;
  /** Returns the trusted certificate authorities. Called for each request, because a rotation changes them. */
  readonly authorities: () => string;
  readonly key: string;
  readonly timeoutMs: number;
}

const MEANINGS: Readonly<Record<number, string>> = {
  401: "refused the signature: the sites' Secrets differ",
  507: "has no space left. Enlarge it, or lower `keep` in the fleet file",
};

/** The backup volume of another site (volume-server.ts). */
export class VolumeTarget implements BackupTarget {
  readonly #location: VolumeLocation;

  constructor(location: VolumeLocation) {
    this.#location = location;
  }

  async put(name: string, content: Uint8Array, signal: AbortSignal): Promise<void> {
    await this.#ask("PUT", OBJECTS_PATH + name, content, signal);
  }

  async get(name: string, signal: AbortSignal): Promise<Buffer | undefined> {
    return await this.#ask("GET", OBJECTS_PATH + name, new Uint8Array(), signal);
  }

  async list(prefix: string, signal: AbortSignal): Promise<readonly StoredObject[]> {
    const path = `${OBJECTS_PATH}?prefix=${encodeURIComponent(prefix)}`;
    const content = await this.#ask("GET", path, new Uint8Array(), signal);
    const found = JSON.parse(content?.toString("utf8") ?? "[]") as readonly (Omit<StoredObject, "modifiedAt"> & {
      readonly modifiedAt: string;
    })[];
    return found.map((object) => ({ ...object, modifiedAt: new Date(object.modifiedAt) }));
  }

  async #ask(method: string, path: string, content: Uint8Array, signal: AbortSignal): Promise<Buffer | undefined> {
    const { host, port, serverName, authorities, key, timeoutMs } = this.#location;
    const { address } = await lookup(host);
    return await new Promise((resolve, reject) => {
      const sent = request(
        {
          host: address,
          port,
          servername: serverName,
          ca: authorities(),
          method,
          path,
          headers: {
            authorization: signRequest(key, method, path, content),
            "content-length": content.length,
            date: new Date().toUTCString(),
          },
          // Limits silence: a site that lost power doesn't close its connections, and TCP can take minutes to notice.
          timeout: timeoutMs / 10,
          signal: AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]),
        },
        (response) => {
          const { statusCode = 0 } = response;
          const chunks: Buffer[] = [];
          response.on("data", (chunk: Buffer) => chunks.push(chunk));
          response.on("error", reject);
          response.on("end", () => {
            if (statusCode === 404 && method === "GET") resolve(undefined);
            else if (statusCode < 300) resolve(Buffer.concat(chunks));
            else reject(new Error(`the backup volume at ${host} ${MEANINGS[statusCode] ?? `answered ${statusCode}`}`));
          });
        },
      );
      sent.on("timeout", () => sent.destroy(new Error("it doesn't respond")));
      sent.on("error", (cause) =>
        reject(new Error(`the request to the backup volume at ${host} failed: ${cause.message}`, { cause })),
      );
      sent.end(content);
    });
  }
}
