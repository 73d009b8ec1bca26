import type { Manifest } from "@holdfast/fleet/cluster-objects";
import type { Condition, Observed } from "./workload-status.ts";

/** Describes what the deletion of an object waits for. Returns undefined if it isn't being deleted. */
export function describeTermination(manifest: Manifest | undefined): string | undefined {
  if (manifest?.metadata["deletionTimestamp"] === undefined) return undefined;
  const { metadata, status } = manifest as Observed;
  const remaining = (status?.conditions ?? []).filter(isRemaining).flatMap(({ message }) => message ?? []);
  const finalizers = (metadata["finalizers"] as readonly string[] | undefined) ?? [];
  const waitsFor = remaining.length > 0 ? remaining.join(" ") : finalizers.join(", ");
  return waitsFor === "" ? "is being terminated" : `is being terminated, and waits for: ${waitsFor}`;
}

/**
 * True for the conditions in which a namespace lists its remaining content:
 * https://kubernetes.io/docs/reference/kubernetes-api/cluster-resources/namespace-v1/
 */
function isRemaining({ type, status }: Condition): boolean {
  return status === "True" && /^Namespace(?:ContentRemaining|FinalizersRemaining|Deletion)/.test(type);
}
