import type { Clock } from "@holdfast/fleet/base";
import { describeReference } from "@holdfast/fleet/cluster-objects";
import { ClusterError } from "@holdfast/kubernetes";
import type { Cluster, KubernetesObject, ObjectReference } from "@holdfast/kubernetes";
import { describeTermination } from "./decisions/index.ts";

const POLL_MS = 200;

interface GoneOptions {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly timeoutMs?: number;
}

/** Waits until an object is deleted. After a timeout, rejects with what the deletion still waits for. */
export async function untilGone(
  cluster: Cluster,
  reference: ObjectReference,
  { clock, signal, timeoutMs = Infinity }: GoneOptions,
): Promise<void> {
  const began = clock.now();
  let last: KubernetesObject | undefined;
  while (!signal.aborted && clock.now() - began < timeoutMs) {
    const live: KubernetesObject | undefined = await cluster.get(reference, signal).catch((error: unknown) => {
      if (signal.aborted) return last;
      throw error;
    });
    if (live === undefined) return;
    last = live;
    await clock.sleep(POLL_MS, signal);
  }
  // Add the reason after a timeout, but not after Ctrl-C.
  if (signal.aborted && !(signal.reason instanceof ClusterError)) signal.throwIfAborted();
  throw new ClusterError("timeout", `${describeReference(reference)} ${describeTermination(last) ?? "still exists"}`);
}
