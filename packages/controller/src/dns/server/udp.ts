import { createSocket } from "node:dgram";
import { once } from "node:events";
import { outOctets, truncate } from "./respond.ts";
import type { Transport } from "./respond.ts";
import { ResponseRate } from "./response-rate.ts";

interface UdpOptions {
  readonly address: string;
  readonly port: number;
  readonly answer: (query: Buffer, out: Buffer, transport: Transport) => number;
  readonly onError: (error: Error) => void;
  /** Rate limit per /24 network. Responses above it are truncated or dropped. */
  readonly responsesPerSecondMax?: number;
}

/** Maximum number of responses in the send queue. Further queries are dropped. */
const PENDING_MAX = 512;
/** A large buffer absorbs bursts while the event loop is busy. net.core.rmem_max caps it. */
const RECEIVE_BUFFER_OCTETS = 4 * 1024 * 1024;

export async function serveUdp({
  address,
  port,
  answer,
  onError,
  responsesPerSecondMax = 200,
}: UdpOptions): Promise<{ readonly port: number; close(): Promise<void> }> {
  const socket = createSocket({
    type: "udp4",
    recvBufferSize: RECEIVE_BUFFER_OCTETS,
    // Responses always go to an IP address. Skip dns.lookup, which would delay each send by a tick.
    lookup: (host, _options, callback) => callback(null, host, 4),
  });
  // Register the listener first, because bind completes synchronously with this lookup.
  const listening = once(socket, "listening");
  socket.bind({ address, port, exclusive: true });
  await listening;
  socket.on("error", onError);

  // Rotate through PENDING_MAX buffers, so that a queued response is never overwritten.
  const buffers = Array.from({ length: PENDING_MAX }, () => Buffer.allocUnsafeSlow(outOctets.udp));
  let next = 0;
  const rate = new ResponseRate(responsesPerSecondMax);
  socket.on("message", (query, from) => {
    // A forged source port of 0 cannot be answered.
    if (from.port === 0 || socket.getSendQueueCount() >= PENDING_MAX) return;
    const verdict = rate.classify(from.address, performance.now());
    if (verdict === "dropped") return;
    const out = buffers[next] ?? Buffer.alloc(outOctets.udp);
    const whole = answer(query, out, "udp");
    if (whole === 0) return;
    const length = verdict === "truncated" ? truncate(out, whole) : whole;
    next = (next + 1) % PENDING_MAX;
    socket.send(out, 0, length, from.port, from.address);
  });
  return {
    port: socket.address().port,
    close: async () => {
      const closed = once(socket, "close");
      socket.close();
      await closed;
    },
  };
}
