import type { Lsn } from "../lsn.ts";
import type { WalPoint } from "./receive.ts";

/** Content of the CopyData messages of START_REPLICATION (documentation, "Streaming Replication Protocol"). */
export type WalMessage =
  | { readonly kind: "wal"; readonly start: Lsn; readonly bytes: Buffer }
  /** `end`: end of the server's WAL. `at`: time of the message on the server's clock. */
  | { readonly kind: "keepalive"; readonly end: Lsn; readonly at: Date; readonly replyWanted: boolean };

const WAL_HEADER_BYTES = 25;
const KEEPALIVE_BYTES = 18;

/** PostgreSQL's epoch (the year 2000) in microseconds since 1970. */
const POSTGRES_EPOCH = 946_684_800_000_000n;

export function parseWalMessage(message: Buffer): WalMessage {
  const type = String.fromCharCode(message[0] ?? 0);
  if (type === "w" && message.length >= WAL_HEADER_BYTES)
    return { kind: "wal", start: message.readBigUInt64BE(1), bytes: message.subarray(WAL_HEADER_BYTES) };
  if (type === "k" && message.length === KEEPALIVE_BYTES)
    return {
      kind: "keepalive",
      end: message.readBigUInt64BE(1),
      at: new Date(Number((message.readBigInt64BE(9) + POSTGRES_EPOCH) / 1000n)),
      replyWanted: message[KEEPALIVE_BYTES - 1] === 1,
    };
  throw new Error(`WAL stream: unexpected message of ${message.length} bytes`);
}

/** Renders a status update. The server may remove WAL up to this position, and responds with a keepalive. */
export function renderStandbyStatus(flushed: Lsn, nowMs: number): Buffer {
  const message = Buffer.alloc(34);
  message.write("r");
  message.writeBigUInt64BE(flushed, 1);
  message.writeBigUInt64BE(flushed, 9);
  // The "applied" position stays 0, because a copy replays no WAL.
  message.writeBigInt64BE(BigInt(Math.round(nowMs)) * 1000n - POSTGRES_EPOCH, 25);
  message[33] = 1;
  return message;
}

/** Returns the start of the segment that contains a position. WAL must be received from there, because PostgreSQL reads whole segments. */
export function beginningOfSegment({ position, timeline }: WalPoint, segmentBytes: number): WalPoint {
  return { position: position - (position % BigInt(segmentBytes)), timeline };
}

/** Returns PostgreSQL's name of the WAL file that contains a position. */
export function segmentName(timeline: number, position: Lsn, segmentBytes: bigint): string {
  const segment = position / segmentBytes;
  const perLog = 0x1_0000_0000n / segmentBytes;
  return [BigInt(timeline), segment / perLog, segment % perLog]
    .map((part) => part.toString(16).toUpperCase().padStart(8, "0"))
    .join("");
}
