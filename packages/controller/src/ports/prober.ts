import type { ProbeSample } from "@holdfast/failover/health";

/** Checks whether a site can serve users. Implemented by controller/src/probes. */
export interface Prober {
  /** Never rejects. Errors and aborts return a failed sample. */
  probe(target: ProbeTarget, signal: AbortSignal): Promise<TimedSample>;
}

export interface ProbeTarget {
  /** The site's own address or host name, not the application's public name. */
  readonly host: string;
  readonly port: number;
  readonly tls: boolean;
  /** Public host name, used for the Host header and SNI. */
  readonly name: string;
  readonly path: string;
  /** Total timeout, from the first attempt to the last byte of the response. */
  readonly timeoutMs: number;
}

export interface TimedSample extends ProbeSample {
  readonly latencyMs: number;
}
