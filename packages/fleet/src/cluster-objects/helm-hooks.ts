import type { Manifest } from "./manifest.ts";

const PREPARING = ["pre-install", "pre-upgrade"];
const DEPLOYING = [...PREPARING, "post-install", "post-upgrade", "crd-install"];

/** Returns the object's Helm hooks, if any. https://helm.sh/docs/topics/charts_hooks/ */
export function helmHooks({ metadata }: Manifest): readonly string[] {
  const hooks = metadata.annotations?.["helm.sh/hook"] ?? "";
  return hooks.split(",").flatMap((hook) => hook.trim() || []);
}

/** True if a deployment creates the object. Hooks for delete, test and rollback must not run. */
export function isForDeployment(manifest: Manifest): boolean {
  const hooks = helmHooks(manifest);
  return hooks.length === 0 || hooks.some((hook) => DEPLOYING.includes(hook));
}

/** Whether the object is a Job that has to complete before the pods of its package start. */
export function isPreparation(manifest: Manifest): boolean {
  return manifest.kind === "Job" && helmHooks(manifest).some((hook) => PREPARING.includes(hook));
}
