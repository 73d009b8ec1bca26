import { ADDON_LABEL, ownedLabels } from "../../../cluster-objects/index.ts";
import type { Manifest } from "../../../cluster-objects/index.ts";
import type { Fleet, Member } from "../../../spec/index.ts";
import { membersOf } from "../../../spec/index.ts";
import { toYaml } from "../../formats/index.ts";
import { adoptObjects } from "../../kubernetes/index.ts";
import type { RenderedFile } from "../../rendered-file.ts";
import { imageSource } from "../mirror/image-source.ts";
import { chartReference } from "../mirror/mirror-lists.ts";
import type { ChartPin, PlatformChart, PlatformContext } from "./platform-chart.ts";
import { addonCharts, platformCharts } from "./platform-charts.ts";

interface Installed {
  readonly chart: PlatformChart;
  readonly pin: ChartPin;
  readonly context: PlatformContext;
}

/** Renders the values of a cluster's add-on charts. Paths are relative to the site's folder. */
export function platformFiles(fleet: Fleet, member: Member): readonly RenderedFile[] {
  const installed = installedAt(fleet, member);
  if (installed.length === 0) return [];
  return [
    ...installed.flatMap(({ chart, pin, context }) => [
      {
        path: `platform/${chart.release}/values.yaml`,
        content: `# ${chart.what}.\n# Chart ${pin.chart} ${pin.version} from ${pin.repository}\n${toYaml(chart.values(context))}`,
      },
      ...Object.entries(chart.manifests?.(context) ?? {}).map(([name, manifest]) => ({
        path: `platform/${chart.release}/${name}`,
        content: toYaml(manifest),
      })),
    ]),
  ];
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

function addonOf(chart: PlatformChart): string | undefined {
  return Object.entries(addonCharts).find(([, charts]) => charts.includes(chart))?.[0];
}

/** Lists every chart with its version at each site, to find affected sites after a security fix. */
export function platformList(fleet: Fleet): readonly RenderedFile[] {
  const entries = new Map<
    string,
    { readonly chart: PlatformChart; readonly pin: ChartPin; readonly sites: string[] }
  >();
  for (const member of membersOf(fleet)) {
    for (const { chart, pin } of installedAt(fleet, member)) {
      const id = `${chart.release} ${pin.version}`;
      const entry = entries.get(id) ?? { chart, pin, sites: [] };
      entries.set(id, entry);
      entry.sites.push(member.name);
    }
  }
  if (entries.size === 0) return [];
  const charts = [...entries.values()].map(({ chart, pin, sites }) => ({
    release: chart.release,
    namespace: chart.namespace,
    what: chart.what,
    repository: pin.repository,
    chart: pin.chart,
    version: pin.version,
    kubernetes: pin.kubernetes,
    addon: addonOf(chart),
    images: Object.values(pin.images).map(({ host, path, tag }) => `${host}/${path}:${tag}`),
    sites,
  }));
  return [
    {
      path: "_charts/platform.yaml",
      content: `# Pinned third-party charts. Rendered by holdfast.\n${toYaml({ charts })}`,
    },
  ];
}
