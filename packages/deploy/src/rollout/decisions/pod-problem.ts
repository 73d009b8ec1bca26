import type { Manifest } from "@holdfast/fleet/cluster-objects";
import { conditionOf } from "./workload-status.ts";
import type { ContainerStatus, Observed } from "./workload-status.ts";

/** Normal reasons for a container that is starting. */
const STARTING_REASONS = new Set(["ContainerCreating", "PodInitializing"]);
const LONGEST_MESSAGE = 200;

/** Returns why a pod isn't ready, as reported by Kubernetes, or undefined if it is. */
export function describePodProblem(manifest: Manifest): string | undefined {
  const pod = manifest as Observed;
  const { status = {}, metadata } = pod;
  if (metadata.deletionTimestamp !== undefined) return undefined;
  if (status.phase === "Succeeded" || conditionOf(pod, "Ready")?.status === "True") return undefined;
  const scheduled = conditionOf(pod, "PodScheduled");
  if (scheduled?.status === "False") return sentence(scheduled.reason ?? "Unschedulable", scheduled.message);
  const containers = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  return containers.map(describeContainer).find((text) => text !== undefined) ?? describePhase(pod);
}

/**
 * Reasons that keep a container from starting until the configuration is fixed, and how long each may last before we assume that. Until then the cause may be
 * temporary: the pod may be about to be replaced, a registry may be restarting, or an external secret store may still fill a Secret.
 */
const GIVE_UP_AFTER_MS: Readonly<Record<string, number>> = {
  InvalidImageName: 10_000,
  ErrImageNeverPull: 10_000,
  ErrImagePull: 60_000,
  ImagePullBackOff: 60_000,
  CreateContainerConfigError: 60_000,
};

/** Returns after how long a pod in this state counts as failed, or undefined if it may still recover. */
export function giveUpAfterMs(pod: Manifest): number | undefined {
  const { status = {} } = pod as Observed;
  const containers = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  const limits = containers.flatMap(({ state }) => GIVE_UP_AFTER_MS[state?.waiting?.reason ?? ""] ?? []);
  return limits.length === 0 ? undefined : Math.min(...limits);
}

/** Returns the pods of a workload that belong to its newest template. Older pods don't show if the new version works. */
export function newestPods(workload: Manifest, pods: readonly Manifest[]): readonly Manifest[] {
  const own = podsOf(workload, pods);
  const revisionOf = ({ metadata: { labels } }: Manifest): string | undefined =>
    labels?.["pod-template-hash"] ?? labels?.["controller-revision-hash"];
  const createdAt = ({ metadata }: Manifest): string => (metadata["creationTimestamp"] as string | undefined) ?? "";
  const [newest] = own.toSorted((a, b) => (createdAt(a) > createdAt(b) ? -1 : 1));
  return newest === undefined ? [] : own.filter((pod) => revisionOf(pod) === revisionOf(newest));
}

export function podsOf<Pod extends Manifest>(workload: Manifest, pods: readonly Pod[]): readonly Pod[] {
  const wanted = Object.entries((workload as Observed).spec?.selector?.matchLabels ?? {});
  return pods
    .filter(({ metadata }) => metadata.namespace === workload.metadata.namespace)
    .filter(({ metadata }) => wanted.length > 0 && wanted.every(([key, value]) => metadata.labels?.[key] === value));
}

function describeContainer({ state, lastState, restartCount = 0 }: ContainerStatus): string | undefined {
  const { waiting, terminated } = state ?? {};
  const before = lastState?.terminated;
  if (waiting?.reason !== undefined && !STARTING_REASONS.has(waiting.reason)) {
    const exit =
      waiting.reason === "CrashLoopBackOff" && before?.exitCode !== undefined
        ? `exit code ${before.exitCode}`
        : undefined;
    return sentence(waiting.reason, exit ?? waiting.message);
  }
  if (terminated !== undefined && terminated.exitCode !== 0) {
    return sentence(terminated.reason ?? "Error", `exit code ${terminated.exitCode ?? "unknown"}`);
  }
  return restartCount > 0 && before !== undefined
    ? `restarted ${restartCount} times (${before.reason ?? "Error"})`
    : undefined;
}

function describePhase({ status = {} }: Observed): string | undefined {
  if (status.phase === "Running") return "is running, but its readiness probe doesn't succeed yet";
  return status.phase === "Failed" ? "Failed" : "starting";
}

function sentence(reason: string, message: string | undefined): string {
  if (message === undefined || message === "") return reason;
  const text = message.replaceAll(/\s+/g, " ").trim();
  return `${reason}: ${text.length > LONGEST_MESSAGE ? `${text.slice(0, LONGEST_MESSAGE)}…` : text}`;
}
