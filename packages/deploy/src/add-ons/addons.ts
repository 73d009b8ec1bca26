import type { Fleet, Member } from "@holdfast/fleet";
import { ADDON_LABEL, ownedLabels } from "@holdfast/fleet/cluster-objects";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import { adoptObjects } from "../manifests/index.ts";
import { imageSource } from "./image-source.ts";
import { chartReference } from "./chart-source.ts";
import type { ChartPin, PlatformChart, PlatformContext } from "./platform-chart.ts";
import { addonCharts, platformCharts } from "./platform-charts.ts";

interface Installed {
  readonly chart: PlatformChart;
  readonly pin: ChartPin;
  readonly context: PlatformContext;
}

/** A chart as `holdfast apply` installs it. */
export interface Addon {
  readonly release: string;
  readonly namespace: string;
  /** Reference for Helm, with an optional `--repo`. */
  readonly chart: readonly string[];
  readonly version: string;
  readonly values: Readonly<Record<string, unknown>>;
  readonly manifests: readonly Manifest[];
  /** A Secret with a self-signed certificate, which must exist first. */
  readonly selfSigned?: string;
}

/** Returns the add-ons of the fleet file that the member needs. */
export function addonsAt(fleet: Fleet, member: Member): readonly Addon[] {
  const { install, charts: folder } = fleet.addons;
  const chosen = install.flatMap((name) => addonCharts[name]);
  return installedAt(fleet, member, chosen).map(({ chart, pin, context }) => {
    const selfSigned = chart.selfSigned?.(fleet);
    return {
      release: chart.release,
      namespace: chart.namespace,
      chart: folder === undefined ? chartReference(fleet, member, pin) : [`${folder}/${pin.chart}-${pin.version}.tgz`],
      version: pin.version,
      values: { ...chart.values(context), ...chart.fleetValues?.(fleet) },
      manifests: Object.values(chart.manifests?.(context) ?? {}) as readonly Manifest[],
      ...(selfSigned === undefined ? {} : { selfSigned }),
    };
  });
}

/** Returns an add-on's objects: those rendered by Helm, and our additions. */
export function renderAddon(
  { name: fleet }: Fleet,
  { name: site }: Member,
  { release, namespace, manifests }: Addon,
  rendered: readonly Manifest[],
): readonly Manifest[] {
  const labels = { ...ownedLabels({ fleet, site }), [ADDON_LABEL]: release };
  const own = {
    apiVersion: "v1",
    kind: "Namespace",
    metadata: { name: namespace, labels: ownedLabels({ fleet, site }) },
  };
  return [
    // Every cluster has this namespace, so it isn't created.
    ...(namespace === "kube-system" ? [] : [own]),
    ...adoptObjects([...rendered, ...manifests], { namespace, labels, definitions: rendered }),
  ];
}

export function installedAt(fleet: Fleet, member: Member, charts = platformCharts): readonly Installed[] {
  return charts.flatMap((chart) => {
    const pin = chart.pinAt(fleet, member);
    if (pin === undefined) return [];
    const image: PlatformContext["image"] = (name) => {
      const published = pin.images[name];
      if (published === undefined) throw new RangeError(`the chart ${pin.chart} has no image ${name}`);
      return imageSource(fleet, member, published);
    };
    return [{ chart, pin, context: { fleet, member, image } }];
  });
}
