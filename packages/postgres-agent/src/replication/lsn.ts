/**
 * Position in the write-ahead log: a 64-bit byte offset. PostgreSQL writes it as two hexadecimal numbers, such as "16/B374D848" (documentation, "pg_lsn Type").
 * Don't compare the text: "9/0" would sort after "10/0".
 */
export type Lsn = bigint;

const LSN = /^([0-9A-Fa-f]{1,8})\/([0-9A-Fa-f]{1,8})$/;

export function parseLsn(text: string): Lsn | undefined {
  const [, high, low] = LSN.exec(text) ?? [];
  return high !== undefined && low !== undefined ? (BigInt(`0x${high}`) << 32n) | BigInt(`0x${low}`) : undefined;
}

export function formatLsn(lsn: Lsn): string {
  return `${(lsn >> 32n).toString(16)}/${(lsn & 0xffff_ffffn).toString(16)}`.toUpperCase();
}

/** Returns the latest of the known positions. */
export function latest(...positions: readonly (Lsn | undefined)[]): Lsn | undefined {
  return positions.reduce((a, b) => (a === undefined || (b !== undefined && b > a) ? b : a), undefined);
}

/** Returns the earliest position, or undefined if one of them is unknown. */
export function earliest(positions: readonly (Lsn | undefined)[]): Lsn | undefined {
  return positions.reduce((a, b) => (a === undefined || (b !== undefined && a < b) ? a : b), positions[0]);
}
