import { deserialize, type Document } from "bson";

/**
 * MongoDB's wire protocol, limited to what current drivers use: OP_MSG, and OP_QUERY for the first message of some drivers.
 * https://github.com/mongodb/specifications/blob/master/source/message/OP_MSG.md
 */
const OP_REPLY = 1;
const OP_QUERY = 2004;
const OP_MSG = 2013;
const HEADER_BYTES = 16;
const LENGTH_BYTES = 4;
export const MESSAGE_BYTES_MAX = 48_000_000;

const CHECKSUM_PRESENT = 1;
const MORE_TO_COME = 2;
/** Bits that a server must understand. https://www.mongodb.com/docs/manual/reference/mongodb-wire-protocol/#flag-bits */
const REQUIRED_BITS = 0xffff;

/** The received data doesn't match the protocol, so the connection must be closed. */
export class ProtocolError extends Error {
  override readonly name = "ProtocolError";
}

export interface Request {
  readonly id: number;
  /** Lowercase, because some drivers write `findandmodify`. */
  readonly name: string;
  /** The name as sent by the client. */
  readonly nameAsSent: string;
  readonly database: string;
  /** 64-bit integers are bigints. */
  readonly command: Document;
  /** The command as raw BSON. */
  readonly bytes: Uint8Array;
  /** Documents sent in addition to the command, concatenated. */
  readonly sequence?: Uint8Array;
  /** With write concern 0, a client doesn't read the response. */
  readonly wantsReply: boolean;
  readonly legacy: boolean;
}

/** Splits a stream into whole messages. */
export class MessageSplitter {
  /** The incomplete message. It has 4 bytes until its length is known. */
  #message = Buffer.alloc(LENGTH_BYTES);
  #filled = 0;

  push(chunk: Buffer, bytesMax = MESSAGE_BYTES_MAX): readonly Buffer[] {
    const messages: Buffer[] = [];
    for (let at = 0; at < chunk.length;) {
      const copied = chunk.copy(this.#message, this.#filled, at);
      at += copied;
      this.#filled += copied;
      if (this.#filled < this.#message.length) break;
      if (this.#filled === LENGTH_BYTES) {
        const length = this.#message.readInt32LE(0);
        if (length < HEADER_BYTES || length > bytesMax)
          throw new ProtocolError(`invalid message length: ${length} bytes`);
        this.#message = Buffer.allocUnsafe(length);
        this.#message.writeInt32LE(length);
      } else {
        messages.push(this.#message);
        this.#message = Buffer.alloc(LENGTH_BYTES);
        this.#filled = 0;
      }
    }
    return messages;
  }
}

export function parseRequest(message: Buffer): Request {
  const id = message.readInt32LE(4);
  const opCode = message.readInt32LE(12);
  try {
    if (opCode === OP_MSG) return parseMessage(id, message);
    if (opCode === OP_QUERY) return parseQuery(id, message);
  } catch (cause) {
    if (cause instanceof ProtocolError) throw cause;
    throw new ProtocolError("the message isn't valid BSON", { cause });
  }
  throw new ProtocolError(`unsupported opcode ${opCode}`);
}

function parseMessage(id: number, message: Buffer): Request {
  const flags = message.readUInt32LE(HEADER_BYTES);
  if ((flags & REQUIRED_BITS & ~(CHECKSUM_PRESENT | MORE_TO_COME)) !== 0)
    throw new ProtocolError("the message has an unknown required flag");
  const end = message.length - ((flags & CHECKSUM_PRESENT) === 0 ? 0 : 4);
  let body: Buffer | undefined;
  let sequence: Buffer | undefined;
  for (let at = HEADER_BYTES + 4; at < end;) {
    const kind = message[at];
    const length = message.readInt32LE(at + 1);
    const section = message.subarray(at + 1, at + 1 + length);
    if (length < 5 || at + 1 + length > end) throw new ProtocolError("a section has an invalid length");
    if (kind === 0 && body === undefined) body = section;
    // The length, a zero-terminated name, then the documents.
    else if (kind === 1 && sequence === undefined) sequence = section.subarray(section.indexOf(0, 4) + 1);
    else throw new ProtocolError("the message has an unexpected section");
    at += 1 + length;
  }
  if (body === undefined) throw new ProtocolError("the message has no command");
  return {
    ...describe(id, body),
    ...(sequence === undefined ? {} : { sequence }),
    wantsReply: (flags & MORE_TO_COME) === 0,
    legacy: false,
  };
}

/** Flags, the collection `admin.$cmd`, two numbers, then the command. */
function parseQuery(id: number, message: Buffer): Request {
  const nameEnd = message.indexOf(0, HEADER_BYTES + 4);
  const collection = message.toString("utf8", HEADER_BYTES + 4, nameEnd);
  if (!collection.endsWith(".$cmd"))
    throw new ProtocolError("legacy queries (removed in MongoDB 5.1) aren't supported");
  return { ...describe(id, message.subarray(nameEnd + 9)), wantsReply: true, legacy: true };
}

function describe(
  id: number,
  bytes: Buffer,
): Pick<Request, "id" | "name" | "nameAsSent" | "database" | "command" | "bytes"> {
  // JavaScript can't compile every regular expression that MongoDB accepts.
  const command = deserialize(bytes, { useBigInt64: true, bsonRegExp: true });
  const [nameAsSent = ""] = Object.keys(command);
  const database: unknown = command["$db"];
  return {
    id,
    nameAsSent,
    name: nameAsSent.toLowerCase(),
    database: typeof database === "string" ? database : "admin",
    command,
    bytes,
  };
}

/** `body` is a document in BSON. Returns the header and the body separately, to avoid copying a large body. */
export function encodeReply(
  { id, legacy }: Pick<Request, "id" | "legacy">,
  body: Uint8Array,
): readonly [Buffer, Uint8Array] {
  const header = Buffer.alloc(legacy ? HEADER_BYTES + 20 : HEADER_BYTES + 5);
  header.writeInt32LE(header.length + body.length, 0);
  header.writeInt32LE(id, 8);
  header.writeInt32LE(legacy ? OP_REPLY : OP_MSG, 12);
  // A legacy reply has flags, a cursor and a position (all zero), and the number of documents.
  if (legacy) header.writeInt32LE(1, HEADER_BYTES + 16);
  return [header, body];
}
