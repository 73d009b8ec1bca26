import { createHash, createHmac, pbkdf2Sync, randomBytes, timingSafeEqual } from "node:crypto";

/**
 * Computes the verifier that PostgreSQL stores for a password (SCRAM-SHA-256, RFC 5802 and 7677):
 * "SCRAM-SHA-256$<iterations>:<salt>$<StoredKey>:<ServerKey>". With it, SQL statements never contain the password itself.
 */
export function scramVerifier(password: string, salt: Buffer = randomBytes(16), iterations = 4096): string {
  const salted = pbkdf2Sync(password, salt, iterations, 32, "sha256");
  const clientKey = createHmac("sha256", salted).update("Client Key").digest();
  const storedKey = createHash("sha256").update(clientKey).digest("base64");
  const serverKey = createHmac("sha256", salted).update("Server Key").digest("base64");
  return `SCRAM-SHA-256$${iterations}:${salt.toString("base64")}$${storedKey}:${serverKey}`;
}

/** Passwords that are known to match, by verifier. Each derivation blocks the agent for several milliseconds, and a promotion checks every role. */
const matched = new Map<string, string>();

/** True if the verifier belongs to this password. */
export function verifies(verifier: string | undefined, password: string): boolean {
  const [, iterations, salt] = /^SCRAM-SHA-256\$(\d{1,7}):([A-Za-z0-9+/=]+)\$/.exec(verifier ?? "") ?? [];
  if (verifier === undefined || iterations === undefined || salt === undefined) return false;
  if (matched.get(verifier) === password) return true;
  const again = Buffer.from(scramVerifier(password, Buffer.from(salt, "base64"), Number(iterations)));
  const stored = Buffer.from(verifier);
  const matches = again.length === stored.length && timingSafeEqual(again, stored);
  if (matches) matched.set(verifier, password);
  return matches;
}
