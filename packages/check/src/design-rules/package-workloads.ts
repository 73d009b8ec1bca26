import { isOfKind } from "@holdfast/fleet";
import type { Fleet, ObjectOfKind, PodSpec } from "@holdfast/fleet";
import { podTemplatePath } from "@holdfast/fleet/cluster-objects";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import type { Path } from "./rule.ts";

export type Container = PodSpec["containers"][number];

/** An object of a package that runs pods. */
export interface PackageWorkload {
  /** Place of the package in the fleet file. The workload itself is in another file. */
  readonly path: Path;
  /** Name for messages, for example `the Deployment search of elastic`. */
  readonly title: string;
  readonly pod: PodSpec;
  /** The minimum number of replicas, including an autoscaler's. Undefined for kinds without replicas, such as a DaemonSet or a Job. */
  readonly replicas: number | undefined;
  /** Whether a Service selects its pods. */
  readonly serves: boolean;
  /** Whether a PodDisruptionBudget covers its pods. */
  readonly hasBudget: boolean;
}

type Labels = Readonly<Record<string, string>>;

/** Returns each package's objects with its place in the fleet file. Objects that several sites share are listed once. */
export function* packageObjects({ application }: Fleet): Iterable<{
  readonly path: Path;
  readonly name: string;
  readonly objects: readonly Manifest[];
}> {
  for (const [index, { name, objects: bySite = {} }] of application.packages.entries()) {
    const distinct = new Map(Object.values(bySite).map((objects) => [JSON.stringify(objects), objects]));
    for (const objects of distinct.values()) yield { path: ["application", "packages", index], name, objects };
  }
}

export function* packageWorkloads(fleet: Fleet): Iterable<PackageWorkload> {
  for (const { path, name, objects } of packageObjects(fleet)) {
    const services = objects.filter((object) => isOfKind(object, "/Service"));
    const budgets = objects.filter((object) => isOfKind(object, "policy/PodDisruptionBudget"));
    for (const object of objects) {
      const template = podTemplateOf(object);
      if (template === undefined) continue;
      const labels = template.metadata?.labels ?? {};
      yield {
        path,
        title: `the ${object.kind} ${object.metadata.name} of ${name}`,
        pod: template.spec,
        replicas: replicasOf(object, objects),
        serves: services.some(({ spec }) => selects(spec.selector, labels)),
        hasBudget: budgets.some(({ spec }) => selects(spec.selector?.matchLabels, labels)),
      };
    }
  }
}

type PodTemplate = ObjectOfKind<"apps/Deployment">["spec"]["template"];

function podTemplateOf(object: Manifest): PodTemplate | undefined {
  const path = podTemplatePath(object);
  return path?.reduce((part, key) => (part as Readonly<Record<string, unknown>>)[key], object as unknown) as
    PodTemplate | undefined;
}

function replicasOf(object: Manifest, objects: readonly Manifest[]): number | undefined {
  if (!isOfKind(object, "apps/Deployment") && !isOfKind(object, "apps/StatefulSet")) return undefined;
  const scaler = objects
    .filter((each) => isOfKind(each, "autoscaling/HorizontalPodAutoscaler"))
    .find(
      ({ spec: { scaleTargetRef: target } }) => target.kind === object.kind && target.name === object.metadata.name,
    );
  return scaler === undefined ? (object.spec.replicas ?? 1) : (scaler.spec.minReplicas ?? 1);
}

function selects(selector: Labels | undefined, labels: Labels): boolean {
  const wanted = Object.entries(selector ?? {});
  return wanted.length > 0 && wanted.every(([key, value]) => labels[key] === value);
}
