import { describe, expect, it } from "vitest";
import { parseWalMessage, renderStandbyStatus, segmentName } from "./wal-messages.ts";

describe("WAL stream messages", () => {
  it("reads WAL and keepalives", () => {
    const wal = Buffer.alloc(28);
    wal.write("w");
    wal.writeBigUInt64BE(0x3000028n, 1);
    wal.write("abc", 25);
    expect(parseWalMessage(wal)).toEqual({ kind: "wal", start: 0x3000028n, bytes: Buffer.from("abc") });
    const keepalive = Buffer.alloc(18);
    keepalive.write("k");
    keepalive.writeBigUInt64BE(0x3000028n, 1);
    keepalive.writeBigInt64BE(5_000_000n, 9);
    const parsed = { kind: "keepalive", end: 0x3000028n, at: new Date("2000-01-01T00:00:05Z"), replyWanted: false };
    expect(parseWalMessage(keepalive)).toEqual(parsed);
    keepalive[17] = 1;
    expect(parseWalMessage(keepalive)).toEqual({ ...parsed, replyWanted: true });
  });

  it.each(["", "w", "k", "x".repeat(30), `k${"\0".repeat(18)}`])("refuses %j", (text) => {
    expect(() => parseWalMessage(Buffer.from(text))).toThrow(/^WAL stream: /);
  });

  it("writes a status", () => {
    const status = renderStandbyStatus(0x16b374d848n, 946_684_800_001);
    expect(status.toString("latin1", 0, 1)).toBe("r");
    expect([1, 9, 17, 25].map((at) => status.readBigUInt64BE(at))).toEqual([0x16b374d848n, 0x16b374d848n, 0n, 1000n]);
  });

  it("names segments as PostgreSQL does", () => {
    expect(segmentName(1, 0x3000028n, 0x100_0000n)).toBe("000000010000000000000003");
    expect(segmentName(27, 0x16b374d848n, 0x100_0000n)).toBe("0000001B00000016000000B3");
    expect(segmentName(1, 0x1_c000_0000n, 0x4000_0000n)).toBe("000000010000000100000003");
  });
});
