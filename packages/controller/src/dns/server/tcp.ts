import { once } from "node:events";
import { createServer } from "node:net";
import type { AddressInfo, Socket } from "node:net";
import { ConnectionLimit } from "@holdfast/fleet/base";
import { outOctets } from "./respond.ts";
import type { Transport } from "./respond.ts";

export interface TcpLimits {
  /** Connection limit. Above it, the longest idle connection is closed. */
  readonly connectionsMax: number;
  /** Connection limit per client address. */
  readonly connectionsPerClientMax: number;
  /** Time allowed for the next complete query. */
  readonly idleMs: number;
}

interface TcpOptions {
  readonly address: string;
  readonly port: number;
  readonly answer: (query: Buffer, out: Buffer, transport: Transport) => number;
  readonly onError: (error: Error) => void;
  readonly limits: Partial<TcpLimits>;
}

/** Serves length-prefixed queries in order, several per connection, and closes idle connections (RFC 7766). */
export async function serveTcp(options: TcpOptions): Promise<{ readonly port: number; close(): Promise<void> }> {
  const { connectionsMax = 128, connectionsPerClientMax = 16, idleMs = 10_000 } = options.limits;
  const open = new ConnectionLimit({ total: connectionsMax, perClient: connectionsPerClientMax });
  const server = createServer({ noDelay: true }, (socket) => {
    open.admit(socket);
    serveConnection(socket, options.answer, idleMs, () => open.touch(socket));
  });
  server.listen({ host: options.address, port: options.port, exclusive: true });
  await once(server, "listening");
  server.on("error", options.onError);
  return {
    port: (server.address() as AddressInfo).port,
    close: async () => {
      const closed = once(server, "close");
      server.close();
      open.closeAll();
      await closed;
    },
  };
}

function serveConnection(socket: Socket, answer: TcpOptions["answer"], idleMs: number, onQuery: () => void): void {
  // With socket.setTimeout, a client could keep the connection open by sending single bytes.
  const deadline = setTimeout(() => socket.destroy(), idleMs);
  let received = Buffer.alloc(0);
  socket.on("close", () => clearTimeout(deadline));
  socket.on("error", () => socket.destroy());
  socket.on("drain", () => socket.resume());
  socket.on("data", (chunk) => {
    received = received.length === 0 ? chunk : Buffer.concat([received, chunk]);
    const { answers, rest, whole } = answerFrames(received, answer);
    // Copy the rest, so that a few octets don't keep a large buffer in memory.
    received = Buffer.from(rest);
    if (whole > 0) {
      deadline.refresh();
      onQuery();
    }
    // Apply backpressure to a client that doesn't read its responses.
    if (answers.length > 0 && !socket.write(Buffer.concat(answers))) socket.pause();
  });
}

/** Answers each complete query in `bytes`. Each has a two-octet length prefix (RFC 1035 4.2.2). */
function answerFrames(bytes: Buffer, answer: TcpOptions["answer"]): { answers: Buffer[]; rest: Buffer; whole: number } {
  const answers: Buffer[] = [];
  const out = Buffer.alloc(2 + outOctets.tcp);
  let at = 0;
  let whole = 0;
  while (at + 2 <= bytes.length) {
    const end = at + 2 + bytes.readUInt16BE(at);
    if (end > bytes.length) break;
    const length = answer(bytes.subarray(at + 2, end), out.subarray(2), "tcp");
    out.writeUInt16BE(length, 0);
    if (length > 0) answers.push(Buffer.from(out.subarray(0, 2 + length)));
    at = end;
    whole += 1;
  }
  return { answers, rest: bytes.subarray(at), whole };
}
