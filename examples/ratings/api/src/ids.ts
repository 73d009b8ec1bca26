import { createHash, randomBytes } from "node:crypto";

const ID = /^[0-9a-f]{24}$/;

export function isId(text: string): boolean {
  return ID.test(text);
}

export function randomId(): string {
  return randomBytes(12).toString("hex");
}

/**
 * Derives an ID from the client's key. A retry has the same key, so the database's unique index finds the row of the first attempt, regardless of
 * the instance or site. Uses 96 bits of SHA-256; parts have a length prefix, so that ("ab", "c") and ("a", "bc") differ.
 */
export function idFromKey(...parts: readonly string[]): string {
  const hash = createHash("sha256");
  for (const part of parts) hash.update(`${Buffer.byteLength(part)}:${part}`);
  return hash.digest("hex").slice(0, 24);
}
