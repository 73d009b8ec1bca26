import type { Platform } from "./infrastructure.ts";

/** OpenShift assigns a range of user IDs to each namespace, and rejects pods with other IDs. */
export function assignsPodUsers(platform: Platform): boolean {
  return platform.kind === "kubernetes" && /\b(?:openshift|okd)\b/i.test(platform.distribution ?? "");
}
