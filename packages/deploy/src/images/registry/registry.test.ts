import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { contentOf, jsonContent, mediaTypes } from "../oci.ts";
import type { Artifact } from "../oci.ts";
import { FakeRegistry } from "../testing/fake-registry.ts";
import { RegistryClient } from "./client.ts";
import { parseReference } from "./reference.ts";
import { Repository } from "./repository.ts";

let registry: FakeRegistry;
let folder: string;

beforeEach(async () => {
  registry = new FakeRegistry();
  await registry.start();
  registry.account = "ana:se:cret";
  folder = mkdtempSync(join(tmpdir(), "holdfast-registry-"));
  vi.stubEnv("DOCKER_CONFIG", folder);
  configure({ auths: { [registry.host]: { auth: Buffer.from("ana:se:cret").toString("base64") } } });
});
afterEach(async () => {
  await registry.stop();
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

function configure(config: object): void {
  writeFileSync(join(folder, "config.json"), JSON.stringify(config));
}

const layer = contentOf(mediaTypes.gzipLayer, Buffer.from("a layer"));
const artifact: Artifact = {
  manifest: jsonContent(mediaTypes.manifest, { layers: [layer.descriptor] }),
  blobs: [layer],
};
const push = (host = registry.host): Promise<number> =>
  new Repository(new RegistryClient(host, { plainHttp: true }), "team/web").push(artifact, "1");

it("logs in for the rights that it needs, and sends only what is missing", async () => {
  expect(await push()).toBe(layer.descriptor.size);
  expect(registry.scopesAsked).toEqual(["repository:team/web:pull,push"]);
  expect(registry.manifests.has("1")).toBe(true);
  expect(await push()).toBe(0);
});

it("begins an upload again when it was interrupted", async () => {
  registry.interruptions = 1;
  await push();
  expect(Buffer.from(registry.blobs.get(layer.descriptor.digest) ?? []).toString()).toBe("a layer");
});

it("gets the log-in from a credential helper", async () => {
  mkdirSync(join(folder, "bin"));
  const helper = join(folder, "bin/docker-credential-vault");
  writeFileSync(
    helper,
    `#!/bin/sh\nread host\n[ "$host" = "${registry.host}" ] && echo '{"Username":"ana","Secret":"se:cret"}'\n`,
  );
  chmodSync(helper, 0o755);
  vi.stubEnv("PATH", `${join(folder, "bin")}${delimiter}${process.env["PATH"] ?? ""}`);
  configure({ credHelpers: { [registry.host]: "vault" } });
  expect(await push()).toBe(layer.descriptor.size);
  configure({ credsStore: "absent" });
  await expect(push()).rejects.toThrow(/registry-login: docker-credential-absent, .* returned no credentials/);
});

it.each([
  [
    "a wrong password",
    () => void (registry.account = "other"),
    /registry-login: .* refused to log in: 401 unknown account/,
  ],
  [
    "a configuration that isn't JSON",
    () => writeFileSync(join(folder, "config.json"), "{ se:cret"),
    /config\.json isn't JSON$/,
  ],
])("says what is wrong with %s", async (_, prepare, message) => {
  prepare();
  await expect(push()).rejects.toThrow(message);
});

it("says that a host doesn't answer, doesn't exist or has no TLS", async () => {
  await expect(push("127.0.0.1:1")).rejects.toThrow(/registry-unreachable: 127.0.0.1:1 can't be reached/);
  await expect(push("registry.invalid")).rejects.toThrow(
    "registry-unreachable: can't resolve the host registry.invalid",
  );
  const withTls = new Repository(new RegistryClient(registry.host), "team/web");
  await expect(withTls.push(artifact)).rejects.toThrow(`registry-unreachable: ${registry.host} doesn't speak TLS`);
});

it("refuses what isn't what it asked for", async () => {
  await push();
  registry.blobs.set(layer.descriptor.digest, Buffer.from("damaged"));
  const repository = new Repository(new RegistryClient(registry.host, { plainHttp: true }), "team/web");
  await expect(repository.blob(layer.descriptor)).rejects.toThrow(/returned the wrong content/);
});

it.each([
  ["node:24", { host: "docker.io", path: "library/node", version: "24" }],
  ["bitnami/node", { host: "docker.io", path: "bitnami/node", version: "latest" }],
  ["localhost:5000/a/b:1", { host: "localhost:5000", path: "a/b", version: "1" }],
  [`r.example/a:1@sha256:${"0".repeat(64)}`, { host: "r.example", path: "a", version: `sha256:${"0".repeat(64)}` }],
])("reads %s as Docker does", (text, reference) => {
  expect(parseReference(text)).toEqual(reference);
});
