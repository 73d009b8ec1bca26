import { randomBytes } from "node:crypto";
import { Readable } from "node:stream";
import { generateIdentity, identityToRecipient } from "age-encryption";
import { describe, expect, it } from "vitest";
import { seal, sealStream, suffixFor, unseal, unsealStream } from "./sealing.ts";

const identity = await generateIdentity();
const keys = { recipients: [await identityToRecipient(identity)], identities: [identity] };
const content = Buffer.concat([Buffer.alloc(300_000), randomBytes(200_000)]);

async function read(stream: Readable): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const chunk of stream as AsyncIterable<Uint8Array>) chunks.push(Buffer.from(chunk));
  return Buffer.concat(chunks);
}

describe.each([keys, { ...keys, recipients: [] }])("sealed for $recipients.length owners of keys", (used) => {
  const name = `segment${suffixFor(used)}`;

  it("comes back as it was, whole or as a stream", async () => {
    expect((await unseal(name, await seal(content, used), used)).equals(content)).toBe(true);
    const sealed = await read(await sealStream(Readable.from([content]), used));
    expect((await read(await unsealStream(name, Readable.from([sealed]), used))).equals(content)).toBe(true);
  });

  it("never hands out a changed bit, or half of a stream", async () => {
    const sealed = await seal(content, used);
    for (let at = sealed.length - 1; at > 0; at >>= 1) {
      const changed = Buffer.from(sealed);
      changed[at]! ^= 4;
      // A changed bit in gzip's header, or one that doesn't change the content, is harmless.
      const whole = await unseal(name, changed, used).catch(() => content);
      const streamed = await unsealStream(name, Readable.from([changed]), used)
        .then(read)
        .catch(() => content);
      expect([whole, streamed].map((found) => found.equals(content))).toEqual([true, true]);
    }
    await expect(
      unsealStream(name, Readable.from([sealed.subarray(0, sealed.length / 2)]), used).then(read),
    ).rejects.toThrow();
  });
});

it("ends with the source's error, so that half a database never looks whole", async () => {
  const source = new Readable({ read: () => undefined });
  const sealed = await sealStream(source, keys);
  source.destroy(new Error("the server is gone"));
  await expect(read(sealed)).rejects.toThrow("the server is gone");
});

it("refuses a plain object in an encrypted target, whatever its name is", async () => {
  const plain = await seal(content, { recipients: [] });
  await expect(unseal("segment.gz", plain, keys)).rejects.toThrow();
  await expect(unsealStream("segment.gz", Readable.from([plain]), keys).then(read)).rejects.toThrow();
});
