import { assignsPodUsers } from "@holdfast/fleet";
import type { ClusterCheck } from "../cluster-check.ts";

export const podUsers: ClusterCheck = {
  id: "pod-users",
  severity: "error",
  asks: "The fleet file identifies OpenShift clusters.",
  why: "OpenShift assigns a range of user IDs to each namespace, and rejects pods with other IDs. With `distribution: OpenShift`, the manifests contain no user IDs.",
  *evaluate({ member, objects }) {
    const isOpenShift = objects.definitions?.some(({ spec }) => spec.group.endsWith(".openshift.io")) === true;
    if (!isOpenShift || assignsPodUsers(member.platform)) return;
    yield {
      message: "this is an OpenShift cluster, which would reject the fleet's pods because of their user ID",
      hint: "Set platform: { kind: kubernetes, distribution: OpenShift } for this site.",
    };
  },
};
