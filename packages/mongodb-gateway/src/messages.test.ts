import { deserialize, Long, serialize, type Document } from "bson";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { encodeReply, MessageSplitter, parseRequest, ProtocolError } from "./messages.ts";

/** An OP_MSG as drivers send it: the command, and documents beside it. */
function message(command: Document, documents?: readonly Document[], flags = 0): Buffer {
  const body = serialize(command);
  const sequence = Buffer.concat([Buffer.from("documents\0"), ...(documents ?? []).map((each) => serialize(each))]);
  const size = Buffer.alloc(4);
  size.writeInt32LE(sequence.length + 4);
  const sections = [Buffer.from([0]), body, ...(documents === undefined ? [] : [Buffer.from([1]), size, sequence])];
  const head = Buffer.alloc(20);
  head.writeInt32LE(20 + sections.reduce((sum, { length }) => sum + length, 0), 0);
  head.writeInt32LE(7, 4);
  head.writeInt32LE(2013, 12);
  head.writeUInt32LE(flags, 16);
  return Buffer.concat([head, ...sections]);
}

describe("MongoDB's messages", () => {
  it("are found wherever the stream is cut", () => {
    const sent = [message({ ping: 1, $db: "a" }), message({ insert: "b", $db: "a" }, [{ _id: 1 }, { _id: 2 }])];
    const stream = Buffer.concat(sent);
    fc.assert(
      fc.property(fc.array(fc.nat(stream.length), { maxLength: 6 }), (cuts) => {
        const splitter = new MessageSplitter();
        const ends = [...cuts.sort((a, b) => a - b), stream.length];
        const found = ends.flatMap((end, index) => splitter.push(stream.subarray(ends[index - 1] ?? 0, end)));
        expect(found).toEqual(sent);
      }),
    );
  });

  it("are read with the documents beside the command, and exact 64-bit integers", () => {
    const txnNumber = Long.fromString("9007199254740993");
    const request = parseRequest(message({ Insert: "b", $db: "shop", txnNumber }, [{ _id: 1 }]));
    expect(request).toMatchObject({ id: 7, name: "insert", nameAsSent: "Insert", database: "shop", wantsReply: true });
    expect(request.command["txnNumber"]).toBe(9007199254740993n);
    expect(request.sequence && deserialize(request.sequence)).toEqual({ _id: 1 });
    expect(parseRequest(message({ ping: 1 }, undefined, 2)).wantsReply).toBe(false);
  });

  it("close the connection if they are none, and do nothing else", () => {
    const whole = message({ insert: "b", $db: "a" }, [{ _id: 1 }]);
    fc.assert(
      fc.property(fc.nat(whole.length - 1), fc.nat(255), (at, byte) => {
        const broken = Buffer.from(whole);
        broken[at] = byte;
        try {
          for (const each of new MessageSplitter().push(broken)) parseRequest(each);
        } catch (error) {
          expect(error).toBeInstanceOf(ProtocolError);
        }
      }),
      { numRuns: 2000 },
    );
  });

  it("are answered with the number of the question", () => {
    const reply = Buffer.concat(encodeReply({ id: 7, legacy: false }, serialize({ ok: 1 })));
    expect([reply.readInt32LE(0), reply.readInt32LE(8), reply.readInt32LE(12)]).toEqual([reply.length, 7, 2013]);
    expect(deserialize(reply.subarray(21))).toEqual({ ok: 1 });
  });
});
