import type { ObjectReference } from "@holdfast/fleet/cluster-objects";

export interface Replacement {
  readonly isPossible: boolean;
  /** True if the pods keep running during the replacement. */
  readonly keepsDependents: boolean;
  readonly reason: string;
}

/** Matches the API server's errors for immutable fields. The text differs between kinds. */
const IMMUTABLE =
  /field is immutable|cannot change roleRef|updates to statefulset spec for fields other than|may not change once set/i;

/**
 * Decides how to handle a change that Kubernetes doesn't allow in place. Returns undefined if the change was refused for another reason. Only objects
 * without data, whose replacement doesn't affect users, are replaced.
 */
export function replacementOf(reference: ObjectReference, message: string): Replacement | undefined {
  if (!IMMUTABLE.test(message)) return undefined;
  const possible = (reason: string, keepsDependents = false): Replacement => ({
    isPossible: true,
    keepsDependents,
    reason,
  });
  switch (reference.kind) {
    case "StatefulSet":
      return possible(
        "this can't be changed in place: the StatefulSet is created again and adopts its pods; volumes that exist keep their size and class",
        true,
      );
    case "Job":
      return possible("a Job can't be changed: it is deleted and runs again");
    case "RoleBinding":
    case "ClusterRoleBinding":
      return possible("the role of a binding can't be changed: it is deleted and created again");
    case "Service":
      return possible(
        "this can't be changed in place: the Service is deleted and created again, and gets a new address",
      );
    default:
      return {
        isPossible: false,
        keepsDependents: false,
        reason: `${message}. Kubernetes can't change this in place. Delete the object when the site can tolerate the interruption (kubectl delete ${commandOf(reference)}), then apply again`,
      };
  }
}

function commandOf({ kind, namespace, name }: ObjectReference): string {
  return `${kind.toLowerCase()} ${name}${namespace === undefined ? "" : ` --namespace ${namespace}`}`;
}
