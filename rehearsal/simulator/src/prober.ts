import type { Prober, ProbeTarget, TimedSample } from "@holdfast/controller/ports";
import type { Clock } from "@holdfast/fleet/base";

/** How a host responds to probes. `hanging`: it accepts the connection but sends nothing. */
type ProbeBehaviour = "healthy" | "unhealthy" | "refusing" | "hanging";

/** Simulates probes. The behavior is set per host. By default, connections are refused. */
export class SimulatedProber implements Prober {
  readonly behaviours = new Map<string, ProbeBehaviour>();
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  async probe({ host, timeoutMs }: ProbeTarget, signal: AbortSignal): Promise<TimedSample> {
    switch (this.behaviours.get(host) ?? "refusing") {
      case "healthy":
        return { ok: true, reason: "HTTP 200", latencyMs: 1 };
      case "unhealthy":
        return { ok: false, reason: "HTTP 503", latencyMs: 1 };
      case "refusing":
        return { ok: false, reason: "ECONNREFUSED", latencyMs: 1 };
      case "hanging":
        await this.#clock.sleep(timeoutMs, signal);
        return { ok: false, reason: `no answer within ${timeoutMs} ms`, latencyMs: timeoutMs };
    }
  }
}
