import type { Fleet, SiteName } from "@holdfast/fleet";
import { assert } from "@holdfast/fleet/base";
import { databasesFamily } from "./operators/index.ts";
import { aksEngineFamily } from "./azure-stack-hub/aks-engine/index.ts";
import { armFamily } from "./azure-stack-hub/arm/index.ts";
import { helmFamily } from "./helm/index.ts";
import { accessFamily } from "./access/index.ts";
import { kubernetesFamily } from "./kubernetes/index.ts";
import { pipelinesFamily } from "./pipelines/index.ts";
import { runbookFamily } from "./runbook/index.ts";
import type { RenderFamily, RenderedFile } from "./rendered-file.ts";

/** All families, in deployment order. */
export const renderFamilies: readonly RenderFamily[] = [
  armFamily,
  aksEngineFamily,
  accessFamily,
  kubernetesFamily,
  helmFamily,
  databasesFamily,
  pipelinesFamily,
  runbookFamily,
];

export interface RenderScope {
  readonly families: readonly RenderFamily[];
  readonly sites: ReadonlySet<SiteName>;
  /** Whether to include fleet-wide files in addition to those of the sites. */
  readonly fleetFiles: boolean;
}

/** Yields the files of a scope with their full paths, one group at a time. */
export function* renderFiles(fleet: Fleet, { families, sites, fleetFiles }: RenderScope): Generator<RenderedFile[]> {
  for (const family of families) {
    for (const { site, files } of family.render(fleet, sites)) {
      for (const { path } of files) assert(isFleetPath(path) === (site === undefined), `${family.id}: ${path}`);
      if (site === undefined && !fleetFiles) continue;
      yield files.map((file) => ({ ...file, path: `${family.id}/${file.path}` }));
    }
  }
}

/** True if the path belongs to this scope. Only such files count as stale when a run doesn't write them. */
export function isInScope(path: string, { families, sites, fleetFiles }: RenderScope): boolean {
  const [family, ...rest] = path.split("/");
  if (!families.some(({ id }) => id === family)) return false;
  // Files of a site that was removed from the fleet are treated as fleet-wide files.
  return fleetFiles || sites.has(rest[0] as SiteName);
}

function isFleetPath(path: string): boolean {
  return !/^[a-z0-9-]+\//.test(path);
}
