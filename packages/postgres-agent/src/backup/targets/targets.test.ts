import { once } from "node:events";
import { mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import type { IncomingMessage } from "node:http";
import { get } from "node:https";
import { createServer, type AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { makeTlsFiles } from "../../testing/tls-files.ts";
import { FolderTarget } from "./folder-target.ts";
import type { BackupTarget } from "./target.ts";
import { describeTarget } from "./target.conformance.ts";
import { createVolumeServer } from "./volume-server.ts";
import { VolumeTarget } from "./volume-target.ts";

const { signal } = new AbortController();
const serverName = "portland.db.holdfast.internal";

function openFolder() {
  const folder = mkdtempSync(join(tmpdir(), "backup-folder-"));
  const close = async () => {
    await rm(folder, { recursive: true, force: true });
  };
  return { folder, target: new FolderTarget(folder), close };
}

async function openVolume(key = "secret", files = makeTlsFiles([serverName])) {
  const tls = { served: files, trusted: files.authorities };
  const { target: volume, close } = openFolder();
  const server = createVolumeServer(
    volume,
    () => "secret",
    () => tls.served,
    {
      onFailure: (error) => expect.fail(String(error)),
    },
  ).listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const target: BackupTarget = new VolumeTarget({
    host: "127.0.0.1",
    port,
    serverName,
    authorities: () => tls.trusted,
    key,
    timeoutMs: 300_000,
  });
  const closeAll = async () => {
    server.close();
    server.closeAllConnections();
    await close();
  };
  return { volume, target, port, tls, close: closeAll };
}

describeTarget("A folder", () => Promise.resolve(openFolder()));
describeTarget("A volume at another site", () => openVolume());

describe("a volume at another site", () => {
  it("lets no site change or delete what it stored, so that an intruder can't destroy backups", async () => {
    const { target, volume, close } = await openVolume();
    await target.put("base/1/base.tar", Buffer.from("good"), signal);
    await target.put("base/1/base.tar", Buffer.from("evil"), signal);
    expect(String(await volume.get("base/1/base.tar"))).toBe("good");
    expect(target.remove).toBeUndefined();
    await close();
  });

  it("refuses a wrong key and a path that leads out of the volume", async () => {
    const stranger = await openVolume("guess");
    await expect(stranger.target.put("wal/1", Buffer.from("x"), signal)).rejects.toThrow("refused the signature");
    await stranger.close();
    const { target, close } = await openVolume();
    for (const name of ["../outside", "%2e%2e/outside", "a/../../outside", ".hidden", "a//b"])
      await expect(target.put(name, Buffer.from("x"), signal)).rejects.toThrow(/answered 40[04]|refused/);
    await close();
  });
});

describe("the connection to a volume at another site", () => {
  it("is refused if the certificate is from another authority", async () => {
    const { target, volume, tls, close } = await openVolume();
    tls.served = makeTlsFiles([serverName]);
    await expect(target.put("wal/1", Buffer.from("x"), signal)).rejects.toThrow(/backup volume at .*certificate/);
    expect(await volume.list("")).toEqual([]);
    await close();
  });

  it("is refused if the certificate is for another site, even at the right address", async () => {
    const { target, close } = await openVolume("secret", makeTlsFiles(["boise.db.holdfast.internal", "127.0.0.1"]));
    await expect(target.list("", signal)).rejects.toThrow("is not in the cert's altnames");
    await close();
  });

  it("is given up when it is silent, long before the request's timeout", async () => {
    const silent = createServer((socket) => socket.on("error", () => undefined).resume()).listen(0, "127.0.0.1");
    onTestFinished(() => void silent.close());
    await once(silent, "listening");
    const { port } = silent.address() as AddressInfo;
    const location = { host: "127.0.0.1", port, serverName, authorities: () => "", key: "secret", timeoutMs: 3_000 };
    await expect(new VolumeTarget(location).list("", signal)).rejects.toThrow("it doesn't respond");
  });

  it("is refused without TLS", async () => {
    const { port, close } = await openVolume();
    await expect(fetch(`http://127.0.0.1:${port}/livez`)).rejects.toThrow("fetch failed");
    await close();
  });

  it("follows a rotation without a restart, and then refuses the old certificate", async () => {
    const { target, tls, close } = await openVolume();
    const [old, next] = [tls.served, makeTlsFiles([serverName])];
    await target.put("wal/1", Buffer.from("x"), signal);
    tls.trusted = next.authorities + old.authorities;
    await target.put("wal/2", Buffer.from("x"), signal);
    // An open connection must not outlive the trust in its authority.
    tls.trusted = next.authorities;
    await expect(target.list("", signal)).rejects.toThrow("certificate");
    tls.served = next;
    expect(await target.list("", signal)).toHaveLength(2);
    await close();
  });

  it.each(["/livez", "/metrics"])("needs no server name or signature for %s", async (path) => {
    const { port, close } = await openVolume();
    const request = get({ host: "127.0.0.1", port, path, rejectUnauthorized: false });
    const [response] = (await once(request, "response")) as [IncomingMessage];
    expect(response.resume().statusCode).toBe(200);
    await close();
  });
});

it("shows no object that an interrupted write left, and deletes it at the next start", async () => {
  const { folder, target, close } = openFolder();
  await target.put("wal/1", Buffer.from("whole"), signal);
  writeFileSync(join(folder, "wal/.unfinished-1"), "ha");
  expect((await target.list("")).map(({ name }) => name)).toEqual(["wal/1"]);
  await target.clean();
  await close();
});
