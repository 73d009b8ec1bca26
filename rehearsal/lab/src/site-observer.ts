import { statusConfigMap, statusIn } from "@holdfast/fleet/stored-formats";
import type { SiteStatus as ControllerStatus } from "@holdfast/fleet/stored-formats";
import type { Cluster, KubernetesObject, ListQuery } from "@holdfast/kubernetes";
import type { PodStatus } from "./status.ts";

/** Follows a site's API: its pods, and the reports of its controller. */
export class SiteObserver {
  readonly #stop = new AbortController();
  #pods: readonly PodStatus[] = [];
  #controller: ControllerStatus | undefined;

  constructor(cluster: Cluster) {
    const { signal } = this.#stop;
    const follow = (
      query: Omit<ListQuery, "apiVersion">,
      onObjects: (objects: readonly KubernetesObject[]) => void,
    ): void => {
      cluster.follow({ apiVersion: "v1", ...query }, onObjects, signal).catch(() => undefined); // Reconnects automatically until the signal aborts.
    };
    follow({ kind: "Pod" }, (pods) => {
      this.#pods = pods
        .filter((pod) => !isComplete(pod))
        .map(podStatus)
        .sort(byName);
    });
    // Watches only this ConfigMap, because the registers in the same namespace change constantly.
    const { namespace, name } = statusConfigMap;
    const status = { kind: "ConfigMap", namespace, fieldSelector: `metadata.name=${name}` };
    follow(status, (objects) => (this.#controller = statusIn(objects[0])));
  }

  get pods(): readonly PodStatus[] {
    return this.#pods;
  }

  get controller(): ControllerStatus | undefined {
    return this.#controller;
  }

  close(): void {
    this.#stop.abort();
  }
}

interface PodBody {
  readonly status?: {
    readonly phase?: string;
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
    readonly containerStatuses?: readonly {
      readonly restartCount: number;
      readonly state?: {
        readonly waiting?: { readonly reason?: string };
        readonly terminated?: { readonly reason?: string };
      };
    }[];
  };
}

/** A pod of a completed Job stays until the Job is deleted. */
function isComplete(pod: KubernetesObject): boolean {
  return (pod as PodBody).status?.phase === "Succeeded";
}

/** Columns as in `kubectl get pods`. */
function podStatus(pod: KubernetesObject): PodStatus {
  const { status = {} } = pod as PodBody;
  const containers = status.containerStatuses ?? [];
  const problem = containers.map(({ state }) => state?.waiting?.reason ?? state?.terminated?.reason).find(Boolean);
  return {
    namespace: pod.metadata.namespace ?? "",
    name: pod.metadata.name,
    ready: status.conditions?.some((condition) => condition.type === "Ready" && condition.status === "True") ?? false,
    status: pod.metadata["deletionTimestamp"] ? "Terminating" : (problem ?? status.phase ?? "Pending"),
    restarts: containers.reduce((sum, container) => sum + container.restartCount, 0),
  };
}

function byName(a: PodStatus, b: PodStatus): number {
  return a.namespace.localeCompare(b.namespace) || a.name.localeCompare(b.name);
}
