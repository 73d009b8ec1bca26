import { maskSecrets } from "@holdfast/fleet";
import type { DeploymentTarget, KubernetesObject, Manifest, ObjectReference } from "@holdfast/kubernetes";
import { describePodProblem } from "./decisions/index.ts";

const LINES = 8;

interface Workload {
  readonly spec?: { readonly selector?: { readonly matchLabels?: Readonly<Record<string, string>> } };
}

interface PodBody {
  readonly spec?: { readonly containers?: readonly { readonly name: string }[] };
  readonly status?: {
    readonly containerStatuses?: readonly {
      readonly name: string;
      readonly ready: boolean;
      readonly restartCount?: number;
      readonly state?: { readonly running?: object };
    }[];
  };
}

/** Returns the last log lines of a pod that keeps a workload from being ready. They usually show the reason. Empty if there are none. */
export async function lastLogLines(
  cluster: DeploymentTarget,
  reference: ObjectReference,
  manifests: readonly Manifest[],
  signal: AbortSignal,
): Promise<readonly string[]> {
  const { namespace, name, kind } = reference;
  const workload = manifests.find((each) => each.kind === kind && each.metadata.name === name) as Workload | undefined;
  const labels = Object.entries(workload?.spec?.selector?.matchLabels ?? {});
  if (namespace === undefined || labels.length === 0) return [];
  const labelSelector = labels.map(([key, value]) => `${key}=${value}`).join(",");
  const pods = await cluster.list({ apiVersion: "v1", kind: "Pod", namespace, labelSelector }, signal).catch(() => []);
  // Use the newest pod. An old one that still runs doesn't show the problem.
  const newest = (pod: KubernetesObject): string => (pod.metadata["creationTimestamp"] as string | undefined) ?? "";
  const failing = pods
    .filter((pod) => describePodProblem(pod) !== undefined)
    .toSorted((a, b) => (newest(a) > newest(b) ? -1 : 1));
  const [pod] = failing;
  if (pod === undefined) return [];
  const { spec, status } = pod as PodBody;
  const states = status?.containerStatuses ?? [];
  const broken = states.find(({ ready }) => !ready) ?? states[0];
  const container = broken?.name ?? spec?.containers?.[0]?.name ?? "";
  const query = { namespace, pod: pod.metadata.name, container, tailLines: LINES };
  const now = await cluster.podLog(query, signal).catch(() => "");
  // A restarted container may have no output yet, so use the previous one.
  const text = now === "" ? await cluster.podLog({ ...query, previous: true }, signal).catch(() => "") : now;
  const lines = text.split("\n").filter((line) => line.trim() !== "");
  return lines.slice(-LINES).map((line) => `${pod.metadata.name} | ${maskSecrets(line)}`);
}
