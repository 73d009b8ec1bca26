import { ADDON_LABEL, PACKAGE_LABEL, isPreparation, podTemplatePath, waveOf } from "@holdfast/fleet/cluster-objects";
import type { Manifest } from "@holdfast/fleet/cluster-objects";

/** Groups manifests into waves to apply one after the other. Objects of the same wave don't depend on each other. */
export function inWaves(manifests: readonly Manifest[]): readonly (readonly Manifest[])[] {
  const waves = new Map<number, Manifest[]>();
  for (const manifest of manifests) {
    const place = placeOf(manifest);
    const wave = waves.get(place) ?? [];
    waves.set(place, wave);
    wave.push(manifest);
  }
  return [...waves].sort(([a], [b]) => a - b).map(([, wave]) => wave);
}

const WORKLOADS = waveOf({ apiVersion: "apps/v1", kind: "Deployment" });

/** The hooks of a package may need the fleet's stores, and its pods need the hooks to have run. */
function placeOf(manifest: Manifest): number {
  if (isPreparation(manifest)) return WORKLOADS + 0.3;
  const { labels = {} } = manifest.metadata;
  const isOfPackage = (PACKAGE_LABEL in labels || ADDON_LABEL in labels) && podTemplatePath(manifest) !== undefined;
  return isOfPackage ? Math.max(waveOf(manifest), WORKLOADS + 0.6) : waveOf(manifest);
}
