import { once } from "node:events";
import { connect } from "node:net";
import type { Socket } from "node:net";
import { addAbortSignal } from "node:stream";
import { connect as connectTls } from "node:tls";
import { deserialize, serialize } from "bson";
import type { MongodbHello, MongodbReader } from "../../ports/index.ts";

const TIMEOUT_MS = 2000;
const HEADER_BYTES = 16;
const OP_MSG = 2013;
/** The document follows the header, the flags (4 bytes) and the section kind (1 byte). */
const DOCUMENT_AT = HEADER_BYTES + 5;
const ANSWER_BYTES_MAX = 65_536;

/**
 * Sends `hello`, which needs no authentication. Tries TLS first, then plain TCP for servers in the lab. The certificate isn't verified,
 * because no secrets are sent and no decision depends on the response.
 */
export const mongodbReader: MongodbReader = {
  async hello(host, port, signal) {
    const limit = AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]);
    const encrypted = connectTls({ host, port, rejectUnauthorized: false });
    return await ask(encrypted, "secureConnect", limit).catch((error: unknown) => {
      // A server without TLS resets the connection during the handshake.
      if ((error as { code?: unknown }).code !== "ECONNRESET") throw error;
      return ask(connect({ host, port }), "connect", limit);
    });
  },
};

async function ask(socket: Socket, connected: "connect" | "secureConnect", signal: AbortSignal): Promise<MongodbHello> {
  addAbortSignal(signal, socket);
  try {
    await once(socket, connected);
    socket.write(helloMessage());
    let answer = Buffer.alloc(0);
    for await (const chunk of socket) {
      answer = Buffer.concat([answer, chunk as Buffer]);
      const length = answer.length < HEADER_BYTES ? Infinity : answer.readInt32LE(0);
      if (answer.length >= length) return deserialize(answer.subarray(DOCUMENT_AT, length));
      if (answer.length > ANSWER_BYTES_MAX) break;
    }
    throw new Error("the server doesn't respond like MongoDB");
  } catch (error) {
    throw signal.aborted ? new Error(`no response within ${TIMEOUT_MS / 1000} s`, { cause: error }) : error;
  } finally {
    socket.destroy();
  }
}

/** https://github.com/mongodb/specifications/blob/master/source/message/OP_MSG.md */
function helloMessage(): Buffer {
  const document = serialize({ hello: 1, $db: "admin" });
  const head = Buffer.alloc(DOCUMENT_AT);
  [DOCUMENT_AT + document.length, 1, 0, OP_MSG].forEach((value, index) => head.writeInt32LE(value, 4 * index));
  return Buffer.concat([head, document]);
}
