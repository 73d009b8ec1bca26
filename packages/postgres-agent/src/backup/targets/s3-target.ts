import { createHash } from "node:crypto";
import { Agent } from "node:https";
import {
  DeleteObjectCommand,
  GetObjectCommand,
  ListObjectsV2Command,
  NoSuchKey,
  PutObjectCommand,
  S3Client,
} from "@aws-sdk/client-s3";
import { isReplaced, type BackupTarget, type RemoteLocation, type StoredObject } from "./target.ts";

/** The partial segment is overwritten every few seconds, and a bucket keeps every locked version. So only some versions are locked. */
const LOCK_PARTIAL_EVERY_MS = 600_000;

/** Stores objects in a bucket of Amazon S3 or an S3-compatible storage. */
export class S3Target implements BackupTarget {
  readonly #client: S3Client;
  readonly #bucket: string;
  readonly #prefix: string;
  readonly #lockDays: number | undefined;
  #partialLockedAt = -Infinity;

  constructor(location: RemoteLocation) {
    this.#bucket = location.container;
    this.#prefix = location.prefix;
    this.#lockDays = location.lockDays;
    this.#client = connectToS3(location);
  }

  async put(name: string, content: Uint8Array, abortSignal: AbortSignal): Promise<void> {
    const isPartial = isReplaced(name);
    const isSkipped =
      isPartial && (content.length === 0 || performance.now() - this.#partialLockedAt < LOCK_PARTIAL_EVERY_MS);
    const days = isSkipped ? undefined : this.#lockDays;
    const command = new PutObjectCommand({
      Bucket: this.#bucket,
      Key: this.#prefix + name,
      Body: content,
      // The storage verifies it, and requires it for locked objects.
      ContentMD5: createHash("md5").update(content).digest("base64"),
      ...(days !== undefined && {
        ObjectLockMode: "COMPLIANCE",
        ObjectLockRetainUntilDate: new Date(Date.now() + days * 86_400_000),
      }),
    });
    await this.#client.send(command, { abortSignal });
    // A base backup needs the partial segment that follows it.
    if (!isSkipped) this.#partialLockedAt = isPartial ? performance.now() : -Infinity;
  }

  async get(name: string, abortSignal: AbortSignal): Promise<Buffer | undefined> {
    try {
      const command = new GetObjectCommand({ Bucket: this.#bucket, Key: this.#prefix + name });
      const { Body } = await this.#client.send(command, { abortSignal });
      return Buffer.from((await Body?.transformToByteArray()) ?? []);
    } catch (error) {
      if (error instanceof NoSuchKey) return undefined;
      throw error;
    }
  }

  async list(prefix: string, abortSignal: AbortSignal): Promise<readonly StoredObject[]> {
    const found: StoredObject[] = [];
    let next: string | undefined;
    do {
      const command: ListObjectsV2Command = new ListObjectsV2Command({
        Bucket: this.#bucket,
        Prefix: this.#prefix + prefix,
        ContinuationToken: next,
      });
      const page = await this.#client.send(command, { abortSignal });
      for (const { Key = "", Size = 0, LastModified = new Date(0) } of page.Contents ?? [])
        found.push({ name: Key.slice(this.#prefix.length), bytes: Size, modifiedAt: LastModified });
      next = page.NextContinuationToken;
    } while (next !== undefined);
    return found.sort((a, b) => (a.name < b.name ? -1 : 1));
  }

  async remove(name: string, abortSignal: AbortSignal): Promise<void> {
    const command = new DeleteObjectCommand({ Bucket: this.#bucket, Key: this.#prefix + name });
    await this.#client.send(command, { abortSignal });
  }
}

export function connectToS3({ endpoint, account, key, authority, timeoutMs }: RemoteLocation): S3Client {
  return new S3Client({
    ...(endpoint === undefined ? {} : { endpoint }),
    // Storage on premises has no regions, and rarely a DNS name for each bucket.
    region: process.env["AWS_REGION"] ?? "us-east-1",
    forcePathStyle: endpoint !== undefined,
    credentials: { accessKeyId: account, secretAccessKey: key },
    // Most S3-compatible services don't support the newer checksums.
    requestChecksumCalculation: "WHEN_REQUIRED",
    responseChecksumValidation: "WHEN_REQUIRED",
    maxAttempts: 2,
    requestHandler: {
      connectionTimeout: 5_000,
      requestTimeout: timeoutMs,
      throwOnRequestTimeout: true,
      ...(authority === undefined ? {} : { httpsAgent: new Agent({ ca: authority, keepAlive: true }) }),
    },
  });
}
