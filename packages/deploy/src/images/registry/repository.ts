import { HoldfastError } from "@holdfast/fleet/base";
import { digestOf, jsonContent, mediaTypes } from "../oci.ts";
import type { Artifact, Content, Descriptor, ImageIndex } from "../oci.ts";
import type { Answer, Call, RegistryClient } from "./client.ts";

const MANIFESTS = [
  mediaTypes.index,
  mediaTypes.manifest,
  "application/vnd.docker.distribution.manifest.list.v2+json",
  "application/vnd.docker.distribution.manifest.v2+json",
].join(", ");

/** Client for one repository of a registry: https://github.com/opencontainers/distribution-spec */
export class Repository {
  readonly name: string;
  readonly #client: RegistryClient;
  readonly #path: string;

  constructor(client: RegistryClient, path: string) {
    this.name = `${client.host}/${path}`;
    this.#client = client;
    this.#path = path;
  }

  async manifest(version: string): Promise<Content> {
    const { headers, body } = await this.#client.repeat(() => this.#pull(`manifests/${version}`, [200], MANIFESTS));
    const mediaType = String(headers["content-type"]).split(";")[0] ?? "";
    const descriptor = { mediaType, digest: digestOf(body), size: body.length };
    if (version.startsWith("sha256:")) this.#check(descriptor.digest, version);
    return { descriptor, read: () => Promise.resolve(body) };
  }

  async blob({ digest }: Descriptor): Promise<Uint8Array> {
    const { body } = await this.#client.repeat(() => this.#pull(`blobs/${digest}`, [200]));
    this.#check(digestOf(body), digest);
    return body;
  }

  #check(digest: string, expected: string): void {
    if (digest !== expected)
      throw new HoldfastError([
        {
          code: "registry-error",
          message: `${this.name} returned the wrong content: ${digest} instead of ${expected}`,
          hint: "Its copy is damaged, or a proxy modifies its responses.",
        },
      ]);
  }

  /** Pushes missing blobs, and returns the number of bytes uploaded. */
  async push({ manifest, blobs }: Artifact, tag?: string): Promise<number> {
    let sent = 0;
    for (const blob of blobs) sent += await this.#client.repeat(() => this.#pushBlob(blob));
    await this.pushManifest(manifest, tag);
    return sent;
  }

  async #pushBlob(blob: Content): Promise<number> {
    const { digest, size } = blob.descriptor;
    const found = await this.#push({ method: "HEAD", path: `blobs/${digest}`, accept: [200, 404] });
    if (found.status === 200) return 0;
    // Mount the blob from another repository of the same registry instead of uploading it.
    const host = `${this.#client.host}/`;
    const from = blob.repository?.startsWith(host) === true ? blob.repository.slice(host.length) : undefined;
    const upload = await this.#push({
      method: "POST",
      path: `blobs/uploads/${from === undefined ? "" : `?${new URLSearchParams({ mount: digest, from }).toString()}`}`,
      accept: [201, 202],
      scopes: from === undefined ? [] : [`repository:${from}:pull`],
    });
    if (upload.status === 201) return 0;
    const body = await blob.read();
    const headers = { "content-type": "application/octet-stream" };
    const location = String(upload.headers["location"]);
    const path = `${location}${location.includes("?") ? "&" : "?"}digest=${encodeURIComponent(digest)}`;
    await this.#push({ method: "PUT", path, accept: [201], headers, body });
    return size;
  }

  async pushManifest({ descriptor, read }: Content, version = descriptor.digest): Promise<void> {
    const headers = { "content-type": descriptor.mediaType };
    const body = await read();
    const call = { method: "PUT", path: `manifests/${version}`, accept: [201], headers, body } as const;
    await this.#client.repeat(() => this.#push(call));
  }

  /** Pushes an artifact that refers to an image, such as an SBOM. Falls back to the referrers tag schema if the registry has no referrers API. */
  async attach(artifact: Artifact, subject: Descriptor): Promise<void> {
    await this.push(artifact);
    const listed = await this.#client.repeat(() => this.#pull(`referrers/${subject.digest}`, [200, 400, 404, 405]));
    if (listed.status === 200) return;
    const tag = subject.digest.replace(":", "-");
    const present = await this.#client.repeat(() => this.#pull(`manifests/${tag}`, [200, 404], mediaTypes.index));
    const manifests =
      present.status === 200 ? (JSON.parse(Buffer.from(present.body).toString()) as ImageIndex).manifests : [];
    const { descriptor } = artifact.manifest;
    if (manifests.some(({ digest }) => digest === descriptor.digest)) return;
    const index: ImageIndex = { schemaVersion: 2, mediaType: mediaTypes.index, manifests: [...manifests, descriptor] };
    await this.pushManifest(jsonContent(mediaTypes.index, index), tag);
  }

  #pull(path: string, accept: readonly number[], mediaTypes?: string): Promise<Answer> {
    return this.#client.call({
      method: "GET",
      path: `/v2/${this.#path}/${path}`,
      action: `pull ${this.#path}`,
      scopes: [`repository:${this.#path}:pull`],
      headers: mediaTypes === undefined ? {} : { accept: mediaTypes },
      accept,
    });
  }

  #push({ path, scopes = [], ...call }: Omit<Call, "action" | "scopes"> & Partial<Pick<Call, "scopes">>) {
    return this.#client.call({
      ...call,
      path: /^(?:\/|https?:)/.test(path) ? path : `/v2/${this.#path}/${path}`,
      action: `push to ${this.#path}`,
      scopes: [`repository:${this.#path}:pull,push`, ...scopes],
    });
  }
}
