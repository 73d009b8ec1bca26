import { maskSecrets } from "@holdfast/fleet";
import { HoldfastError } from "@holdfast/fleet/base";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import { PackageError, chartObjects } from "./package-source.ts";
import type { Chart, PackageScope } from "./package-source.ts";

/** Renders an add-on's chart with Helm. Throws a HoldfastError. */
export async function loadAddon(chart: Chart, scope: PackageScope): Promise<readonly Manifest[]> {
  try {
    return await chartObjects(chart, scope);
  } catch (error) {
    if (!(error instanceof PackageError)) throw error;
    const { message, hint } = error;
    throw new HoldfastError([
      {
        code: "package-unusable",
        message: maskSecrets(`the add-on ${chart.name}: ${message}`),
        ...(hint === undefined ? {} : { hint }),
        path: "addons.install",
      },
    ]);
  }
}
