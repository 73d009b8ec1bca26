import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { CreateBucketCommand, DeleteObjectCommand, ListObjectVersionsCommand } from "@aws-sdk/client-s3";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { makeTlsFiles } from "@holdfast/postgres-agent/testing/tls-files";
import { connectToContainer } from "../../packages/postgres-agent/src/backup/targets/azure-blob-target.ts";
import { openTarget } from "../../packages/postgres-agent/src/backup/targets/open-target.ts";
import { connectToS3 } from "../../packages/postgres-agent/src/backup/targets/s3-target.ts";
import {
  describeTarget,
  type TargetUnderTest,
} from "../../packages/postgres-agent/src/backup/targets/target.conformance.ts";
import { startBackups, type BackupSite } from "../harness/backup-site.ts";
import { describeTool } from "./backup-tool.conformance.ts";
import { AgentFleet, type AgentProcess } from "../harness/postgres-agents.ts";

/** These tests use MinIO for S3, and Microsoft's emulator from npm for Azure Blob Storage. */
const hasProgram = (name: string): boolean => spawnSync("sh", ["-c", `command -v ${name}`]).status === 0;
const inCi = process.env["HOLDFAST_CI"] !== undefined;

interface Service {
  readonly folder: string;
  readonly close: () => Promise<void>;
}

/** Resolves when the service accepts connections. */
async function start(
  program: string,
  { host, port }: { readonly host: string; readonly port: number },
  args: (folder: string) => readonly string[],
  environment: NodeJS.ProcessEnv = {},
): Promise<Service> {
  const folder = mkdtempSync(join(tmpdir(), "backup-target-"));
  const child = spawn(program, args(folder), { env: { ...process.env, ...environment }, cwd: folder, stdio: "ignore" });
  const accepts = async () => {
    const socket = connect(port, host);
    const isOpen = await once(socket, "connect").then(Boolean, () => false);
    socket.destroy();
    return isOpen;
  };
  while (!(await accepts())) {
    if (child.exitCode !== null) throw new Error(`${program} ended`);
    await sleep(50);
  }
  const close = async () => {
    child.kill("SIGKILL");
    await once(child, "exit");
    rmSync(folder, { recursive: true, force: true });
  };
  return { folder, close };
}

const remote = { container: "backups", prefix: "ratings/", timeoutMs: 30_000 };

const S3_HOST = "127.183.51.3";
const S3_PORT = 9000;
const s3Files = makeTlsFiles([S3_HOST]);
const s3Location = {
  kind: "s3",
  endpoint: `https://${S3_HOST}:${S3_PORT}`,
  ...remote,
  account: "hubstorage",
  key: "a key of the bucket",
  authority: s3Files.authorities,
} as const;

async function openS3(): Promise<TargetUnderTest> {
  const args = (folder: string) => {
    writeFileSync(join(folder, "public.crt"), s3Files.certificate);
    writeFileSync(join(folder, "private.key"), s3Files.key);
    // MinIO treats folders as buckets.
    mkdirSync(join(folder, "data", remote.container), { recursive: true });
    return ["server", "--quiet", "--certs-dir", folder, "--address", `${S3_HOST}:${S3_PORT}`, join(folder, "data")];
  };
  const { close } = await start("minio", { host: S3_HOST, port: S3_PORT }, args, {
    MINIO_ROOT_USER: s3Location.account,
    MINIO_ROOT_PASSWORD: s3Location.key,
    MINIO_BROWSER: "off",
  });
  return { target: await openTarget(s3Location), close };
}

async function openAzure(): Promise<TargetUnderTest> {
  const account = "hubstorage";
  const key = Buffer.from("a key of the storage account").toString("base64");
  const host = "127.183.51.4";
  const port = 10_000;
  const args = (folder: string) => [
    ...["--blobHost", host, "--blobPort", String(port)],
    ...["--location", folder, "--silent", "--disableTelemetry"],
  ];
  const { close } = await start("azurite-blob", { host, port }, args, { AZURITE_ACCOUNTS: `${account}:${key}` });
  const location = { endpoint: `http://${host}:${port}/${account}`, ...remote, account, key };
  await connectToContainer(location).create();
  return { target: await openTarget({ kind: "azure-blob", ...location }), close };
}

