import * as z from "zod";
import { err, ok } from "../base/index.ts";
import type { Result } from "../base/index.ts";
import type { Manifest } from "../cluster-objects/index.ts";
import type { Path } from "./document/index.ts";

const DEFINITION = "apiextensions.k8s.io/CustomResourceDefinition";

/**
 * Fields of packages' objects that holdfast reads. Checked when objects are loaded, so that rules and renderers can rely on their types. Otherwise
 * Kubernetes would reject an invalid object in the middle of a deployment.
 */
function buildShapes() {
  const texts = z.record(z.string(), z.string()).exactOptional();
  const count = z.int().min(0).exactOptional();
  const text = z.string().exactOptional();
  const flag = z.boolean().exactOptional();
  const some = <Shape extends z.ZodRawShape>(shape: Shape) => z.looseObject(shape).exactOptional();
  const list = <Item extends z.ZodType>(item: Item) => z.array(item).exactOptional();

  const identity = { runAsNonRoot: flag, runAsUser: count, seccompProfile: some({ type: text }) };
  const container = z.looseObject({
    name: z.string(),
    image: text,
    command: list(z.string()),
    args: list(z.string()),
    env: list(z.looseObject({ name: z.string(), value: text })),
    readinessProbe: some({}),
    securityContext: some({
      ...identity,
      allowPrivilegeEscalation: flag,
      privileged: flag,
      capabilities: some({ drop: list(z.string()), add: list(z.string()) }),
    }),
  });
  const podSpec = z.looseObject({
    containers: z.array(container),
    initContainers: list(container),
    hostNetwork: flag,
    hostPID: flag,
    hostIPC: flag,
    volumes: list(z.looseObject({ name: z.string(), hostPath: some({}) })),
    securityContext: some(identity),
  });
  const template = z.looseObject({ metadata: some({ labels: texts }), spec: podSpec });
  const workload = z.looseObject({ spec: z.looseObject({ replicas: count, template }) });
  const port = z.looseObject({
    port: z.int(),
    targetPort: z.union([z.int(), z.string()]).exactOptional(),
    protocol: text,
  });
  return {
    any: z.looseObject({
      metadata: z.looseObject({ name: z.string(), namespace: text, labels: texts, annotations: texts }),
    }),
    "/ConfigMap": z.looseObject({ data: texts }),
    "/Pod": z.looseObject({ spec: podSpec }),
    "/Service": z.looseObject({ spec: z.looseObject({ type: text, selector: texts, ports: list(port) }) }),
    [DEFINITION]: z.looseObject({
      spec: z.looseObject({
        group: z.string(),
        names: z.looseObject({ kind: z.string() }),
        scope: text,
        versions: z.array(z.looseObject({ name: z.string(), served: flag })),
      }),
    }),
    "apps/DaemonSet": workload,
    "apps/Deployment": workload,
    "apps/ReplicaSet": workload,
    "apps/StatefulSet": workload,
    "autoscaling/HorizontalPodAutoscaler": z.looseObject({
      spec: z.looseObject({
        minReplicas: count,
        scaleTargetRef: z.looseObject({ kind: z.string(), name: z.string() }),
      }),
    }),
    "batch/CronJob": z.looseObject({ spec: z.looseObject({ jobTemplate: workload }) }),
    "batch/Job": workload,
    "policy/PodDisruptionBudget": z.looseObject({
      spec: z.looseObject({ selector: some({ matchLabels: texts }) }),
    }),
  };
}

type Shapes = ReturnType<typeof buildShapes>;
export type PodSpec = z.output<Shapes["/Pod"]>["spec"];

let built: Shapes | undefined;

/** A field with an invalid value for its kind. */
export interface MisshapenField {
  readonly path: Path;
  readonly message: string;
}

/** A checked object: its fields have the right types. Nulls are removed, because Kubernetes treats them as missing. */
export function checkPackageObject(object: Manifest): Result<Manifest, MisshapenField> {
  built ??= buildShapes();
  const kind = groupKind(object);
  const shape = Object.hasOwn(built, kind) ? built[kind as keyof Shapes] : built.any;
  const { metadata } = object;
  // In the schema of a custom resource, null may be a valid value.
  const plain =
    shape === built.any || kind === DEFINITION ? { ...object, metadata: withoutNulls(metadata) } : withoutNulls(object);
  const issue = built.any.safeParse(plain).error?.issues[0] ?? shape.safeParse(plain).error?.issues[0];
  if (issue === undefined) return ok(plain as Manifest);
  return err({ path: issue.path as Path, message: issue.message.replace(/^Invalid input: /, "") });
}

function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutNulls);
  if (typeof value !== "object" || value === null) return value;
  const entries = Object.entries(value).filter(([, inner]) => inner !== null);
  return Object.fromEntries(entries.map(([key, inner]) => [key, withoutNulls(inner)]));
}

type KnownKind = Exclude<keyof Shapes, "any">;
export type ObjectOfKind<Kind extends KnownKind> = Manifest & z.output<Shapes[Kind]>;

/** Returns whether the object has this kind, written `group/Kind`. The type is only correct for objects that `checkPackageObject` returned. */
export function isOfKind<Kind extends KnownKind>(object: Manifest, kind: Kind): object is ObjectOfKind<Kind> {
  return groupKind(object) === kind;
}

/** Matches any version of the group. */
function groupKind({ apiVersion, kind }: Manifest): string {
  const slash = apiVersion.indexOf("/");
  return `${slash < 0 ? "" : apiVersion.slice(0, slash)}/${kind}`;
}
