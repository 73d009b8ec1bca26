import type { DeploymentTarget } from "./deployment-target.ts";

/** What an API server reports about itself. */
export interface ServerReport {
  /** `gitVersion`, for example v1.34.2. */
  readonly version: string;
  /** Names of its readiness checks that fail. */
  readonly failing: readonly string[];
  /** The server's clock minus ours, and the margin of error from the round trip and from rounding to seconds. */
  readonly clock: { readonly offsetMs: number; readonly errorMs: number };
}

export interface AccessRequest {
  readonly verb: string;
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace?: string;
  /** If absent, the request covers all objects of the kind. */
  readonly name?: string;
}

/** A cluster with the diagnostic operations that `holdfast doctor` needs. */
export interface AdministeredCluster extends DeploymentTarget {
  report(signal?: AbortSignal): Promise<ServerReport>;
  /** True if the caller has the permission. `*` matches any verb or kind. Rejects with "unknown-kind". */
  may(request: AccessRequest, signal?: AbortSignal): Promise<boolean>;
}
