import type { Fleet, Member } from "@holdfast/fleet";
import type { ChartPin } from "./platform-chart.ts";
import { reaches } from "./image-source.ts";

/** Location of charts in the fleet's own registry. */
export function chartsAt({ registry }: Fleet): string {
  return registry.charts ?? `oci://${registry.server}/charts`;
}

/** Uses the publisher's repository if the site can reach it, otherwise the fleet's registry. */
export function chartReference(fleet: Fleet, member: Member, { repository, chart }: ChartPin): readonly string[] {
  if (!reaches(member, "charts", hostOf(repository))) return [`${chartsAt(fleet)}/${chart}`];
  return repository.startsWith("oci://") ? [`${repository}/${chart}`] : [chart, "--repo", repository];
}

export function hostOf(url: string): string {
  return /^\w+:\/\/([^/:]+)/.exec(url)?.[1] ?? url;
}
