import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { ReadableStream } from "node:stream/web";
import { promisify } from "node:util";
import { createGunzip, createGzip, gunzip, gzip } from "node:zlib";
import { Decrypter, Encrypter } from "age-encryption";

/**
 * Keys for stored backups. Backups are compressed with gzip, then encrypted with age (https://age-encryption.org). `age --decrypt | gunzip` opens them.
 * Sites that write backups need only public keys. Both formats have checksums that detect any change.
 */
export interface Keys {
  /** Public keys, `age1...`. Backups can be opened with any of the matching private keys. If empty, backups aren't encrypted. */
  readonly recipients: readonly string[];
  /** Private keys, `AGE-SECRET-KEY-1...`. One of them must match to read a backup. */
  readonly identities: readonly string[];
}

const COMPRESSED = ".gz";
const ENCRYPTED = `${COMPRESSED}.age`;
/** The fastest compression level. It reduces a database to a quarter. The default level reduces it to a fifth, but takes three times as long. */
const LEVEL = 1;
/** Each chunk is a round trip to another thread, so the default of 16 KiB is slow. */
const chunkSize = 1024 * 1024;

/** Returns the suffix for names of stored objects. */
export function suffixFor({ recipients }: Pick<Keys, "recipients">): string {
  return recipients.length === 0 ? COMPRESSED : ENCRYPTED;
}

/** False for a plain object in an encrypted target. Write access to the target is enough to create one, so it is never used. */
export function isAccepted(name: string, { recipients }: Pick<Keys, "recipients">): boolean {
  return recipients.length === 0 || name.replace(/\.\d+$/, "").endsWith(ENCRYPTED);
}

/** Returns the keys for one target. Without encryption it has no recipients, but its older encrypted objects can still be read. */
export function keysFor({ isEncrypted = true }: { readonly isEncrypted?: boolean }, keys: Keys): Keys {
  return isEncrypted ? keys : { ...keys, recipients: [] };
}

export async function seal(content: Uint8Array, { recipients }: Pick<Keys, "recipients">): Promise<Buffer> {
  const compressed = await promisify(gzip)(content, { chunkSize, level: LEVEL });
  return recipients.length === 0 ? compressed : Buffer.from(await encrypterFor(recipients).encrypt(compressed));
}

export async function sealStream(content: Readable, { recipients }: Pick<Keys, "recipients">): Promise<Readable> {
  const compressed = createGzip({ chunkSize, level: LEVEL });
  // An error destroys the stream `compressed`, so its reader receives the error.
  pipeline(content, inChunks, compressed).catch(() => undefined);
  if (recipients.length === 0) return compressed;
  const encrypted = await encrypterFor(recipients).encrypt(Readable.toWeb(compressed) as ReadableStream<Uint8Array>);
  return Readable.fromWeb(encrypted as ReadableStream<Uint8Array>);
}

async function* inChunks(content: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const pieces: Buffer[] = [];
  let bytes = 0;
  for await (const piece of content) {
    pieces.push(piece);
    bytes += piece.length;
    if (bytes < chunkSize) continue;
    yield Buffer.concat(pieces.splice(0));
    bytes = 0;
  }
  yield Buffer.concat(pieces);
}

/** Decrypts and decompresses an object. Throws if the content was changed or no key matches. In an encrypted target, it also throws for a plain object. */
export async function unseal(name: string, content: Buffer, keys: Keys): Promise<Buffer> {
  const compressed = mustDecrypt(name, keys)
    ? Buffer.from(await decrypterFor(keys).decrypt(content).catch(explainKey))
    : content;
  return await promisify(gunzip)(compressed, { chunkSize });
}

export async function unsealStream(name: string, content: Readable, keys: Keys): Promise<Readable> {
  const plain = createGunzip({ chunkSize });
  const compressed = mustDecrypt(name, keys)
    ? Readable.fromWeb(
        (await decrypterFor(keys)
          .decrypt(Readable.toWeb(content) as ReadableStream<Uint8Array>)
          .catch(explainKey)) as ReadableStream<Uint8Array>,
      )
    : content;
  compressed.on("error", (error) => plain.destroy(error)).pipe(plain);
  return plain;
}

function mustDecrypt(name: string, { recipients }: Keys): boolean {
  return recipients.length > 0 || name.endsWith(ENCRYPTED);
}

function explainKey(error: unknown): never {
  if (!String(error).includes("no identity matched")) throw error;
  const hint = "Add the old key as a second line of age-identity in the Secret STORE-backup, and delete the backup pod";
  throw new Error(`the backup is encrypted with a different key. ${hint}`, { cause: error });
}

function encrypterFor(recipients: readonly string[]): Encrypter {
  const encrypter = new Encrypter();
  for (const recipient of recipients) encrypter.addRecipient(recipient);
  return encrypter;
}

function decrypterFor({ identities }: Pick<Keys, "identities">): Decrypter {
  const decrypter = new Decrypter();
  for (const identity of identities) decrypter.addIdentity(identity);
  return decrypter;
}
