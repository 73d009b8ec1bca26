import { formatPath } from "@holdfast/fleet";
import type { CapacityAnalysis, Shortage } from "../fault-analysis/index.ts";
import type { Violation } from "./rule.ts";

/** Reports a shortage once per place in the file, even if several failures cause it. */
export function* shortageViolations(capacity: readonly CapacityAnalysis[], when: string): Iterable<Violation> {
  const groups = new Map<string, Map<string, Shortage>>();
  for (const shortage of capacity.flatMap(({ shortages }) => shortages)) {
    const key = formatPath(shortage.path);
    const group = groups.get(key) ?? new Map<string, Shortage>();
    // Keep the largest demand per resource. Demands differ only if several sites report the same path, such as the replica settings.
    const before = group.get(shortage.resource);
    if (before === undefined || before.needed < shortage.needed) group.set(shortage.resource, shortage);
    groups.set(key, group);
  }
  for (const [, group] of [...groups].toSorted(([a], [b]) => (a < b ? -1 : 1))) {
    const shortages = [...group.values()];
    const [first] = shortages;
    if (first === undefined) continue;
    const nodes = shortages.find(({ resource }) => resource === "nodes");
    yield {
      path: first.path,
      message: `${when}, ${first.site} doesn't have enough capacity: ${shortages.map(shortageText).join(", ")}`,
      hint: hintFor(first, nodes),
    };
  }
}

function shortageText({ resource, needed, available, unit }: Shortage): string {
  const what = resource === "cpu" || resource === "memory" ? `${unit} of ${resource}` : `${unit}${suffix(resource)}`;
  return `${needed} ${what} needed, ${available} available`;
}

function suffix(resource: Shortage["resource"]): string {
  switch (resource) {
    case "replicas":
      return " if all components scale to their maximum";
    case "cores quota":
    case "virtual machines quota":
    case "public addresses quota":
      return " of its quota";
    case "nodes per subscription":
      return " in its subscription";
    default:
      return "";
  }
}

function hintFor({ resource }: Shortage, nodes: Shortage | undefined): string {
  if (nodes !== undefined) {
    const more = nodes.needed - nodes.available;
    return `Add ${more} ${more === 1 ? "worker" : "workers"}, use larger ones, or lower the components' maximum replicas.`;
  }
  if (resource === "replicas") return "Raise the components' maximum replicas, or give each replica more CPU.";
  return "Ask the Hub's operator for a higher quota in advance: a change takes hours.";
}
