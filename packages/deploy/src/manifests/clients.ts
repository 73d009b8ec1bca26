import type { Fleet } from "@holdfast/fleet";
import { JOBS_LABEL, PACKAGE_LABEL, selectorOf } from "@holdfast/fleet/cluster-objects";

/** Selects pods in the application's namespace for network policies. */
export interface PodSelector {
  readonly podSelector: { readonly matchLabels: Readonly<Record<string, string>> };
}

/** Pods of a component, a store or the controller. */
export function podsOf({ name: fleet }: Pick<Fleet, "name">, name: string): PodSelector {
  return { podSelector: { matchLabels: selectorOf({ fleet, name }) } };
}

export function podsOfPackage(name: string): PodSelector {
  return { podSelector: { matchLabels: { [PACKAGE_LABEL]: name } } };
}

/** Pods of a component's migration and cron jobs. */
export function jobsOf({ name: fleet }: Pick<Fleet, "name">, component: string): PodSelector {
  return { podSelector: { matchLabels: { "app.kubernetes.io/instance": fleet, [JOBS_LABEL]: component } } };
}

/** A component or package that connects to others. */
export interface Client {
  readonly name: string;
  readonly pods: PodSelector;
}

export function clientsOf(fleet: Fleet, target: string): readonly Client[] {
  const { components, packages } = fleet.application;
  const connects = ({ connectsTo }: { readonly connectsTo: readonly string[] }) => connectsTo.includes(target);
  return [
    ...components.filter(connects).map(({ name }) => ({ name, pods: podsOf(fleet, name) })),
    ...packages.filter(connects).map(({ name }) => ({ name, pods: podsOfPackage(name) })),
  ];
}
