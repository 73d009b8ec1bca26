/** Alphabet of bech32 (BIP 173), with 5 bits per character. */
const ALPHABET = "qpzry9x8gf2tvdw0s3jn54khce6mua7l";
const GENERATOR = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3];
/** `age1` and an X25519 public key: 52 characters for 32 bytes, and 6 for the checksum. */
export const AGE_RECIPIENT = /^age1[02-9ac-hj-np-z]{58}$/;

/**
 * Returns whether files can be encrypted for this age recipient. Without this check, a typo would go unnoticed until a
 * cluster is built and its keys can't be stored.
 */
export function isAgeRecipient(text: string): boolean {
  if (!AGE_RECIPIENT.test(text)) return false;
  const digits = Array.from(text.slice("age1".length), (letter) => ALPHABET.indexOf(letter));
  return checksum([...prefixOf("age"), ...digits]) === 1;
}

/** The checksum includes the text before the last `1`: the high bits of its characters, a zero, and their low bits. */
function prefixOf(name: string): readonly number[] {
  return [...codesOf(name).map((code) => code >> 5), 0, ...codesOf(name).map((code) => code & 31)];
}

function codesOf(text: string): number[] {
  return Array.from(text, (letter) => letter.charCodeAt(0));
}

function checksum(digits: readonly number[]): number {
  return digits.reduce((sum, digit) => {
    const top = sum >>> 25;
    const next = ((sum & 0x1ffffff) << 5) ^ digit;
    return GENERATOR.reduce((value, word, bit) => ((top >>> bit) & 1 ? value ^ word : value), next);
  }, 1);
}

/** Encodes 32 random bytes as an age private key, `AGE-SECRET-KEY-1...`, like `age-keygen`. https://age-encryption.org/v1 */
export function ageIdentity(secret: Uint8Array): string {
  const name = "age-secret-key-";
  const digits: number[] = [];
  let value = 0;
  let bits = 0;
  for (const byte of secret) {
    value = (value << 8) | byte;
    for (bits += 8; bits >= 5; bits -= 5) digits.push((value >> (bits - 5)) & 31);
    value &= (1 << bits) - 1;
  }
  if (bits > 0) digits.push((value << (5 - bits)) & 31);
  const sum = checksum([...prefixOf(name), ...digits, 0, 0, 0, 0, 0, 0]) ^ 1;
  const check = [25, 20, 15, 10, 5, 0].map((shift) => (sum >> shift) & 31);
  return `${name}1${[...digits, ...check].map((digit) => ALPHABET[digit]).join("")}`.toUpperCase();
}
