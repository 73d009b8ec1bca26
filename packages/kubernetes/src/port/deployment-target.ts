import type { Cluster, KubernetesObject, Manifest, ObjectReference } from "./cluster.ts";

/** A cluster with the additional operations that `holdfast plan` and `apply` need. */
export interface DeploymentTarget extends Cluster {
  /** Dry-runs a server-side apply. Returns the object that would be stored, including defaults. */
  applyDryRun(manifest: Manifest, signal?: AbortSignal): Promise<KubernetesObject>;
  /** Deletes the object only; its dependents keep running, and a new object with the same selector adopts them. */
  deleteWithoutDependents(reference: ObjectReference, signal?: AbortSignal): Promise<void>;
  /** Returns the last lines of a container's log. Rejects with "not-found" if the pod doesn't exist. */
  podLog(query: PodLogQuery, signal?: AbortSignal): Promise<string>;
}

export interface PodLogQuery {
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
  readonly tailLines: number;
  /** Read the log of the previous run, which shows why the container crashed. */
  readonly previous?: boolean;
}
