import type { ProcessPlan } from "./container-process.ts";

/** Services that a pod provides to its containers. */
export interface ContainerHost {
  readonly podName: string;
  readonly address: string;
  readonly logFolder: string;
  readonly restartBackoff: RestartBackoff;
  now(): number;
  /** Called when the container's status changes. */
  changed(): void;
  record(type: "Normal" | "Warning", reason: string, message: string): void;
  /** Returns undefined if the image isn't in the catalogue. Rejects with `EnvironmentError` or `VolumeError` if a dependency is missing. */
  plan(): Promise<ProcessPlan | undefined>;
  /** Lists the available images. */
  readonly imageHint: string;
  /** Resolves when an input of the plan changes. */
  sourcesChanged(signal: AbortSignal): Promise<void>;
}

export interface RestartBackoff {
  readonly firstMs: number;
  readonly maxMs: number;
}
