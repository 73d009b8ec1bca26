import type { Zone } from "@holdfast/failover/steering";

/** Answers DNS queries from the latest published zone. Implemented by controller/src/dns/server. */
export interface NameServer {
  /** Replaces the zone. Until the first call, every query is REFUSED. */
  publish(zone: Zone): void;
  /** Returns response counts by transport and rcode, for example `udp` and `NOERROR`. Unanswered queries count as `dropped`. */
  counts(): readonly AnswerCount[];
}

export interface AnswerCount {
  readonly transport: "udp" | "tcp";
  readonly rcode: string;
  readonly count: number;
}
