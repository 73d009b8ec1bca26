import { dirname, resolve } from "node:path";
import { formatPath, maskSecrets } from "@holdfast/fleet";
import type { Fleet, Package, ParsedFleet, SiteName } from "@holdfast/fleet";
import { HoldfastError } from "@holdfast/fleet/base";
import type { Problem } from "@holdfast/fleet/base";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import { PackageError, packageObjects } from "./package-source.ts";

/** Renders the application's packages for every site, with Helm or Kustomize. Throws a HoldfastError that lists each package that failed. */
export async function loadPackages({ fleet, document }: ParsedFleet): Promise<ParsedFleet> {
  const { application } = fleet;
  if (application.packages.length === 0) return { fleet, document };
  const folder = dirname(resolve(document.file));
  const problems: Problem[] = [];
  const packages: Package[] = [];
  for (const [index, source] of application.packages.entries()) {
    try {
      packages.push({ ...source, objects: await objectsOf(source, fleet, folder) });
    } catch (error) {
      if (!(error instanceof PackageError)) throw error;
      const path = ["application", "packages", index, error.key];
      problems.push({
        code: "package-unusable",
        message: maskSecrets(`${source.name}: ${error.message}`),
        ...(error.hint === undefined ? {} : { hint: error.hint }),
        at: error.at ?? document.positionOf(path),
        path: formatPath(path),
      });
    }
  }
  const [first, ...rest] = problems;
  if (first !== undefined) throw new HoldfastError([first, ...rest]);
  return { fleet: { ...fleet, application: { ...application, packages } }, document };
}

async function objectsOf(
  source: Package,
  { application, sites }: Fleet,
  folder: string,
): Promise<Readonly<Record<SiteName, readonly Manifest[]>>> {
  const objects: Record<SiteName, readonly Manifest[]> = {};
  for (const { name: site, cluster } of sites) {
    if (source.sites?.includes(site) === false) {
      objects[site] = [];
      continue;
    }
    objects[site] = await packageObjects(source, site, {
      folder,
      namespace: application.namespace,
      kubernetesVersion: cluster?.kubernetesVersion,
    });
  }
  return objects;
}
