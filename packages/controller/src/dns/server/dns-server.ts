import type { Zone } from "@holdfast/failover/steering";
import type { Random } from "@holdfast/fleet/base";
import type { AnswerCount, NameServer } from "../../ports/index.ts";
import { compileZone, emptyTable } from "./answer-table.ts";
import { AnswerCounter } from "./answer-counter.ts";
import { serveTcp } from "./tcp.ts";
import type { TcpLimits } from "./tcp.ts";
import { serveUdp } from "./udp.ts";

export interface DnsServerOptions {
  readonly address: string;
  /** Port for both UDP and TCP. 0 selects a free one. */
  readonly port: number;
  readonly random: Random;
  readonly tcp?: Partial<TcpLimits>;
  /** Rate limit for UDP, per /24 network. */
  readonly responsesPerSecondMax?: number;
  /** Called for socket errors after startup. The server keeps running. */
  readonly onError?: (error: Error) => void;
}

export interface DnsServer extends NameServer {
  readonly port: number;
  close(): Promise<void>;
}

const PORT_ATTEMPTS = 10;

/** Serves one zone over UDP and TCP. If either socket can't be bound, closes both and rejects. */
export async function serveDns(options: DnsServerOptions): Promise<DnsServer> {
  // For port 0, the system selects one that is free for TCP. It may still be taken for UDP.
  for (let attempt = 1; options.port === 0 && attempt < PORT_ATTEMPTS; attempt += 1) {
    try {
      return await serveAtPort(options);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "EADDRINUSE") throw error;
    }
  }
  return serveAtPort(options);
}

async function serveAtPort(options: DnsServerOptions): Promise<DnsServer> {
  const { address, port, random, onError = () => undefined } = options;
  const counter = new AnswerCounter();
  let table = emptyTable;
  const answer = (query: Buffer, out: Buffer, transport: "udp" | "tcp"): number => {
    try {
      const length = table.answer(query, out, transport);
      counter.count(transport, length === 0 ? undefined : out);
      return length;
    } catch (error) {
      // An uncaught error in an event handler would crash the process.
      onError(error as Error);
      return 0;
    }
  };
  const tcp = await serveTcp({ address, port, answer, onError, limits: options.tcp ?? {} });
  const { responsesPerSecondMax } = options;
  const udp = await serveUdp({
    address,
    port: tcp.port,
    answer,
    onError,
    ...(responsesPerSecondMax !== undefined && { responsesPerSecondMax }),
  }).catch(async (error: unknown) => {
    await tcp.close();
    throw error;
  });
  return {
    port: tcp.port,
    publish: (zone: Zone) => (table = compileZone(zone, random)),
    counts: (): readonly AnswerCount[] => counter.counts(),
    close: async () => {
      await Promise.all([udp.close(), tcp.close()]);
    },
  };
}
