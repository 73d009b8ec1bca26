import type { KubernetesObject, Manifest } from "@holdfast/kubernetes";

/** Annotation with the rotation that a workload's pods were started with. */
const STARTED_WITH = "holdfast.dev/secrets";

export const workloadKinds = ["Deployment", "StatefulSet", "DaemonSet"].map((kind) => ({
  apiVersion: "apps/v1",
  kind,
}));

interface Container {
  readonly env?: readonly {
    readonly valueFrom?: { readonly secretKeyRef?: { readonly name?: string; readonly key?: string } };
  }[];
  readonly envFrom?: readonly { readonly secretRef?: { readonly name?: string } }[];
}

interface PodTemplate {
  readonly metadata?: { readonly annotations?: Readonly<Record<string, string>> };
  readonly spec?: { readonly containers?: readonly Container[]; readonly initContainers?: readonly Container[] };
}

function templateOf(workload: KubernetesObject): PodTemplate {
  return (workload["spec"] as { template?: PodTemplate } | undefined)?.template ?? {};
}

function containersOf(workload: KubernetesObject): readonly Container[] {
  const { containers = [], initContainers = [] } = templateOf(workload).spec ?? {};
  return [...containers, ...initContainers];
}

/**
 * True if the workload uses the Secret and so needs a restart. Environment variables are fixed at startup, and few programs reload mounted
 * files.
 */
export function uses(workload: KubernetesObject, secret: string): boolean {
  return new RegExp(`"(name|secretName)":"${secret}"`).test(JSON.stringify(templateOf(workload).spec ?? {}));
}

/** True if the workload reads the password from the Secret, but not the user name. A rotation changes both. */
export function hasFixedUser(workload: KubernetesObject, secret: string): boolean {
  return containersOf(workload).some(({ env = [], envFrom = [] }) => {
    const keys = env.flatMap(({ valueFrom }) =>
      valueFrom?.secretKeyRef?.name === secret ? [valueFrom.secretKeyRef.key] : [],
    );
    const hasAll = envFrom.some(({ secretRef }) => secretRef?.name === secret);
    return keys.includes("password") && !keys.includes("username") && !hasAll;
  });
}

export function isStartedWith(workload: KubernetesObject, state: string): boolean {
  return templateOf(workload).metadata?.annotations?.[STARTED_WITH] === state;
}

/** Returns the workload with an annotation that triggers a rolling update. */
export function restartedWith(workload: KubernetesObject, state: string): Manifest {
  const template = templateOf(workload);
  const annotations = { ...template.metadata?.annotations, [STARTED_WITH]: state };
  return {
    ...workload,
    spec: {
      ...(workload["spec"] as object),
      template: { ...template, metadata: { ...template.metadata, annotations } },
    },
  };
}
