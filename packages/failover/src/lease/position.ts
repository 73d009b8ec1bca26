/** Compares two WAL positions (`pg_lsn` as text, for example `0/16B3748`). Throws if one isn't valid. */
export function comparePositions(a: string, b: string): number {
  const [x, y] = [parsePosition(a), parsePosition(b)];
  return x === y ? 0 : x < y ? -1 : 1;
}

/** Returns a WAL position as a byte offset. Throws if it isn't valid. */
export function parsePosition(text: string): bigint {
  const match = /^([0-9a-f]{1,8})\/([0-9a-f]{1,8})$/i.exec(text);
  if (!match) throw new Error(`not a valid WAL position: ${text}`);
  return (BigInt(`0x${match[1] ?? ""}`) << 32n) + BigInt(`0x${match[2] ?? ""}`);
}
