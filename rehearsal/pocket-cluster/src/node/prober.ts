import type { Probe } from "../objects/index.ts";
import type { ActionOutcome } from "./probe-action.ts";

export interface ProbeWatch {
  readonly perform: (timeoutMs: number) => Promise<ActionOutcome>;
  /** Called for each failure that counts towards the threshold. */
  readonly onFailure: (output: string) => void;
  /** Called when consecutive results reach the threshold: for the first verdict, and for each change. `true` is healthy. */
  readonly onVerdict: (healthy: boolean) => void;
  /** Until the first success, probe after 100 ms and double the interval up to the period. These extra failures don't count. */
  readonly eagerAtStart: boolean;
}

const EAGER_FIRST_MS = 100;

/** Probes until the returned function is called. */
export function startProbing(probe: Probe, watch: ProbeWatch): () => void {
  const periodMs = (probe.periodSeconds ?? 10) * 1000;
  const timeoutMs = (probe.timeoutSeconds ?? 1) * 1000;
  const needed = { healthy: probe.successThreshold ?? 1, unhealthy: probe.failureThreshold ?? 3 };
  let stopped = false;
  let eagerMs = watch.eagerAtStart ? EAGER_FIRST_MS : Infinity;
  let verdict: boolean | undefined;
  let streak = 0;
  let last: boolean | undefined;
  let timer: NodeJS.Timeout;

  const probeAndReport = async (): Promise<void> => {
    const { ok, output } = await watch.perform(timeoutMs);
    if (stopped) return;
    const eager = eagerMs < periodMs && !ok;
    if (ok) eagerMs = Infinity;
    if (!eager) count(ok, output);
    // The verdict callback may have stopped the container and this prober.
    if (isStopped()) return;
    timer = setTimeout(() => void probeAndReport(), eager ? eagerMs : periodMs);
    if (eager) eagerMs *= 2;
  };
  const count = (ok: boolean, output: string): void => {
    streak = ok === last ? streak + 1 : 1;
    last = ok;
    if (!ok) watch.onFailure(output);
    if (verdict !== ok && streak >= (ok ? needed.healthy : needed.unhealthy)) {
      verdict = ok;
      watch.onVerdict(ok);
    }
  };
  const isStopped = (): boolean => stopped;

  timer = setTimeout(() => void probeAndReport(), (probe.initialDelaySeconds ?? 0) * 1000);
  return () => {
    stopped = true;
    clearTimeout(timer);
  };
}
