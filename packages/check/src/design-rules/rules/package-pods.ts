import type { Fleet, PodSpec } from "@holdfast/fleet";
import { packageWorkloads } from "../package-workloads.ts";
import type { Container, PackageWorkload } from "../package-workloads.ts";
import type { DesignRule } from "../rule.ts";

export const packagePods: DesignRule = {
  id: "package-pods",
  severity: "error",
  requirements: ["R13"],
  asks: "Pods of packages and of patched components comply with the restricted Pod Security Standard.",
  why: "The application's namespace enforces this standard: Kubernetes accepts the Deployment, but rejects its pods.",
  *check(fleet) {
    for (const { path, title, pod } of [...packageWorkloads(fleet), ...patchedPods(fleet)]) {
      const missing = refusals(pod);
      if (missing.length === 0) continue;
      yield {
        path,
        message: `Kubernetes would reject the pods of ${title}: ${missing.join(", ")}`,
        hint: "Set the securityContext of the pod and its containers in the chart's values, the manifests, or the patch.",
      };
    }
  },
};

/** Security settings that holdfast adds to the components' pods. */
const SECURE_POD = { runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } };
const SECURE_CONTAINER = { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } };

/** Returns the pods of components as changed by patches. The unpatched parts already comply with the standard. */
function* patchedPods({ application }: Fleet): Iterable<Pick<PackageWorkload, "path" | "title" | "pod">> {
  for (const [index, { name, patch }] of application.components.entries()) {
    const spec = patch?.pod?.spec as Partial<PodSpec> | undefined;
    if (spec === undefined) continue;
    const containers = (spec.containers ?? []).map((container) =>
      container.name === name
        ? { ...container, securityContext: { ...SECURE_CONTAINER, ...container.securityContext } }
        : container,
    );
    const pod = { ...spec, containers, securityContext: { ...SECURE_POD, ...spec.securityContext } };
    yield { path: ["application", "components", index, "patch", "pod"], title: `the patched component ${name}`, pod };
  }
}

/** Returns the pod's violations of the restricted standard: https://kubernetes.io/docs/concepts/security/pod-security-standards/ */
function refusals(pod: PodSpec): readonly string[] {
  const containers = [...(pod.initContainers ?? []), ...pod.containers];
  const some = (isWrong: (container: Container) => boolean, text: string) => (containers.some(isWrong) ? [text] : []);
  const hostPath = (pod.volumes ?? []).find((volume) => volume.hostPath !== undefined);
  return [
    ...(pod.hostNetwork === true || pod.hostPID === true || pod.hostIPC === true ? ["it uses host namespaces"] : []),
    ...(hostPath === undefined ? [] : [`the volume ${hostPath.name} is a hostPath`]),
    ...some(({ securityContext }) => securityContext?.privileged === true, "it is privileged"),
    ...some(
      ({ securityContext }) => (securityContext?.runAsNonRoot ?? pod.securityContext?.runAsNonRoot) !== true,
      "runAsNonRoot isn't true",
    ),
    ...some(
      ({ securityContext }) => (securityContext?.runAsUser ?? pod.securityContext?.runAsUser) === 0,
      "it runs as root",
    ),
    ...some(
      ({ securityContext }) => securityContext?.allowPrivilegeEscalation !== false,
      "allowPrivilegeEscalation isn't false",
    ),
    ...some(
      ({ securityContext }) => securityContext?.capabilities?.drop?.includes("ALL") !== true,
      "capabilities.drop doesn't contain ALL",
    ),
    ...some(
      ({ securityContext }) =>
        !["RuntimeDefault", "Localhost"].includes(
          (securityContext?.seccompProfile ?? pod.securityContext?.seccompProfile)?.type ?? "",
        ),
      "seccompProfile isn't RuntimeDefault",
    ),
  ];
}