describe.skipIf(!hasProgram("minio") && !inCi)("S3 (R98, R99)", () => {
  const { signal } = new AbortController();
  let service: TargetUnderTest;
  beforeAll(async () => void (service = await openS3()));
  afterAll(() => service.close());

  describeTarget("A bucket", () => Promise.resolve({ ...service, close: () => Promise.resolve() }));

  it("locks objects, so that even the bucket's owner can't delete them, but not every version of a partial segment", async () => {
    const client = connectToS3(s3Location);
    const Bucket = "locked";
    await client.send(new CreateBucketCommand({ Bucket, ObjectLockEnabledForBucket: true }));
    const target = await openTarget({ ...s3Location, container: Bucket, prefix: "", lockDays: 1 });
    for (const name of ["wal/1.gz", "wal/2.partial.gz", "wal/2.partial.gz"])
      await target.put(name, Buffer.from("x"), signal);
    await target.remove?.("wal/1.gz", signal);
    const versions = async () => (await client.send(new ListObjectVersionsCommand({ Bucket }))).Versions ?? [];
    for (const { Key, VersionId } of await versions())
      await client.send(new DeleteObjectCommand({ Bucket, Key, VersionId })).catch(() => undefined);
    expect((await versions()).map(({ Key }) => Key)).toEqual(["wal/1.gz", "wal/2.partial.gz"]);
  });

  it("reports a bucket that can't lock objects", async () => {
    const target = await openTarget({ ...s3Location, lockDays: 1 });
    await expect(target.put("wal/1", Buffer.from("x"), signal)).rejects.toThrow(/ObjectLock/);
  });

  it("stores objects although its clock and ours are a day apart", async () => {
    vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 86_400_000 });
    onTestFinished(() => void vi.useRealTimers());
    const target = await openTarget(s3Location);
    await target.put("skewed", Buffer.from("x"), signal);
    expect(String(await target.get("skewed", signal))).toBe("x");
  });

  describe("with real servers", () => {
    let fleet: AgentFleet;
    let primary: AgentProcess;
    let standby: AgentProcess;
    let site: BackupSite;
    beforeAll(async () => {
      fleet = new AgentFleet();
      [primary, standby] = await Promise.all([fleet.add("seattle"), fleet.add("portland")]);
      await primary.become("primary", 1, { standbys: ["portland"] });
      await standby.become("standby", 1, { upstream: primary.upstream });
      await primary.become("primary", 1, { revision: 1, standbys: ["portland"], syncStandbys: ["portland"] });
      site = await startBackups(fleet, standby, ["vault"], {}, await openTarget({ ...s3Location, prefix: "tool/" }));
    });
    afterAll(async () => {
      try {
        await site.close();
      } finally {
        await fleet.close();
      }
    });

    describeTool("An archive in a bucket", () => ({ site, primary, standby }));
  });

  describe("with wrong credentials", () => {
    it("reports a certificate of an unknown authority", async () => {
      const target = await openTarget({ ...s3Location, authority: makeTlsFiles().authorities });
      await expect(target.put("wal/1", Buffer.from("x"), signal)).rejects.toThrow(/certificate/);
    });

    it("reports a wrong key", async () => {
      const target = await openTarget({ ...s3Location, key: "guess" });
      await expect(target.put("wal/1", Buffer.from("x"), signal)).rejects.toThrow(/signature/);
    });
  });
});
describe.skipIf(!hasProgram("azurite-blob") && !inCi)("Azure Blob Storage (R98, R99)", () =>
  describeTarget("A container", openAzure),
);
